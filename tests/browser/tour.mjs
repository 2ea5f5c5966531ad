// The README's tour of a cluster, with default settings: `auberge serve --nodes 4`.
import assert from "node:assert/strict";
import { arrive, browser, expectComplaints } from "./browser.mjs";
import { card, checkout, confirmed, operate, search, who } from "./steps.mjs";

const { SERVER_URL } = process.env;
const CITIES = ["Lisbon", "Munich", "Vienna", "Prague", "Rome", "Paris", "Tokyo", "Oslo", "Dublin", "Bangkok"];

async function book(page, city, email) {
  await search(page, city, 40);
  await checkout(page);
  await who(page, email);
  await card(page, "4242 4242 4242 4242");
  await confirmed(page);
  return page.url();
}

export async function tour() {
  const { context, page } = await browser();
  for (const city of CITIES) {
    await page.goto(`${SERVER_URL}/search?city=${city}`);
    const hotels = page.locator(".hotel-card h2 a");
    const [name, links] = [await hotels.first().innerText(), await hotels.evaluateAll((all) => all.map((link) => link.href))];
    for (const link of links.slice(1, 5)) assert.equal((await page.request.get(link)).status(), 200, `${city}: ${link}`);
    await hotels.first().click();
    await arrive(page, /\/hotels\//);
    assert.equal(await page.locator("h1").innerText(), name, city);
  }
  const first = await book(page, "Lisbon", "before@guest.example");

  await operate(page);
  await page.locator(".overview .pill", { hasText: "healthy" }).waitFor();
  await page.locator('tr[data-group="reservations/0"] .replica').first().click();
  await page.locator(".panel button", { hasText: /^Move to n/ }).click();
  await page.locator(".panel button", { hasText: "Start" }).click();
  const move = page.locator(".entries li", { hasText: "reservations/0" }).filter({ hasText: "replica ·" });
  await move.locator(".pill", { hasText: "done" }).first().waitFor();
  await page.locator('button[aria-label="Kill n2"]').click();
  await page.locator(".panel button", { hasText: /^Kill$/ }).click();
  await page.locator('th[data-node="n2"] .pill', { hasText: "down" }).waitFor();
  await page.waitForFunction(() => document.querySelectorAll(".replica.leads:not(.away)").length === document.querySelectorAll(".map tbody tr").length);
  await page.goto("about:blank");
  // The console asks the killed node too.
  expectComplaints(/ERR_|50[34]/);

  await book(page, "Munich", "after@guest.example");
  await page.goto(first);
  await confirmed(page);
  await context.close();
}
