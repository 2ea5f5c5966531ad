// Upgrades to the next release: one machine with a migration, and three nodes without one, under load. There is one shard, so that
// one migration reads all rows, and no other shard hides the pause.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { nextRelease } from "../support/binaries.mjs";
import { figure, step } from "../support/figures.mjs";
import { bookedHotel, createHotels, offers, partner } from "../support/hotels.mjs";
import { json, send } from "../support/http.mjs";
import { size } from "../support/options.mjs";
import { ONE_SHARD, serve } from "../support/server.mjs";
import { cycle, inParallel, list, pacedDuring, sleep, timeMs, until } from "../support/timing.mjs";

const GROUP = "reservations/0", PER_SECOND = size(50, 10), BOOKINGS_PER_ROOM = 160;
const ROOMS = Math.ceil(Number(process.env.BENCH_RESERVATIONS ?? size(80_000, 800)) / BOOKINGS_PER_ROOM);

async function oneMachine(build) {
  const next = nextRelease(build, "NEXT_BIN", "next-release", "tests/cluster/next_release.patch");
  const server = await serve(build, { settings: ONE_SHARD });
  const { bookings } = await bookedHotel(server, "large", { rooms: ROOMS, types: Math.ceil(ROOMS / 34), plans: 1, bookingsPerRoom: BOOKINGS_PER_ROOM });
  await server.untilIdle();
  await server.process.stop();
  server.build = next;
  const startMs = await timeMs(() => server.start());

  const lines = readFileSync(server.process.log, "utf8").split("\n").filter((line) => line.startsWith("{")).map((line) => JSON.parse(line));
  const begun = lines.find(({ fields }) => fields.message === "migrating" && fields.group === GROUP);
  const ended = lines.find(({ fields }) => fields.message === "audit: upgraded");
  assert(ended, "nothing was upgraded");
  // A debug build that stands in for the next release has nothing to migrate.
  assert(next.variables || ended.fields.steps.includes("reservations: index"), `no index was built: ${ended.fields.steps}`);
  const migrationMs = Date.parse(ended.timestamp) - Date.parse(begun?.timestamp);
  figure(`Migration of ${bookings.length.toLocaleString("en")} reservations, with a new index`, "s", migrationMs / 1000, { max: 30 });
  figure("That whole start, with the rehearsal and the backup", "s", startMs / 1000);
  await server.process.stop();
}

const listens = (url) => new Promise((resolve) => {
  const { port, hostname } = new URL(url), socket = connect(port, hostname);
  socket.on("error", () => resolve(false)).on("connect", () => {
    socket.destroy();
    resolve(true);
  });
});

// Stops a node, and returns when its new process listens. It need not be ready yet.
async function restart(server, node) {
  const pid = server.pid(node);
  process.kill(pid, "SIGTERM");
  await until(`${node} to end`, () => !existsSync(`/proc/${pid}`), 10);
  server.spawnNode(node);
  await until(`${node} to listen`, () => listens(server.edge(node)), 10);
}

// A partner that repeats a hold each second, through the next node and with the same key, after a 503 or a broken connection.
async function retryingPartner(server, sealed) {
  const { requests } = await partner(server, sealed), [[path, Authorization]] = requests;
  // The id that was answered for each key. The key is also the reservation's reference.
  const answered = new Map();
  async function hold(index) {
    const key = randomUUID(), body = { ...cycle(requests, index)[2], reference: key };
    answered.set(key, null);
    const response = await until("a hold", () => send("POST", server.edge(cycle(server.nodes, index++)) + path, body, { Authorization, "Idempotency-Key": key })
      .then((response) => response.status !== 503 && response, () => false), 1000);
    answered.set(key, json(response).id);
  }
  // The number of keys that do not have exactly the reservation that was answered.
  async function countWrong() {
    const stored = [];
    for (let cursor = ""; cursor !== undefined;) {
      const page = json(await send("GET", `${server.url}${path}?limit=100${cursor && `&cursor=${cursor}`}`, undefined, { Authorization }));
      stored.push(...page.items);
      cursor = page.next_cursor ?? undefined;
    }
    const idsOf = (key) => stored.filter(({ reference }) => reference === key).map(({ id }) => id).join();
    return [...answered].filter(([key, id]) => idsOf(key) !== id).length;
  }
  return { hold, countWrong };
}

// The pause is the longest time without a successful hold, from before the barrier until after the activation. The restart within it
// lasts from the first SIGTERM until all three processes listen again.
async function threeNodes(build) {
  const next = nextRelease(build, "RAISED_BIN", "raised-rules", "tests/bench/raised_rules.patch");
  const server = await serve(build, { nodes: 3, settings: ONE_SHARD });
  const sealed = await offers(server, await createHotels(server, size(20, 2), 10), list(size(12, 2), (month) => 2 + 30 * month));
  const { hold, countWrong } = await retryingPartner(server, sealed);
  // A node records the rules that its replicas have activated.
  const rules = () => JSON.parse(readFileSync(join(server.data, "n1/node.json"))).rules?.reservations?.service, before = await until("the rules", rules);
  // Opens connections, and wakes hibernating groups.
  await inParallel(size(96, 3), 24, hold);

  let restartMs;
  async function change() {
    await sleep(1000);
    server.build = next;
    await server.command("upgrade", "--no-wait");
    restartMs = await timeMs(() => Promise.all(server.nodes.map((node) => restart(server, node))));
    await hold(0);
    await sleep(3000);
  }
  const { pauseMs, failed } = await pacedDuring(change(), PER_SECOND, hold);
  await server.untilWhole();
  await until("later rules", () => rules() > before);
  figure("Pause of holds while three nodes are upgraded", "s", pauseMs / 1000);
  figure("The restart of their processes", "s", restartMs / 1000);
  figure("The pause beyond that restart", "s", (pauseMs - restartMs) / 1000, { max: 5 });
  figure("Holds that failed despite retries", "", failed, { max: 0 });
  figure("Holds lost or duplicated", "", await countWrong(), { max: 0 });
}

export default async function upgrade([build]) {
  await step("one machine", () => oneMachine(build));
  await step("three nodes", () => threeNodes(build));
}
