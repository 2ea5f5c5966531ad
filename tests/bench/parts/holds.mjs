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
const LOAD_SECONDS = size(5, 2), HOLD_SECONDS = 12;

async function setUp(build) {
  // Backups would ship in some rounds and not in others, and PostgreSQL makes none.
  const settings = { "reservations.hold": `${HOLD_SECONDS}s`, "reservations.hold_extension": "1s", "backups.enabled": false };
  const server = await serve(build, { settings });
  // 1,000 room types and a year, as in PostgreSQL's tables.
  const sealed = await offers(server, await createHotels(server, size(100, 3), 10), list(size(36, 3), (index) => 2 + 10 * index));
  await server.untilIdle();
  return { server, ...await partner(server, sealed) };
}

async function measure({ server, requests, hold }) {
  const before = server.cpuMs();
  const { count, rate, failed } = await profiled("holds", server, () => saturate(server.url, requests, LOAD_SECONDS));
  const beforeExpiry = Date.now() + (HOLD_SECONDS - LOAD_SECONDS - 0.5) * 1000;
  const last = json(await hold()), micros = () => 1000 * (server.cpuMs() - before) / count;
  assert(Date.now() < beforeExpiry, "holds expired during the load");
  await sleep(beforeExpiry - Date.now());
  const cpu = micros();
  await profiled("expiry", server, async () => {
    await until("the last hold to expire", async () => (await server.api("GET", `/v1/reservations/${last.id}`)).status === "expired", 500);
    await server.untilIdle();
  });
  const cpuWithExpiry = micros();
  return { rate, failed, cpu, cpuWithExpiry, rateWithExpiry: rate * cpu / cpuWithExpiry };
}

export default async function holds(builds) {
  const subjects = await prepare(builds, setUp), postgres = await step("setup (PostgreSQL)", startPostgres), against = `PostgreSQL ${postgres?.version}`;
  if (postgres) subjects.unshift({ name: against });
  const { rate, cpu, cpuWithExpiry, rateWithExpiry } = await inTurns("holds", size(3, 1), subjects, async (subject) =>
    subject.server ? measure(subject) : { rate: await postgres.transactions(LOAD_SECONDS) });
  figure("Holds per second, without expiry", "", rate, { against, ratioMin: 1.3, headline: "A partner's holds per second" });
  figure("The same", "", rate);
  figure("Holds per second, with expiry", "", rateWithExpiry, { headline: "Holds per second with the cost of their expiry" });
  figure("CPU per hold, without expiry", "µs", cpu);
  figure("CPU per hold, with expiry", "µs", cpuWithExpiry);
}
