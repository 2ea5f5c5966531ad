// Measures the front desk of a large hotel: `tests/bench/desk` says how to run it.
import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { promisify } from "node:util";
import { gunzipSync } from "node:zlib";
import { guest } from "./guests.mjs";

const { BOOKINGS, CHROMIUM, PROGRAM, ROOM_COUNT, SERVER_PID, STEPS, TOOLS, WORK } = process.env;
const server = process.argv[2], admin = join(WORK, "data/admin.json");
const wants = (step) => STEPS.split(",").includes(step);
const pause = () => new Promise((resolve) => setTimeout(resolve, 100));
const DAY = 86_400_000, GENERATED = 80_000, GUESTS = 60_000;
const date = (day) => new Date(day * DAY).toISOString().slice(0, 10);
// The rooms of each type, from their numbers among 200. Type A has the rest.
const SCARCE = Object.entries({ B: 10, C: 5, D: 35, E: 10, F: 10, G: 5, P: 5 }).map(([type, count]) => [type, Math.ceil(count * ROOM_COUNT / 200)]);
const ROOMS = Object.fromEntries([["A", SCARCE.reduce((rest, [, count]) => rest - count, ROOM_COUNT)], ...SCARCE]);
const DOORS = Object.entries(ROOMS).flatMap(([type, count]) => Array.from({ length: count }, (_, index) => [type, type + (index + 1)]));

// A booking has its first day since 1970, its nights, and its price per night in cents.
function published() {
  const [headings, ...rows] = gunzipSync(readFileSync(BOOKINGS)).toString().trim().split(/\r?\n/).map((line) => line.split(","));
  return rows.map((values) => {
    const row = Object.fromEntries(headings.map((heading, index) => [heading, values[index]]));
    const children = Number(row.children) || 0;
    return {
      first: Date.parse(`${row.arrival_date_day_of_month} ${row.arrival_date_month} ${row.arrival_date_year} UTC`) / DAY,
      nights: Number(row.stays_in_weekend_nights) + Number(row.stays_in_week_nights), cents: Math.round(row.adr * 100),
      type: row.reserved_room_type, source: row.market_segment, children,
      // Some rows have no guest at all.
      adults: Number(row.adults) || Number(!children),
      status: { "Check-Out": "checked_out", Canceled: "cancelled", "No-Show": "no_show" }[row.reservation_status],
    };
  });
}

// Each room is booked from three months ahead back into the past. Two in five bookings are cancelled, and one guest in three has two.
function generated(today) {
  let state = 1, count = 0;
  const below = (end) => (state = (state * 48_271) % 2_147_483_647) % end;
  const all = DOORS.flatMap(([type, door]) => {
    let free = today + 90;
    return Array.from({ length: Math.ceil(GENERATED / DOORS.length) }, () => {
      const nights = 1 + below(5), isCancelled = below(5) < 2, first = free - nights;
      if (!isCancelled) free = first - below(2);
      const status = isCancelled ? "cancelled" : first >= today ? "confirmed" : first + nights < today ? "checked_out" : "checked_in";
      return {
        first, nights, cents: 6_000 + below(12_000), type, source: ["Direct", "Online TA"][below(2)], adults: 2, children: 0, status,
        room: status === "checked_in" ? door : "", ...guest(count++ % GUESTS),
      };
    });
  });
  // Guests in house come first, so that their rooms are not assigned to others.
  return all.slice(0, GENERATED).sort((one, other) => !one.room - !other.room);
}

const { client_id, client_secret } = JSON.parse(readFileSync(admin, "utf8"));
const form = new URLSearchParams({ grant_type: "client_credentials", client_id, client_secret });
const { access_token } = await (await fetch(`${server}/oauth/token`, { method: "POST", body: form })).json();
async function api(method, path, body, headers = { Authorization: `Bearer ${access_token}` }) {
  const answer = await fetch(server + path, { method, body: JSON.stringify(body), headers: { ...headers, "Content-Type": "application/json" } });
  if (!answer.ok) assert.fail(`${method} ${path}: ${await answer.text()}`);
  return answer.json().catch(() => null);
}

// `check` gets the result of each action, and is not timed.
async function medianMs(times, action, check) {
  const taken = [];
  while (taken.length < times) {
    const start = performance.now();
    const result = await action();
    taken.push(performance.now() - start);
    await check?.(result);
  }
  return taken.sort((one, other) => one - other)[times >> 1];
}

