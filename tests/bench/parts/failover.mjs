// The pause that clients see when a leader is killed, and the time for a move. There is one shard, so that no other hides the pause.
import { figure, inTurns, prepare } from "../support/figures.mjs";
import { createHotels, offers, partner } from "../support/hotels.mjs";
import { CONNECTIONS_MAX } from "../support/http.mjs";
import { size } from "../support/options.mjs";
import { profiled } from "../support/profile.mjs";
import { ONE_SHARD, serve } from "../support/server.mjs";
import { cycle, inParallel, list, pacedDuring, sleep, timeMs } from "../support/timing.mjs";

const GROUP = "reservations/0", PER_SECOND = size(400, 10), HOLDS = size(20_000, 20);

async function setUp(build) {
  const server = await serve(build, { nodes: 4, settings: ONE_SHARD });
  // An automatic move would collide with ours.
  await server.api("POST", "/v1/cluster/balancing", { enabled: false });
  return { server, sealed: await offers(server, await createHotels(server, size(20, 2), 10, 40), list(size(12, 2), (month) => 2 + 30 * month)) };
}

// Runs `disrupt` under a load through all nodes but the leader.
async function underLoad({ server, sealed }, disrupt) {
  const { hold } = await partner(server, sealed);
  await server.untilWhole();
  const group = (await server.status()).groups.find(({ group }) => group === GROUP);
  const edges = server.nodes.filter((node) => node !== group.leader).map(server.edge), next = (index) => hold(cycle(edges, index));
  // Opens all connections, and wakes hibernating groups.
  await Promise.all(list(edges.length * size(CONNECTIONS_MAX, 1), next));
  await server.untilDelivered();
  return pacedDuring(sleep(500).then(() => disrupt(group)), PER_SECOND, next);
}

async function kill(subject) {
  const { server } = subject;
  let victim;
  const sample = await underLoad(subject, ({ leader }) => {
    process.kill(server.pid(victim = leader), "SIGKILL");
    return sleep(2500);
  });
  await server.startNode(victim);
  await server.untilWhole();
  return sample;
}

async function move(subject) {
  const { server } = subject;
  let seconds;
  const sample = await profiled("move", server, () => underLoad(subject, async ({ leader, replicas }) => {
    const free = server.nodes.find((name) => !replicas.some(({ node }) => node === name));
    seconds = await timeMs(() => server.command("cluster", "move", GROUP, "--from", leader, "--to", free, "--json")) / 1000;
    await sleep(500);
  }));
  return { ...sample, seconds };
}

export default async function failover(builds) {
  const subjects = await prepare(builds, setUp);
  const killed = await inTurns("kill -9", size(5, 1), subjects, kill);
  figure("Pause after `kill -9` of the leader", "ms", killed.pauseMs, { ratioMax: 1, headline: "Pause after `kill -9` of a leader" });
  figure("Failed requests", "", killed.failed, { max: 0 });
  const filled = await prepare(subjects, async (subject) => {
    const { hold } = await partner(subject.server, subject.sealed);
    await inParallel(HOLDS, 64, () => hold());
    await subject.server.untilDelivered();
    return subject;
  });
  const moved = await inTurns("move", size(3, 1), filled, move);
  figure(`Moving the leading replica, with over ${HOLDS.toLocaleString("en")} holds`, "s", moved.seconds);
  figure("Failed requests", "", moved.failed, { max: 0 });
}
