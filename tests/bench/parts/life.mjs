// An inn and a hotel after ten years, which `tests/past` has lived through the engine. Each has a server of its own.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { pastProgram } from "../support/binaries.mjs";
import { each, figure, inTurns, prepare, step } from "../support/figures.mjs";
import { book, inDays, offerFor } from "../support/hotels.mjs";
import { ok } from "../support/http.mjs";
import { OUTPUT, size } from "../support/options.mjs";
import { memoryMB, run } from "../support/processes.mjs";
import { profiled } from "../support/profile.mjs";
import { Server } from "../support/server.mjs";
import { inParallel, list, medianMs, timeMs, until } from "../support/timing.mjs";
import { idleDay, measureUpkeep } from "../support/upkeep.mjs";

const DAYS = size(3650, 10), TIMES = size(11, 1);
// The goals are those of `now`.
const HOTELS = [{ name: "now", rooms: size(100, 15) }, { name: "inn", rooms: 12 }];
export const columns = { inn: "12 rooms", now: "100 rooms" };

// The folder of this build's pasts. Those of other builds are deleted.
function keptFolder(build) {
  if (process.env.PAST_DIR) return resolve(process.env.PAST_DIR);
  const hash = createHash("sha256").update(readFileSync(build.program)).digest("hex"), own = `past-${hash.slice(0, 12)}`;
  for (const name of readdirSync(OUTPUT).filter((name) => name.startsWith("past-") && name !== own)) rmSync(join(OUTPUT, name), { recursive: true });
  return join(OUTPUT, own);
}

async function generate(data, rooms) {
  const program = pastProgram();
  rmSync(data, { recursive: true, force: true });
  const begun = Date.now(), output = await run(program, ["--rooms", rooms, "--days", DAYS, "--seed", 1, "--data", data], { timeout: 0 });
  return { ...JSON.parse(output.split("\n").at(-1)), minutes: (Date.now() - begun) / 60_000 };
}

// The store is used where it was generated, because a copy would have to take over. A run adds a few bookings to it.
async function kept(folder, rooms) {
  const data = join(folder, `${rooms}-rooms-${DAYS}-days`), record = `${data}.json`;
  if (!existsSync(record)) writeFileSync(record, JSON.stringify(await generate(data, rooms)));
  const { hotel_id: hotelId, reservations, minutes } = JSON.parse(readFileSync(record));
  return { data, hotelId, reservations, minutes, desk: `/desk/${hotelId}` };
}

async function started(build, past) {
  const server = new Server(build, { data: past.data });
  await server.start();
  return { ...past, server };
}

// Work that is due must not begin during a measurement.
async function settled(subject) {
  const { server, hotelId } = subject, isCurrent = (check) => check && !(Date.parse(check.next_at) <= Date.now());
  await until("the day's backup and the checks", async () => {
    const { backup, groups } = await server.status();
    return Date.now() - Date.parse(backup?.full_at) < 86_400_000 && groups.every(({ last_check }) => isCurrent(last_check));
  }, 1000);
  await server.untilIdle();
  return { ...subject, manager: await server.manager(hotelId) };
}

const bookingLinks = (desk, page) => [...new Set(String(page.body).match(/rsv_\w+/g))].map((id) => `${desk}/bookings/${id}`);
const chart = (desk, days) => `${desk}/chart?from=${inDays(days)}&days=31`;
const report = ({ server, hotelId }, from, to) => server.send("GET", `/v1/hotels/${hotelId}/reports/summary?from=${inDays(from)}&to=${inDays(to)}`);

async function reads(subject) {
  const { manager, desk } = subject, pageMs = (path, expected) => medianMs(TIMES, () => manager.get(path), (page) => ok(page, expected));
  const [booking] = bookingLinks(desk, await manager.get(chart(desk, -1)));
  assert(booking, "the chart has no stays");
  return {
    today: await pageMs(desk, "<main"),
    chart: await pageMs(chart(desk, -1), "data-room="),
    booking: await pageMs(booking, "<main"),
    day: await medianMs(TIMES, () => report(subject, -1, -1), ok),
    year: await medianMs(TIMES, () => report(subject, -365, -1), ok),
  };
}

async function sales({ server, hotelId }) {
  const sealed = await inParallel(TIMES, 1, (index) => offerFor(server, hotelId, 300 + 7 * index));
  return { ms: await medianMs(TIMES, (index) => book(server, hotelId, sealed[index])) };
}

// Four clerks read every month's chart and report, and some of its bookings, which fills the caches.
async function browse(subject) {
  const { manager, desk } = subject, months = list(Math.ceil(DAYS / 31), (month) => -31 * (month + 1));
  await inParallel(months.length, 4, async (index) => {
    ok(await report(subject, months[index], months[index] + 30));
    for (const link of bookingLinks(desk, ok(await manager.get(chart(desk, months[index])))).slice(0, 3)) ok(await manager.get(link));
  });
  return { memory: memoryMB(subject.server.pid(), "VmHWM") };
}

async function restart({ server, desk, manager }) {
  await server.process.stop("SIGKILL");
  return { seconds: await timeMs(() => server.start().then(async () => ok(await manager.get(desk), "<main"))) / 1000 };
}

export default async function life([build]) {
  const folder = keptFolder(build);
  mkdirSync(folder, { recursive: true });
  const pasts = await prepare(HOTELS, ({ rooms }) => kept(folder, rooms));
  figure("Reservations", "", each(pasts, ({ reservations }) => reservations));
  figure("Generating them", "min", each(pasts, ({ minutes }) => minutes), { max: 20 });

  const subjects = await prepare(await prepare(pasts, (past) => started(build, past)), settled);
  const read = await inTurns("pages and reports", 1, subjects, (subject) => profiled(`life-${subject.name}`, subject.server, () => reads(subject)));
  figure("Today", "ms", read.today, { max: 50 });
  figure("The tape chart, 31 nights", "ms", read.chart);
  figure("A booking's page", "ms", read.booking);
  figure("A new booking", "ms", (await inTurns("new bookings", 1, subjects, sales)).ms);
  figure("A day's report", "ms", read.day, { max: 20 });
  figure("A year's report", "ms", read.year, { max: 150 });
  figure("Peak memory at work", "MB", (await inTurns("browsing", 1, subjects, browse)).memory);

  await step("upkeep", async () => {
    const { tasks: { drill }, daily, disk } = await measureUpkeep(subjects);
    const own = each(subjects, ({ server }) => memoryMB(server.pid(), "VmHWM"));
    figure("Peak memory with upkeep, but no drill", "MB", own);
    figure("Peak memory with all upkeep", "MB", each(subjects, ({ name }) => Math.max(own[name], drill.memory?.[name])), {
      max: 512, headline: "Peak memory of 100 rooms with ten years",
    });
    figure("Disk for the stores and the log", "MB", disk.stores);
    figure("Disk with the default backups", "MB", disk.total);
    figure("A day's upkeep", "CPU-s", daily("seconds"));
    const idle = await idleDay(subjects), withUpkeep = (key) => each(subjects, ({ name }) => idle[key][name] + daily(key)[name]);
    figure("An idle day, with upkeep", "CPU-s", withUpkeep("seconds"));
    figure("Written on that day", "MB", withUpkeep("written"));
  });
  figure("Restart after `kill -9`", "s", (await inTurns("restart", 1, subjects, restart)).seconds);
}
