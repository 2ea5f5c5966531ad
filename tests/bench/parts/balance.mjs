// Whether a cluster evens out its load without an operator.
import assert from "node:assert/strict";
import { figure, prepare, step } from "../support/figures.mjs";
import { createHotels, offers, partner } from "../support/hotels.mjs";
import { size } from "../support/options.mjs";
import { cpuMs } from "../support/processes.mjs";
import { profiled } from "../support/profile.mjs";
import { serve } from "../support/server.mjs";
import { cycle, list, pacedDuring, sleep, sum } from "../support/timing.mjs";

const PER_SECOND = size(150, 5), WAIT_MS = size(300_000, 8000), SAMPLE_MS = size(20_000, 3000);
const SLOTS = 16_384, BASE32 = "0123456789abcdefghjkmnpqrstvwxyz";

// The high 16 bits of an id are its slot, and shards own equal ranges of slots.
function shardOf({ id }, shards) {
  const value = [...id.split("_")[1]].reduce((value, digit) => value * 32n + BigInt(BASE32.indexOf(digit)), 0n);
  return Math.floor(Number(value >> 112n) % SLOTS * shards / SLOTS);
}

// The load goes to where the leaders are. Moving them there would pin them, as an operator's move.
function sixOfTwoNodes(groups, nodes) {
  const [first, second] = nodes.map((node) => groups.filter(({ leader }) => leader === node)).sort((one, other) => other.length - one.length);
  const six = [...second.slice(0, 3), ...first].slice(0, 6);
  assert.equal(six.length, 6, "no two nodes lead six shards");
  return six;
}

const CASES = [
  { name: "Load on six shards that two nodes lead", nodes: 5, choose: sixOfTwoNodes },
  { name: "A fifth node joins", nodes: 4, choose: (groups) => groups },
];

// The CPU of the busiest and the idlest node against the mean. The first alone would hide a node that stays empty: it is then only 1.25.
async function imbalance(server) {
  const pids = server.pids(), before = pids.map(cpuMs);
  await sleep(SAMPLE_MS);
  const used = pids.map((pid, index) => cpuMs(pid) - before[index]);
  console.error(`  ${server.url}: ${used.map((ms) => Math.round(100 * ms / SAMPLE_MS)).join(", ")} % of a core`);
  const mean = sum(used) / used.length;
  return { busiest: Math.max(...used) / mean, idlest: Math.min(...used) / mean };
}

async function measure({ server, hotels, choose, nodes }) {
  const groups = (await server.status()).groups.filter(({ service }) => service === "reservations");
  const hotelOf = ({ shard }) => hotels.find((hotel) => shardOf(hotel, groups.length) === shard);
  const busy = choose(groups.filter(hotelOf), server.nodes).map(hotelOf);
  const { hold } = await partner(server, await offers(server, busy, list(size(12, 1), (month) => 2 + 30 * month)));
  let first, last;
  const watch = async () => {
    if (nodes < 5) await sleep(SAMPLE_MS / 4).then(() => server.addNode());
    first = await imbalance(server);
    await sleep(WAIT_MS - 2 * SAMPLE_MS);
    last = await profiled(`balance-${nodes}`, server, () => imbalance(server));
  };
  const { failed } = await pacedDuring(watch(), PER_SECOND, (index) => hold(server.edge(cycle(server.nodes, index))));
  const { items } = await server.api("GET", "/v1/cluster/moves?limit=100");
  for (const { started_at, group, from_node, to_node, phase, reason } of items.filter(({ reason }) => reason.startsWith("automatic"))) {
    console.error(`  ${server.url}: ${started_at} ${group} ${from_node} → ${to_node}, ${phase}: ${reason}`);
  }
  return { first, last, failed };
}

export default async function balance([build]) {
  const subjects = await prepare(CASES, async (subject) => {
    const server = await serve(build, { nodes: subject.nodes }), hotels = await createHotels(server, size(120, 40), 2);
    await server.untilWhole();
    return { ...subject, server, hotels };
  });
  // The clusters run side by side, which saves five minutes. Nodes are only compared within a cluster.
  const results = await Promise.all(subjects.map((subject) => step(subject.name, () => measure(subject))));
  for (const [index, result] of results.entries()) {
    const against = "at first", ratios = (node) => ({ now: result?.last[node], [against]: result?.first[node] });
    figure(`${subjects[index].name}: the busiest node`, "×", ratios("busiest"), { against, max: 1.3 });
    figure("The idlest node", "×", ratios("idlest"), { against });
    figure("Failed requests", "", result?.failed, { max: 0 });
  }
}
