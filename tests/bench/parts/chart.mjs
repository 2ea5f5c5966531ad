// An open tape chart of the large hotel, while colleagues make bookings.
import assert from "node:assert/strict";
import { windowOf, withBrowser } from "../support/browser.mjs";
import { figure, inTurns, step } from "../support/figures.mjs";
import { book, dayOf, inDays, offerFor } from "../support/hotels.mjs";
import { ok } from "../support/http.mjs";
import { largeHotels } from "../support/large.mjs";
import { size } from "../support/options.mjs";
import { profiled } from "../support/profile.mjs";
import { timeMs } from "../support/timing.mjs";

const DATES = `from=${inDays(1)}&days=31`, ROUNDS = size(11, 2);
// Days from today.
const ELSEWHERE = 400, WITHIN = 5;

const revisionOf = ({ body }) => String(body).match(/data-revision="([^"]+)"/)[1];
const load = async ({ manager, large }) => ok(await manager.get(`${large.desk}/chart?${DATES}`));

// The responses that the chart's script gets when it next asks for changes.
async function follow(subject, revision) {
  const { manager, large: { desk } } = subject, changes = await manager.get(`${desk}/chart/changes?${DATES}&revision=${revision}`);
  return ok(changes).status === 205 ? [changes, await load(subject)] : [changes];
}

async function measure(name, action) {
  let responses;
  const ms = await timeMs(async () => { responses = await action(); }), text = responses.map(({ body }) => body).join("");
  return { [`${name}Ms`]: ms, [`${name}KB`]: Buffer.byteLength(text) / 1000, [`${name}Rows`]: text.split("<tr").length - 1 };
}

async function round(subject, number) {
  const { server, large } = subject, sample = await measure("page", async () => [await load(subject)]);
  for (const [name, days] of [["elsewhere", ELSEWHERE], ["within", WITHIN]]) {
    const revision = revisionOf(await load(subject));
    const { check_in, total } = await book(server, large.id, await offerFor(server, large.id, days + number));
    // The part `desk` recounts the reports from these.
    large.bookings.push({ first: dayOf(check_in), nights: 1, cents: total.amount, status: "confirmed" });
    await server.untilDelivered();
    Object.assign(sample, await measure(name, () => follow(subject, revision)));
  }
  assert(sample.withinRows, "the chart does not show a new booking");
  return sample;
}

const drag = ({ server, large, manager }) => withBrowser(async (browser) => {
  const page = await windowOf(browser, manager);
  await page.goto(`${server.url}${large.desk}/chart?${DATES}`, { waitUntil: "networkidle" });
  const { x, y } = await page.locator("a.stay").nth(2).boundingBox();
  await page.evaluate(async () => {
    await new Promise((resolve) => requestIdleCallback(resolve));
    window.longTasks = 0;
    new PerformanceObserver((list) => { window.longTasks += list.getEntries().length; }).observe({ type: "longtask" });
  });
  await page.mouse.move(x + 10, y + 10);
  await page.mouse.down();
  await page.mouse.move(x + 400, y + 400, { steps: 60 });
  figure("Browser tasks over 50 ms while a stay is dragged", "", await page.evaluate(() => window.longTasks), { max: 0 });
});

export default async function chart(builds) {
  const signedIn = async (subject) => ({ ...subject, manager: await subject.server.manager(subject.large.id) });
  const subjects = await Promise.all((await largeHotels(builds)).map(signedIn));
  const result = await profiled("chart", subjects[0].server, () => inTurns("chart", ROUNDS, subjects, round));
  figure("The first load", "ms", result.pageMs);
  figure("After a booking elsewhere: rows", "", result.elsewhereRows, { max: 0 });
  figure("Time", "ms", result.elsewhereMs);
  figure("Size", "kB", result.elsewhereKB);
  figure("After a booking within its dates: time", "ms", result.withinMs, { max: 20 });
  figure("Size", "kB", result.withinKB, { max: 20 });
  await step("drag", () => drag(subjects[0]));
}
