// A large hotel on one machine: its desk, its effect on a small neighbour, and its recovery.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { figure, inTurns, step } from "../support/figures.mjs";
import { date, inDays, offers, partner, reprice } from "../support/hotels.mjs";
import { hidden, ok } from "../support/http.mjs";
import { LARGE, largeHotels } from "../support/large.mjs";
import { size } from "../support/options.mjs";
import { profiled } from "../support/profile.mjs";
import { measureRecovery } from "../support/recovery.mjs";
import { cycle, inParallel, list, medianMs, pacedDuring, repeatDuring, sleep, until } from "../support/timing.mjs";

const TIMES = size(11, 1);
// Days from today, after the last imported booking.
const FREE_FROM = 100;

const find = (hotel, text) => `${hotel.desk}/find?${new URLSearchParams({ q: text })}`;
const report = (hotel, days) => `${hotel.property}/reports/summary?from=${inDays(-days)}&to=${inDays(-1)}`;
const pageMs = (hotel, path, expected) => medianMs(TIMES, () => hotel.manager.get(path), (page) => ok(page, expected));

async function reads({ server, large }) {
  const reportMs = (days) => medianMs(size(3, 1), () => server.send("GET", report(large, days)), ok);
  return {
    today: await profiled("today", server, () => pageMs(large, large.desk, large.inHouse.name)),
    day: await reportMs(1),
    year: await reportMs(365),
  };
}

async function guestSearch({ large }) {
  const { name, email, phone, room } = large.inHouse, many = 'id="found-guests"', times = [];
  const [, number] = String((await large.manager.get(find(large, email))).body).match(/id="found-bookings".*?<small>(\S+) · /s);
  for (const [text, expected] of [
    ["", many], ["m", many], ["@mail.example", many], ["silva", "Silva"], ["mueller", "Müller"], ["maria silva", "Maria Silva"], ["m s a", "Results for"],
    [name, `<bdi>${name}</bdi>`], [phone, name], [phone.replace("+43 ", "0"), name], [email, name], [room, name],
    [number, `${large.desk}/bookings/rsv_`], ["zzyzx", "Nothing was found"],
  ]) times.push(await pageMs(large, find(large, text), expected));
  return { ms: Math.max(...times) };
}

// From the press of a button to the page with its result.
async function actions({ server, large: { manager, desk, property } }) {
  const rooms = ok(await manager.get(`${desk}/housekeeping`)), csrf = hidden(rooms, "csrf");
  const press = async (path, fields) => manager.get(ok(await manager.post(path, { csrf, once: randomUUID(), ...fields })).headers.location);
  const first = async (name) => `${desk}/bookings/${(await server.api("GET", `${property}/${name}?date=${inDays(0)}`)).items[0].reservation_id}`;
  const [arriving, leaving] = [await first("arrivals"), await first("departures")];
  for (const [name, path, fields, expected, undone] of [
    ["A check-in on Today", `${arriving}/check-in`, { action: "anyway" }, "is checked in.", "check-in"],
    ["A charge", `${leaving}/folio/post/charge`, { description: "Lemonade", amount: "4.50", tax_percent: "0" }, "Lemonade"],
    ["A cash payment", `${leaving}/payments`, { method: "cash", amount: "1" }, "recorded as paid"],
    ["A cleaned room", `${desk}/housekeeping`, { room: hidden(rooms, "room"), condition: "clean" }, 'role="status"'],
  ]) {
    figure(name, "ms", await medianMs(size(TIMES, 2), () => press(path, fields), async (page) => {
      assert(!ok(page, expected).body.includes("notice failed"), `${path} was refused`);
      if (undone) await press(`${arriving}/undo`, { action: undone });
    }), { max: 100 });
  }
}

// A fast report is worth nothing if it is wrong.
async function recount({ server, large }) {
  const [from, to] = [inDays(-300), inDays(60)], counted = {};
  for (const { first, nights, cents } of large.bookings.filter(({ status }) => status !== "cancelled")) {
    for (const day of list(nights, (night) => date(first + night))) counted[day] = [(counted[day]?.[0] ?? 0) + 1, (counted[day]?.[1] ?? 0) + cents];
  }
  const { items } = await server.api("GET", `${large.property}/reports/performance?from=${from}&to=${to}`);
  assert.equal(items.length, 361);
  for (const day of items) assert.deepEqual([day.date, day.rooms_sold, day.room_revenue.amount], [day.date, ...counted[day.date] ?? [0, 0]]);
}

