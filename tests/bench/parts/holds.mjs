// A partner's holds on one machine, and their expiry.
import assert from "node:assert/strict";
import { figure, inTurns, prepare, step } from "../support/figures.mjs";
import { createHotels, offers, partner } from "../support/hotels.mjs";
import { json, saturate } from "../support/http.mjs";
import { size } from "../support/options.mjs";
import { startPostgres } from "../support/postgres.mjs";
import { profiled } from "../support/profile.mjs";
import { serve } from "../support/server.mjs";
import { list, sleep, until } from "../support/timing.mjs";

// Holds outlast the load and its events, so that the two costs can be told apart.
const LOAD_SECONDS = size(3, 5), HOLD_SECONDS = size(7, 12);
// Many short rounds, because rounds of one build differ by a third on a shared machine. PostgreSQL takes part in every third.
const ROUNDS = size(9, 1);

async function setUp(build) {
  // Backups would ship in some rounds and not in others, and PostgreSQL makes none.
  const settings = { "reservations.hold": `${HOLD_SECONDS}s`, "reservations.hold_extension": "1s", "backups.enabled": false };
  const server = await serve(build, { settings });
  // 1,000 room types and a year, as in PostgreSQL's tables. A round holds at most 36,000 offers × 5 rooms.
  const sealed = await offers(server, await createHotels(server, size(100, 3), 10, 5), list(size(36, 18), (index) => 2 + 10 * index));
  await server.untilIdle();
  return { server, ...await partner(server, sealed) };
}

async function measure({ server, requests, hold }) {
  const before = server.cpuMs();
  const { count, rate, failed } = await profiled("holds", server, () => saturate(server.url, requests, LOAD_SECONDS));
  const beforeExpiry = Date.now() + (HOLD_SECONDS - LOAD_SECONDS - 0.5) * 1000;
  const last = json(await hold()), perCpuSecond = () => 1000 * count / (server.cpuMs() - before);
  assert(Date.now() < beforeExpiry, "holds expired during the load");
  await sleep(beforeExpiry - Date.now());
  const perCpu = perCpuSecond();
  await profiled("expiry", server, async () => {
    await until("the last hold to expire", async () => (await server.api("GET", `/v1/reservations/${last.id}`)).status === "expired", 200);
    await server.untilIdle();
  });
  return { rate, failed, perCpu, withExpiry: perCpuSecond() };
}

export default async function holds(builds) {
  const subjects = await prepare(builds, setUp), postgres = await step("setup (PostgreSQL)", startPostgres), against = `PostgreSQL ${postgres?.version}`;
  if (postgres) subjects.unshift({ name: against });
  const { rate, failed, perCpu, withExpiry } = await inTurns("holds", ROUNDS, subjects, async (subject, round) =>
    subject.server ? measure(subject) : round % 3 ? {} : { rate: await postgres.transactions(LOAD_SECONDS) });
  figure("Holds per second", "", rate, { against, ratioMin: 1.3 });
  figure("Holds per CPU-second", "", perCpu, { ratioMin: 1 });
  figure("The same, with their expiry", "", withExpiry, { ratioMin: 1 });
  figure("Failed requests", "", failed, { max: 0 });
}