const cookies = new Map();
async function request(path, options = {}) {
  const headers = { Cookie: [...cookies].map((cookie) => cookie.join("=")).join("; "), "Accept-Encoding": "identity", Origin: server };
  const answer = await fetch(server + path, { ...options, headers, redirect: "manual" });
  for (const cookie of answer.headers.getSetCookie()) cookies.set(...cookie.match(/^([^=]+)=([^;]*)/).slice(1));
  return answer;
}

// The time until the first byte: the server has built the whole page when it sends the headers. The page, or the address that it
// redirects to, must contain `expected`.
const pageMs = (path, expected) => medianMs(21, () => request(path), async (answer) => {
  const text = await answer.text();
  assert((answer.headers.get("location") ?? text).includes(expected), `${path}: ${answer.status}, without ${expected}`);
});

console.log("| what | here | goal |\n|---|--:|---|");
const figure = (name, value, unit, goal) => console.log(`| ${name} | ${Math.round(value)} ${unit} | ${goal ? `≤ ${goal}${value > goal ? " (missed)" : ""}` : ""} |`);

const hotel = await api("POST", "/v1/properties", {
  reference: "large", name: "City Hotel", city: "Lisbon", country: "PT", latitude: 38.72, longitude: -9.14, time_zone: "Europe/Lisbon", currency: "EUR",
  room_types: Object.entries(ROOMS).map(([name, rooms]) => ({ name, rooms, sleeps: 6, rate_plans: [{ name: "Flexible", amount: 10_000, cancellation: { penalty_percent: 100 } }] })),
});
const property = `/v1/properties/${hotel.id}`, desk = `/desk/${hotel.id}`;
for (const [type, number] of DOORS) {
  await api("POST", `${property}/rooms`, { number, room_type_id: hotel.room_types.find(({ name }) => name === type).id });
}

// The business date, which is behind the calendar after midnight.
const today = Date.parse((await api("GET", `${property}/night-audit`)).date) / DAY;
const bookings = BOOKINGS ? published() : generated(today), file = join(WORK, "bookings.csv");
const row = (one, index) => [
  index + 1, date(one.first), date(one.first + one.nights), one.type, one.adults, one.children, (one.cents * one.nights / 100).toFixed(2), one.status, one.source,
  one.room, one.name, one.email, one.phone,
];
writeFileSync(file, ["reference,check_in,check_out,room_type,adults,children,total,status,source,room,name,email,phone", ...bookings.map(row)].join("\n"));
const importMs = await medianMs(1, async () => {
  const importer = spawn(PROGRAM, ["import", "reservations", file, "--hotel", hotel.id, "--admin", admin], { stdio: ["ignore", 2, 2] });
  assert.deepEqual(await once(importer, "exit"), [0, null]);
});
figure(`import of ${bookings.length} bookings for ${DOORS.length} rooms`, importMs / 1000, "s", 120);
figure("peak memory of the server, with the demo hotels", readFileSync(`/proc/${SERVER_PID}/status`, "utf8").match(/VmHWM:\s*(\d+)/)[1] / 1000, "MB", 500);

await untilDelivered();
await signIn();
if (wants("guests")) await searches();
if (wants("today")) await todayPage();
if (wants("actions")) await actions();
if (wants("reports")) await reports();
if (wants("chart")) await tapeChart();
// Last, because it advances the hotel's clock.
if (wants("books")) await books();

// Events and mails would take processor time from the steps.
async function untilDelivered() {
  for (let tries = 0; (await api("GET", "/v1/cluster/groups")).items.some((group) => group.outbox); tries++) {
    assert(tries < 1_800, "the events are not delivered after three minutes");
    await pause();
  }
}

async function signIn() {
  const [email, password] = ["desk@staff.example", "front desk at night"], outbox = join(WORK, "data/outbox");
  await api("POST", "/v1/users", { email, password, name: "Clerk" }, {});
  const mails = () => readdirSync(outbox).filter((name) => name.endsWith(".eml")).map((name) => readFileSync(join(outbox, name), "latin1").replace(/=\r?\n/g, ""));
  let token;
  while (!(token = mails().join().match(/verify-email\?token=3D([\w.-]+)/)?.[1])) await pause();
  await api("POST", "/v1/users/verify-email", { token }, {});
  await api("PUT", "/v1/users/roles", { email, administrator: false, hotels: [hotel.id], role: "manager" });
  const page = await (await request("/sign-in")).text();
  const [csrf, once] = ["csrf", "once"].map((name) => page.match(`name="${name}" value="([^"]*)"`)[1]);
  const answer = await request("/sign-in", { method: "POST", body: new URLSearchParams({ csrf, once, email, password }) });
  assert.equal(answer.status, 303, await answer.text());
}