async function neighbour({ server, small, large }) {
  const { hold } = await partner(server, await offers(server, [small], list(140, (index) => FREE_FROM + 3 * index)));
  const search = (index) => large.manager.get(find(large, cycle(["silva", "m s a", "zzyzx"], index)));
  const work = [
    search, search, search, () => server.send("GET", report(large, 365)),
    () => large.manager.get(`${large.desk}/rates`), (index) => reprice(server, large, LARGE.types + index),
  ];
  const time = sleep(size(20_000, 2000)), counts = { served: 0, limited: 0 };
  const [holds, today] = await profiled("neighbour", server, () => Promise.all([
    pacedDuring(time, size(40, 4), () => hold()),
    pacedDuring(time, size(15, 2), async () => ok(await small.manager.get(small.desk), small.inHouse.name)),
    ...work.map((request) => repeatDuring(time, async (index) => {
      const response = await request(index), isLimited = [429, 503].includes(response.status);
      counts[isLimited ? "limited" : "served"]++;
      if (isLimited) await Promise.race([time, sleep(1000 * (response.headers["retry-after"] ?? 1))]);
      else ok(response);
    })),
  ]));
  await server.untilIdle();
  return { hold: holds.p99, today: today.p99, failed: holds.failed + today.failed, ...counts };
}

// The month begins today. Imported stays get no automatic invoices, so the desk writes them.
async function books({ server, large: { id, property } }) {
  const days = size(31, 2), buyer = { name: "Acme", address: "Avenida da Liberdade 10", postcode: "1250-144", city: "Lisbon", country: "PT" };
  await server.api("PATCH", property, { vat_id: "PT501964843", address: "Rua Augusta 1", postcode: "1100-048" });
  let invoices = 0;
  for (let day = 0; day < days; day++) {
    const { items } = await server.api("GET", `${property}/departures?date=${inDays(day)}`);
    await inParallel(items.length, 8, (index) => server.api("POST", `/v1/reservations/${items[index].reservation_id}/invoices`, { buyer }));
    invoices += items.length;
  }
  await server.api("POST", "/v1/test-clocks", { hotel_id: id });
  // A month at once can exceed the request's deadline.
  for (let day = 1; day <= days; day++) {
    await server.api("POST", `/v1/test-clocks/${id}/advance`, { now: new Date(Date.now() + day * 86_400_000).toISOString() });
  }
  await until("the month to be closed", async () => (await server.api("GET", `${property}/books`)).open_day >= inDays(days));
  await server.untilIdle();
  const download = () => server.send("GET", `${property}/books.zip?from=${inDays(0)}&to=${inDays(days - 1)}&without_pdfs=true`);
  const ms = await medianMs(size(3, 1), download, (archive) => ok(ok(archive, ".beancount"), ".xml"));
  figure(`A month's books with ${invoices.toLocaleString("en")} invoices, without PDFs`, "s", ms / 1000, { max: 5 });
}

export default async function desk(builds) {
  const subjects = await largeHotels(builds), [now, before] = subjects;
  for (const { server, small, large } of subjects) for (const hotel of [small, large]) hotel.manager = await server.manager(hotel.id);
  const read = await inTurns("pages and reports", size(3, 1), subjects, reads);
  figure("Today", "ms", read.today, { max: 50, headline: "Today at a hotel with 500 rooms" });
  figure("A day's report", "ms", read.day, { max: 20 });
  figure("A year's report", "ms", read.year, { max: 150 });
  const search = await inTurns("guest search", 1, subjects, (subject) => profiled("guest-search", subject.server, () => guestSearch(subject)));
  figure("The slowest guest search", "ms", search.ms, { max: 20, ratioMax: 0.1 });
  for (const measure of [recount, actions]) await step(measure.name, () => profiled(measure.name, now.server, () => measure(now)));

  const { hold, today, failed } = await inTurns("neighbour", 1, subjects, neighbour);
  figure("The neighbour's holds, p99", "ms", hold, { max: 20 });
  figure("The neighbour's Today, p99", "ms", today, { max: 100 });
  figure("The neighbour's failed requests", "", failed, { max: 0 });
  await before?.server.process.stop("SIGKILL");

  const { seconds, memory } = await inTurns("import", 1, subjects, ({ imported }) => imported);
  figure("Import of the bookings", "s", seconds, { max: 120 });
  figure("Peak memory during the import", "MB", memory, { max: 500 });
  await step("books", () => books(now));
  await step("recovery", () => measureRecovery(now.server));
}
