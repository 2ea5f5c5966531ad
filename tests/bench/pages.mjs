// Loads the main pages as a slow phone does: `tests/bench/pages` says how to run it.
import { createRequire } from "node:module";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

const { ADMIN, CHROMIUM, TOOLS } = process.env;
const { chromium } = createRequire(join(TOOLS, "package.json"))("playwright-core");
const [, , server, ...words] = process.argv;
const option = (name, otherwise) => words.includes(name) ? words[words.indexOf(name) + 1] : otherwise;
const only = option("--only", "").split(",").filter(Boolean), repeat = Number(option("--repeat", 1));

// 400 kbit/s in bytes a second.
const NETWORK = { offline: false, latency: 400, downloadThroughput: 50_000, uploadThroughput: 50_000 };
// By how much the processor of the phone is slower than that of this machine, and by how much the browser is slowed down.
const PHONE_SLOWER = 4;
const SLOWER = Number(option("--slower", PHONE_SLOWER));
const PHONE = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true, deviceScaleFactor: 2, locale: "en-GB" };
// The goals: milliseconds, and kilobytes of guests' pages and of those for operators and staff.
const GOALS = { lcp: 1800, cls: 0.02, tbt: 150, inp: 200, kB: 110, staffKB: 200 };

const browser = await chromium.launch({ executablePath: CHROMIUM, headless: true, args: ["--no-sandbox", "--disable-gpu", "--disable-quic"] });
// By the clock of the server, which is another one in tests.
const now = Date.parse((await fetch(server)).headers.get("date"));
const inDays = (days) => new Date(now + days * 86_400_000).toISOString().slice(0, 10);

// Runs in the page, before its own scripts.
function observe() {
  const seen = (window.seen = { lcp: 0, element: "", fcp: 0, shifts: [], events: [] });
  const watch = (type, take, more = {}) => new PerformanceObserver((list) => list.getEntries().forEach(take)).observe({ type, buffered: true, ...more });
  const name = (node) => node?.nodeType === 1 ? `${node.localName}${node.className?.baseVal ?? node.className ? `.${String(node.className).split(" ")[0]}` : ""}` : "#text";
  watch("largest-contentful-paint", (entry) => Object.assign(seen, { lcp: entry.startTime, loaded: entry.loadTime, element: name(entry.element) }));
  watch("paint", (entry) => { if (entry.name === "first-contentful-paint") seen.fcp = entry.startTime; });
  watch("layout-shift", (entry) => entry.hadRecentInput || seen.shifts.push({ at: entry.startTime, value: entry.value, nodes: entry.sources.map(({ node }) => name(node)) }));
  watch("event", (entry) => entry.interactionId && seen.events.push(entry.duration), { durationThreshold: 16 });
}

// The largest sum of shifts that are less than a second apart, in five seconds at most.
function layoutShift(shifts) {
  let most = 0, sum = 0, first = 0, last = -Infinity;
  for (const { at, value } of shifts) {
    if (at - last > 1000 || at - first > 5000) [sum, first] = [0, at];
    [sum, last] = [sum + value, at];
    most = Math.max(most, sum);
  }
  return most;
}

// From a trace of the page's main thread, in milliseconds: the time for which long tasks block the page after its first paint, in processor
// time; and how long the largest paint waited, once its style sheet and its picture were there, because other programs of this machine used the
// processors.
function ofTrace(trace, { fcp, lcp, styled, loaded = 0 }) {
  const { traceEvents: events } = JSON.parse(trace);
  const painted = events.findLast(({ name }) => name === "firstContentfulPaint");
  if (!painted) return { blocked: 0, waited: 0 };
  const tasks = events.filter(({ name, ph, pid, tid }) => ph === "X" && name === "RunTask" && pid === painted.pid && tid === painted.tid)
    .map(({ ts, dur, tdur = dur }) => ({ at: fcp + (ts - painted.ts) / 1000, all: dur / 1000, used: tdur / 1000 }));
  const sum = (list, value) => list.reduce((total, task) => total + Math.max(0, value(task)), 0);
  return {
    blocked: sum(tasks.filter(({ at }) => at > fcp), ({ used }) => used * PHONE_SLOWER / SLOWER - 50),
    waited: sum(tasks.filter(({ at }) => at > Math.max(styled, loaded) && at < lcp), ({ all, used }) => all - used),
  };
}

const KINDS = { Document: "html", Stylesheet: "css", Script: "js", Font: "fonts", Image: "images" };