async function searches() {
  const find = (text) => `${desk}/find?${new URLSearchParams({ q: text })}`;
  const { name, email, phone, room } = bookings.find((one) => one.room && one.first + one.nights > today);
  const number = (await (await request(find(email))).text()).match(/id="found-bookings".*?<small>(\S+) · /s)[1];
  const many = 'id="found-guests"';
  for (const [kind, text, expected] of [
    ["one letter", "m", many],
    ["a common family name", "silva", "Silva"],
    ["a name in another spelling", "mueller", "Müller"],
    ["two common names", "maria silva", "Maria Silva"],
    ["three letters that no guest has together", "m s a", "Results for"],
    ["a whole name", name, `<bdi>${name}</bdi>`],
    ["a phone number", phone, email],
    ["its national form", phone.replace("+43 ", "0"), email],
    ["an email address", email, phone],
    ["a common domain", "@mail.example", many],
    ["a booking number", number, `${desk}/bookings/rsv_`],
    ["a room", room, email],
    ["an unknown name", "zzyzx", "Nothing was found"],
    ["nothing, which lists all guests", "", many],
  ]) {
    figure(`guest search for ${kind}, until its first byte`, await pageMs(find(text), expected), "ms", 20);
  }
}

async function todayPage() {
  const stays = bookings.filter((one) => one.status !== "cancelled" && one.first <= today && today <= one.first + one.nights);
  figure(`Today with ${stays.length} stays, until its first byte`, await pageMs(desk, stays.at(-1).name), "ms", 50);
}

// From the press of a button until the first byte of the page with its result.
async function actions() {
  const list = await (await request(`${desk}/housekeeping`)).text();
  const [csrf, room] = ["csrf", "room"].map((name) => list.match(`name="${name}" value="([^"]*)"`)[1]);
  const press = async (path, fields) => {
    const answer = await request(path, { method: "POST", body: new URLSearchParams({ csrf, once: crypto.randomUUID(), ...fields }) });
    assert.equal(answer.status, 303, `${path}: ${await answer.text()}`);
    return request(answer.headers.get("location"));
  };
  const first = async (name) => `${desk}/bookings/${(await api("GET", `${property}/${name}?date=${date(today)}`)).items[0].reservation_id}`;
  const [arriving, leaving] = [await first("arrivals"), await first("departures")];
  for (const [name, path, fields, expected, undone] of [
    ["a check-in on Today", `${arriving}/check-in`, { action: "anyway" }, "is checked in.", "check-in"],
    ["a charge", `${leaving}/folio/post/charge`, { description: "Lemonade", amount: "4.50" }, "Lemonade"],
    ["a payment in cash", `${leaving}/payments`, { method: "cash", amount: "1" }, "recorded as paid"],
    ["a cleaned room", `${desk}/housekeeping`, { room, condition: "clean" }, 'role="status"'],
  ]) {
    const ms = await medianMs(11, () => press(path, fields), async (answer) => {
      const text = await answer.text();
      assert(text.includes(expected) && !text.includes("notice failed"), `${path}: ${text.match(/class="notice.*/)}`);
      if (undone) await (await press(`${arriving}/undo`, { action: undone })).text();
    });
    figure(`${name}, until the first byte of its result`, ms, "ms", 100);
  }
  figure("the breakfast list, until its first byte", await pageMs(`${desk}/breakfast`, "door-number"), "ms", 100);
}

async function reports() {
  const add = (months, day, nights, cents) => {
    const sum = (months[day.slice(0, 7)] ??= { nights: 0, cents: 0 });
    Object.assign(sum, { nights: sum.nights + nights, cents: sum.cents + cents });
  };
  const counted = {}, reported = {};
  for (const { first, nights, cents, status } of bookings) {
    for (let night = 0; night < nights && !["cancelled", "no_show"].includes(status); night++) add(counted, date(first + night), 1, cents);
  }
  const years = [...new Set(Object.keys(counted).map((month) => month.slice(0, 4)))].sort();
  for (const year of years) {
    const { items } = await api("GET", `${property}/reports/performance?from=${year}-01-01&to=${year}-12-31`);
    for (const day of items.filter((day) => day.rooms_sold || day.room_revenue.amount)) add(reported, day.date, day.rooms_sold, day.room_revenue.amount);
  }
  assert.deepEqual(reported, counted);
  figure("months whose room nights and revenue equal a recount", Object.keys(counted).length, "");

  const year = years.at(-2) ?? years[0], report = () => api("GET", `${property}/reports/summary?from=${year}-01-01&to=${year}-12-31`);
  figure("a year's report against the year before", await medianMs(11, report), "ms", 150);
  const day = () => api("GET", `${property}/reports/summary?from=${year}-12-01&to=${year}-12-01`);
  figure("a day's report", await medianMs(21, day), "ms", 20);
  figure("a hold during a year's reports, p99", await holdMsDuring(report), "ms");
}

