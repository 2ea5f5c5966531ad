// The pause that clients see while services move to nodes of their own. There is one shard, so that no other hides the pause.
import assert from "node:assert/strict";
import { figure, step } from "../support/figures.mjs";
import { createHotels, offers, partner } from "../support/hotels.mjs";
import { CONNECTIONS_MAX } from "../support/http.mjs";
import { size } from "../support/options.mjs";
import { profiled } from "../support/profile.mjs";
import { ONE_SHARD, serve } from "../support/server.mjs";
import { cycle, inParallel, list, pacedDuring, sleep, timeMs } from "../support/timing.mjs";

const PER_SECOND = size(400, 10),
  HOLDS = size(20_000, 20),
  PAUSE_MAX_MS = 250;
// Three more nodes keep all other services.
const CASES = [
  { service: "pdf", count: 1, where: "one node" },
  { service: "reservations", count: 3, where: "three nodes" },
];

async function place({ server, sealed }, { service, count }) {
  const { hold } = await partner(server, sealed);
  await server.untilWhole();
  const servicesOn = ({ groups }, name) =>
    groups.filter(({ replicas }) => replicas.some(({ node }) => node === name)).map((group) => group.service);
  // Nodes without a replica of the service, so that all its replicas and its leader move.
  const before = await server.status(),
    taken = before.placements.flatMap(({ node_names }) => node_names);
  const nodes = server.nodes
    .filter((name) => !taken.includes(name) && !servicesOn(before, name).includes(service))
    .slice(-count);
  const edges = server.nodes.slice(0, 3).map(server.edge),
    next = (index) => hold(cycle(edges, index));
  // Opens all connections, and wakes hibernating groups.
  await Promise.all(list(edges.length * size(CONNECTIONS_MAX, 1), next));
  await server.untilDelivered();
  let seconds;
  const placing = async () => {
    await sleep(500);
    seconds =
      (await timeMs(() => server.command("cluster", "place", service, "--on", nodes.join(), "--alone", "--yes"))) /
      1000;
    await sleep(500);
  };
  const sample = await profiled(`place-${service}`, server, () => pacedDuring(placing(), PER_SECOND, next));
  const after = await server.status();
  assert.deepEqual(
    nodes.flatMap((name) => servicesOn(after, name)),
    list(count, () => service),
  );
  return { ...sample, seconds };
}

export default async function placement([build]) {
  const server = await serve(build, { nodes: 7, settings: ONE_SHARD });
  // An automatic move would be measured with ours.
  await server.api("POST", "/v1/cluster/balancing", { enabled: false });
  const sealed = await offers(
    server,
    await createHotels(server, size(20, 2), 10, 40),
    // Rooms for half an hour of holds.
    list(size(110, 2), (stay) => 2 + 3 * stay),
  );
  const { hold } = await partner(server, sealed);
  await inParallel(HOLDS, 64, () => hold());
  for (const chosen of CASES) {
    const sample = await step(`placing ${chosen.service}`, () => place({ server, sealed }, chosen));
    figure(`Placing \`${chosen.service}\` alone on ${chosen.where}`, "s", sample?.seconds);
    figure("Longest pause", "ms", sample?.pauseMs, { max: PAUSE_MAX_MS });
    figure("Failed requests", "", sample?.failed, { max: 0 });
  }
}
