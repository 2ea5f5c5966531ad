// A partner's holds on three nodes with one shard, beside etcd.
import { startEtcd } from "../support/etcd.mjs";
import { figure, inTurns, prepare, step } from "../support/figures.mjs";
import { createHotels, offers, partner } from "../support/hotels.mjs";
import { saturate } from "../support/http.mjs";
import { size } from "../support/options.mjs";
import { profiled } from "../support/profile.mjs";
import { ONE_SHARD, serve } from "../support/server.mjs";
import { list } from "../support/timing.mjs";

const LOAD_SECONDS = 3;
const ROUNDS = size(7, 1);

async function setUp(build) {
  const server = await serve(build, { nodes: 3, tls: false, settings: { ...ONE_SHARD, "backups.enabled": false } });
  const arrivals = list(size(36, 18), (index) => 2 + 10 * index);
  // No hold expires, so there are rooms for those of all rounds.
  const sealed = await offers(server, await createHotels(server, size(20, 3), 10, 30), arrivals);
  await server.untilIdle();
  const { requests } = await partner(server, sealed);
  async function load(seconds) {
    const { leader } = (await server.status()).groups.find(({ group }) => group === "reservations/0");
    const before = server.cpuMs();
    const sample = await profiled("replication", server, () => saturate(server.edge(leader), requests, seconds));
    await server.untilIdle();
    return { ...sample, cpu: (1000 * (server.cpuMs() - before)) / sample.count };
  }
  return { load };
}

export default async function replication(builds) {
  const subjects = [await step("setup (etcd)", startEtcd), ...(await prepare(builds, setUp))].filter(Boolean);
  const { rate, cpu, failed } = await inTurns("holds", ROUNDS, subjects, ({ load }) => load(LOAD_SECONDS));
  figure("Holds per second", "", rate, { against: "etcd", ratioMin: 0.7 });
  figure("CPU of a hold, on all nodes", "µs", cpu);
  figure("Failed requests", "", failed, { max: 0 });
}