// One load with an empty cache. `prepare` opens the page before, if a form leads to this one; `open` loads it; `use` is what a guest does.
async function load({ state, prepare, open, use }) {
  const context = await browser.newContext({ ...PHONE, storageState: state });
  context.setDefaultTimeout(60_000);
  const page = await context.newPage();
  await page.addInitScript(observe);
  if (prepare) await prepare(page);
  const devtools = await context.newCDPSession(page);
  const requests = new Map(), bytes = {};
  await devtools.send("Network.enable");
  await devtools.send("Network.clearBrowserCache");
  devtools.on("Network.requestWillBeSent", ({ requestId, type }) => requests.set(requestId, KINDS[type] ?? "other"));
  let last = Date.now();
  devtools.on("Network.loadingFinished", ({ requestId, encodedDataLength }) => {
    last = Date.now();
    const kind = requests.get(requestId);
    bytes[kind] = (bytes[kind] ?? 0) + encodedDataLength;
  });
  await devtools.send("Network.emulateNetworkConditions", NETWORK);
  await devtools.send("Emulation.setCPUThrottlingRate", { rate: SLOWER });
  await browser.startTracing(page, { categories: ["toplevel", "loading", "devtools.timeline", "disabled-by-default-devtools.timeline"] });
  await open(page);
  await page.waitForLoadState("load");
  // Pages for operators never stop loading.
  while (Date.now() - last < 1000) await page.waitForTimeout(100);
  const first = { ...bytes };
  const seen = await page.evaluate(async () => {
    await document.fonts.ready;
    await new Promise((done) => setTimeout(done, 200));
    const sheets = performance.getEntriesByType("resource").filter(({ initiatorType, name }) => initiatorType === "link" && name.endsWith(".css"));
    return { ...structuredClone(window.seen), styled: Math.max(0, ...sheets.map(({ responseEnd }) => responseEnd)) };
  });
  // A page that moves the focus to a notice has no other largest paint than its first one.
  seen.lcp ||= seen.fcp;
  const { blocked, waited } = ofTrace(await browser.stopTracing(), seen);
  await use(page);
  await page.waitForTimeout(600);
  const events = await page.evaluate(() => window.seen.events).catch(() => []);
  if (process.env.SHIFTS) for (const shift of seen.shifts) console.error(JSON.stringify(shift));
  await context.close();
  return { lcp: seen.lcp - waited, element: seen.element, fcp: seen.fcp, cls: layoutShift(seen.shifts), tbt: blocked, inp: Math.max(0, ...events), bytes: first };
}

const figures = [];
async function measure(name, plan) {
  if (only.length && !only.includes(name)) return;
  const loads = [];
  for (let round = 0; round < repeat; round++) loads.push(await load(plan));
  const least = (key) => Math.min(...loads.map((one) => one[key]));
  // Layout shifts depend on the order in which files arrive: the worst load counts.
  const cls = Math.max(...loads.map((one) => one.cls));
  const { bytes, element } = loads.at(-1);
  const kB = Object.values(bytes).reduce((sum, count) => sum + count, 0) / 1000;
  figures.push({ name, staff: plan.staff === true, lcp: least("lcp"), element, fcp: least("fcp"), cls, tbt: least("tbt"), inp: least("inp"), kB, bytes });
  console.error(`${name}: LCP ${Math.round(least("lcp"))} ms (${element}), ${kB.toFixed(0)} kB ${JSON.stringify(bytes)}`);
}

// A guest's way through the pages, in a browser of its own. Each page is then loaded in another one, with the same cookies.
const guest = await browser.newContext({ viewport: { width: 1440, height: 900 }, locale: "en-GB" });
guest.setDefaultTimeout(60_000);
const way = await guest.newPage();
const state = () => guest.storageState();
const type = (selector, text) => (page) => page.locator(selector).first().pressSequentially(text);
const tap = (selector) => (page) => page.locator(selector).first().tap();
const at = (url) => (page) => page.goto(url);
const card = async (page, number) => {
  await page.locator("#card-number").fill(number);
  await page.locator("#card-expiry").fill("12/34");
  await page.locator("#card-cvc").fill("123");
  await page.locator(".pay-line .button").click();
};

