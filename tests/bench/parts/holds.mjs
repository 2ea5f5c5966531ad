// A partner's holds on one machine, and their expiry, beside the monolith.
import assert from "node:assert/strict";
import { figure, inTurns, prepare, step } from "../support/figures.mjs";
import { createHotels, offers, partner } from "../support/hotels.mjs";
import { json, saturate } from "../support/http.mjs";
import { HOLDS, startMonolith } from "../support/monolith.mjs";
import { size } from "../support/options.mjs";
import { profiled } from "../support/profile.mjs";
import { serve } from "../support/server.mjs";
import { list, sleep, until } from "../support/timing.mjs";

// Holds outlast the load and its events, so that the two costs can be told apart.
const LOAD_SECONDS = size(3, 5), HOLD_SECONDS = size(7, 12);
// Many short rounds, because rounds of one build differ by a third on a shared machine.
const ROUNDS = size(9, 1);

async function setUp(build) {
  // Backups would ship in some rounds and not in others, and PostgreSQL makes none.
  const settings = { "reservations.hold": `${HOLD_SECONDS}s`, "reservations.hold_extension": "1s", "backups.enabled": false };
  const server = await serve(build, { settings, tls: false });
  // 1,000 room types and a year. A round holds at most 36,000 offers × 5 rooms.
  const sealed = await offers(server, await createHotels(server, size(100, 10), 10, 5), list(36, (index) => 2 + 10 * index));
  await server.untilIdle();
  return { server, ...await partner(server, sealed) };
}

async function measure({ server, requests, hold }) {
  const before = server.cpuMs();
  const { count, rate, failed } = await profiled("holds", server, () => saturate(server.url, requests, LOAD_SECONDS));
  const beforeExpiry = Date.now() + (HOLD_SECONDS - LOAD_SECONDS - 0.5) * 1000;
  const last = json(await hold()), cpuMicros = () => 1000 * (server.cpuMs() - before) / count;
  assert(Date.now() < beforeExpiry, "holds expired during the load");
  await sleep(beforeExpiry - Date.now());
  const cpu = cpuMicros();
  await profiled("expiry", server, async () => {
    await until("the last hold to expire", async () => (await server.api("GET", `/v1/reservations/${last.id}`)).status === "expired", 200);
    await server.untilIdle();
  });
  return { rate, failed, cpu, withExpiry: cpuMicros() };
}

export default async function holds(builds) {
  const subjects = [await step("setup (monolith)", () => startMonolith(HOLDS)), ...await prepare(builds, setUp)].filter(Boolean);
  const { rate, failed, cpu, withExpiry } = await inTurns("holds", ROUNDS, subjects, (subject) => subject.load?.(LOAD_SECONDS) ?? measure(subject));
  figure("Holds per second", "", rate, { against: "monolith", ratioMin: 1.1 });
  figure("CPU of a hold", "µs", cpu, { ratioMax: 0.6 });
  figure("The same, with its expiry", "µs", withExpiry, { ratioMax: 1 });
  figure("Failed requests", "", failed, { max: 0 });
}