// Repeats `action` while holds arrive for five seconds, and returns their p99.
async function holdMsDuring(action) {
  let holds;
  promisify(execFile)(PROGRAM, ["load", "--json", "--mix", "hold", "--admin", admin, "--url", server, "--per-second", "200", "--seconds", "5"])
    .then(({ stdout }) => { holds = JSON.parse(stdout); });
  while (!holds) await action();
  return holds.latency_ms.p99;
}

// The month begins today, so it has the opening entries of the import. Imported stays get no automatic invoices, so the desk writes them.
async function books() {
  const [from, to] = [date(today), date(today + 30)], period = `from=${from}&to=${to}`;
  await api("PATCH", property, { vat_id: "PT501964843", address: "Rua Augusta 1", postcode: "1100-048" });
  const buyer = { name: "Acme", address: "Avenida da Liberdade 10", postcode: "1250-144", city: "Lisbon", country: "PT" };
  let invoices = 0;
  for (let day = today; day <= today + 30; day++) {
    const { items } = await api("GET", `${property}/departures?date=${date(day)}`);
    await Promise.all(items.map((stay) => api("POST", `/v1/reservations/${stay.reservation_id}/invoices`, { buyer })));
    invoices += items.length;
  }
  await api("POST", "/v1/test-clocks", { hotel_id: hotel.id });
  figure("the close of 31 days", await medianMs(1, async () => {
    await api("POST", `/v1/test-clocks/${hotel.id}/advance`, { now: `${date(today + 31)}T12:00:00Z` });
    for (let tries = 0; (await api("GET", `${property}/books`)).open_day <= to; tries++) {
      assert(tries < 1_800, "the month is not closed after three minutes");
      await pause();
    }
  }), "ms");
  await untilDelivered();
  figure("a closed day's report", await medianMs(21, () => api("GET", `${property}/reports/summary?from=${to}&to=${to}`)), "ms", 20);
  const download = async () => {
    const answer = await fetch(`${server}${property}/books.zip?${period}&without_pdfs=true`, { headers: { Authorization: `Bearer ${access_token}` } });
    const archive = Buffer.from(await answer.arrayBuffer());
    assert(answer.ok && archive.includes(".beancount") && archive.includes(".xml"), `books.zip: ${answer.status}`);
  };
  figure(`a month's books.zip with ${invoices} invoices, without PDFs`, await medianMs(3, download), "ms", 5000);
  figure("a hold during such downloads, p99", await holdMsDuring(download), "ms");
}

async function tapeChart() {
  const chart = `${desk}/chart?from=${date(today + 1)}&days=31`;
  figure(`the tape chart of ${DOORS.length} rooms × 31 nights, until its first byte`, await pageMs(chart, "data-room="), "ms", 50);

  const { chromium } = createRequire(join(TOOLS, "package.json"))("playwright-core");
  const browser = await chromium.launch({ executablePath: CHROMIUM, args: ["--no-sandbox", "--disable-gpu"] });
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.context().addCookies([...cookies].map(([name, value]) => ({ name, value, url: server })));
  await page.goto(server + chart);
  const { x, y } = await page.locator("a.stay").nth(2).boundingBox();
  await page.evaluate(() => new Promise((resolve) => requestIdleCallback(resolve)));
  await page.evaluate(() => {
    window.longTasks = 0;
    new PerformanceObserver((list) => { window.longTasks += list.getEntries().length; }).observe({ type: "longtask" });
  });
  await page.mouse.move(x + 10, y + 10);
  await page.mouse.down();
  await page.mouse.move(x + 400, y + 400, { steps: 60 });
  figure("tasks over 50 ms while a stay is dragged", await page.evaluate(() => window.longTasks), "");
  await browser.close();
}