await measure("home", { open: at(`${server}/`), use: type("#where", "Mun") });
const results = `${server}/search?city=Munich&check_in=${inDays(40)}&check_out=${inDays(42)}&guests=2&rooms=1`;
await measure("results", { open: at(results), use: tap(".filters summary") });
await way.goto(results);
await way.locator(".hotel-card h2 a").first().click();
await way.waitForURL(/\/hotels\//);
const hotel = way.url(), book = "button[name=offer]";
await measure("hotel", { open: at(hotel), use: tap("#check_in") });
await measure("checkout", {
  prepare: at(hotel),
  open: (page) => Promise.all([page.waitForURL(/\/checkout/, { waitUntil: "commit" }), page.locator(book).first().click({ noWaitAfter: true })]),
  use: type("#f-name", "Ada"),
});
if (!only.length || only.some((name) => ["pay", "booking", "changes"].includes(name))) {
  await way.locator(book).first().click();
  await way.locator("#f-name").fill("Ada Guest");
  await way.locator("#f-email").fill("ada@guest.example");
  await card(way, "4000 0000 0000 0002");
  await way.waitForURL(/\/pay/);
  await measure("pay", { state: await state(), open: at(way.url()), use: type("#card-number", "4242") });
  await card(way, "4242 4242 4242 4242");
  await way.waitForURL(/\/bookings\/rsv_[^/]*$/);
  await measure("booking", { state: await state(), open: at(way.url()), use: tap(".folds summary") });
  await measure("changes", { state: await state(), open: at(`${way.url()}/change`), use: tap("#check_out, #guests") });
}

// The front desk and the operator console, for a member of staff and for the administrator's client.
async function staff() {
  const { client_id: id, client_secret: secret } = JSON.parse(readFileSync(ADMIN, "utf8"));
  const api = async (method, path, body, headers = {}) => {
    const answer = await fetch(server + path, { method, body: typeof body === "string" ? body : JSON.stringify(body),
      headers: { "Content-Type": "application/json", ...headers } });
    if (!answer.ok) throw new Error(`${method} ${path}: ${answer.status} ${await answer.text()}`);
    return answer.status === 204 ? null : answer.json();
  };
  const [email, password] = [`desk-${Date.now()}@staff.example`, "front desk at night"];
  await api("POST", "/v1/users", { email, password, name: "Clara Clerk" });
  await api("POST", "/v1/users/verify-email", { token: await mailed(email) });
  const basic = { Authorization: `Basic ${btoa(`${id}:${secret}`)}`, "Content-Type": "application/x-www-form-urlencoded" };
  const { access_token: token } = await api("POST", "/oauth/token", "grant_type=client_credentials", basic);
  const property = new URL(hotel).pathname.split("/").pop();
  await api("PUT", "/v1/users/roles", { email, administrator: false, hotels: [property], role: "manager" }, { Authorization: `Bearer ${token}` });

  const context = await browser.newContext();
  const page = await context.newPage();
  await page.goto(`${server}/sign-in`);
  await page.locator("#f-email").fill(email);
  await page.locator("#f-password").fill(password);
  await page.locator("form[action='/sign-in'] button").click();
  await page.waitForURL(/\/desk\//);
  await measure("desk", { staff: true, state: await context.storageState(), open: at(page.url()), use: type("input[type=search], input[name=q]", "Ada") });
  await context.close();
  await measure("operate", {
    staff: true,
    open: async (page) => {
      await page.goto(`${server}/operate`);
      await page.getByLabel("Client id").fill(id);
      await page.getByLabel("Client secret").fill(secret);
      await page.getByRole("button", { name: "Sign in with the client" }).click();
      await page.locator(".map .replica").first().waitFor();
    },
    use: tap("main summary"),
  });
}

// The token in the mail that verifies an address. The server writes its mails beside the administrator's file.
async function mailed(to) {
  const outbox = join(dirname(ADMIN), "outbox");
  for (let tries = 0; tries < 300; tries++) {
    for (const file of readdirSync(outbox).filter((name) => name.endsWith(".eml"))) {
      const text = readFileSync(join(outbox, file), "latin1").replace(/=\r?\n/g, "").replace(/=3D/g, "=");
      const token = text.includes(to) && text.match(/\/verify-email\?token=([\w.~-]+)/);
      if (token) return token[1];
    }
    await new Promise((done) => setTimeout(done, 100));
  }
  throw new Error(`no mail to ${to} in ${outbox}`);
}

if (ADMIN && (!only.length || only.some((name) => ["desk", "operate"].includes(name)))) await staff();
await browser.close();

const number = (value, goal, digits = 0) => `${value.toFixed(digits)}${value > goal ? " (missed)" : ""}`;
console.log("| page | LCP, ms | CLS | TBT, ms | INP, ms | first load, kB | of it HTML, CSS, JS, fonts, pictures |");
console.log("|---|---|---|---|---|---|---|");
for (const { name, staff, lcp, cls, tbt, inp, kB, bytes } of figures) {
  const parts = ["html", "css", "js", "fonts", "images"].map((kind) => ((bytes[kind] ?? 0) / 1000).toFixed(0)).join(", ");
  console.log(`| ${name} | ${number(lcp, GOALS.lcp)} | ${number(cls, GOALS.cls, 3)} | ${number(tbt, GOALS.tbt)} | ${number(inp, GOALS.inp)} | ${number(kB, staff ? GOALS.staffKB : GOALS.kB)} | ${parts} |`);
}
if (option("--json")) writeFileSync(option("--json"), JSON.stringify(figures, null, 1));
