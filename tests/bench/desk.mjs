// Measures the front desk of a large hotel: `tests/bench/desk` says how to run it.
import assert from "node:assert/strict";
import { execFile, spawnSync } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { promisify } from "node:util";
import { gunzipSync } from "node:zlib";

const { BOOKINGS, CHROMIUM, PROGRAM, SERVER_PID, TOOLS, WORK } = process.env;
const server = process.argv[2], admin = join(WORK, "data/admin.json");
const DAY = 86_400_000, today = Math.floor(Date.now() / DAY);
const date = (day) => new Date(day * DAY).toISOString().slice(0, 10);
const ROOMS = { A: 120, B: 10, C: 5, D: 35, E: 10, F: 10, G: 5, P: 5 };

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

// Each room is booked from three months ahead back into the past. Two in five bookings are cancelled.
function generated() {
  const types = Object.entries(ROOMS).flatMap(([type, count]) => Array(count).fill(type));
  let state = 1;
  const below = (end) => (state = (state * 48_271) % 2_147_483_647) % end;
  return types.flatMap((type) => {
    let free = today + 90;
    return Array.from({ length: 400 }, () => {
      const nights = 1 + below(5), isCancelled = below(5) < 2, first = free - nights;
      if (!isCancelled) free = first - below(2);
      const status = isCancelled ? "cancelled" : first >= today ? "confirmed" : first + nights < today ? "checked_out" : "checked_in";
      return { first, nights, cents: 6_000 + below(12_000), type, source: ["Direct", "Online TA"][below(2)], adults: 2, children: 0, status };
    });
  });
}

const { client_id, client_secret } = JSON.parse(readFileSync(admin, "utf8"));
const form = new URLSearchParams({ grant_type: "client_credentials", client_id, client_secret });
const { access_token } = await (await fetch(`${server}/oauth/token`, { method: "POST", body: form })).json();
async function api(method, path, body, headers = { Authorization: `Bearer ${access_token}` }) {
  const answer = await fetch(server + path, { method, body: JSON.stringify(body), headers: { ...headers, "Content-Type": "application/json" } });
  if (!answer.ok) assert.fail(`${method} ${path}: ${await answer.text()}`);
  return answer.json().catch(() => null);
}

async function medianMs(times, action) {
  const taken = [];
  while (taken.length < times) {
    const start = performance.now();
    await action();
    taken.push(performance.now() - start);
  }
  return taken.sort((one, other) => one - other)[times >> 1];
}

console.log("| what | here | goal |\n|---|--:|---|");
const figure = (name, value, unit, goal) => console.log(`| ${name} | ${Math.round(value)} ${unit} | ${goal ? `≤ ${goal}${value > goal ? " (missed)" : ""}` : ""} |`);

const hotel = await api("POST", "/v1/properties", {
  reference: "large", name: "City Hotel", city: "Lisbon", country: "PT", latitude: 38.72, longitude: -9.14, time_zone: "Europe/Lisbon", currency: "EUR",
  room_types: Object.entries(ROOMS).map(([name, rooms]) => ({ name, rooms, sleeps: 6, rate_plans: [{ name: "Flexible", amount: 10_000, cancellation: { penalty_percent: 100 } }] })),
});
const property = `/v1/properties/${hotel.id}`;
for (const { id, name } of hotel.room_types) {
  for (let room = 1; room <= ROOMS[name]; room++) await api("POST", `${property}/rooms`, { number: name + room, room_type_id: id });
}

const bookings = BOOKINGS ? published() : generated(), file = join(WORK, "bookings.csv");
const row = (one, index) => [index + 1, date(one.first), date(one.first + one.nights), one.type, one.adults, one.children, (one.cents * one.nights / 100).toFixed(2), one.status, one.source];
writeFileSync(file, ["reference,check_in,check_out,room_type,adults,children,total,status,source", ...bookings.map(row)].join("\n"));
const importMs = await medianMs(1, () => {
  assert.equal(spawnSync(PROGRAM, ["import", "reservations", file, "--hotel", hotel.id, "--admin", admin], { stdio: ["ignore", 2, 2] }).status, 0);
});
figure(`import of ${bookings.length} bookings`, importMs / 1000, "s", 120);
figure("peak memory of the server, with the demo hotels", readFileSync(`/proc/${SERVER_PID}/status`, "utf8").match(/VmHWM:\s*(\d+)/)[1] / 1000, "MB", 500);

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

const year = years.at(-2), report = () => api("GET", `${property}/reports/summary?from=${year}-01-01&to=${year}-12-31`);
figure("a year's report against the year before", await medianMs(5, report), "ms", 1000);
let holds;
promisify(execFile)(PROGRAM, ["load", "--json", "--mix", "hold", "--admin", admin, "--url", server, "--per-second", "200", "--seconds", "5"])
  .then(({ stdout }) => { holds = JSON.parse(stdout); });
while (!holds) await report();
figure("a hold during such reports, p99", holds.latency_ms.p99, "ms");
if (!BOOKINGS) await tapeChart();

async function tapeChart() {
  const [email, password] = ["desk@staff.example", "front desk at night"], outbox = join(WORK, "data/outbox");
  await api("POST", "/v1/users", { email, password, name: "Clerk" }, {});
  const mails = () => readdirSync(outbox).filter((name) => name.endsWith(".eml")).map((name) => readFileSync(join(outbox, name), "latin1").replace(/=\r?\n/g, ""));
  let token;
  while (!(token = mails().join().match(/verify-email\?token=3D([\w.-]+)/)?.[1])) await new Promise((resolve) => setTimeout(resolve, 100));
  await api("POST", "/v1/users/verify-email", { token }, {});
  await api("PUT", "/v1/users/roles", { email, administrator: false, hotels: [hotel.id], role: "manager" });
  const { chromium } = createRequire(join(TOOLS, "package.json"))("playwright-core");
  const browser = await chromium.launch({ executablePath: CHROMIUM, args: ["--no-sandbox", "--disable-gpu"] });
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.goto(`${server}/sign-in`);
  await page.getByLabel("Email").fill(email);
  await page.getByLabel("Password").fill(password);
  await page.getByRole("button", { name: "Sign in", exact: true }).click();
  await page.waitForURL(/\/desk\//);
  await page.goto("about:blank");
  const chart = `${server}/desk/${hotel.id}/chart?from=${date(today + 1)}&days=31`;
  const Cookie = (await page.context().cookies()).map(({ name, value }) => `${name}=${value}`).join("; ");
  // The server has built the whole page when it sends the headers.
  const answers = [], load = async () => answers.push(await fetch(chart, { headers: { Cookie, "Accept-Encoding": "identity" } }));
  figure("the tape chart of 200 rooms × 31 nights, until its first byte", await medianMs(21, load), "ms", 50);
  for (const answer of answers) assert.match(await answer.text(), /data-room=/);

  await page.goto(chart);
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
