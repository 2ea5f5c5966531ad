// The main pages on a slow phone.
import { windowOf, withBrowser } from "../support/browser.mjs";
import { figure, step } from "../support/figures.mjs";
import { stay } from "../support/hotels.mjs";
import { Visitor } from "../support/http.mjs";
import { load } from "../support/phone.mjs";
import { serve } from "../support/server.mjs";

const at = (url) => (page) => page.goto(url);
const tap = (selector) => (page) => page.locator(selector).first().tap();
const type = (selector, text) => (page) => page.locator(selector).first().pressSequentially(text);

async function pay(page, number) {
  await page.locator("#card-number").fill(number);
  await page.locator("#card-expiry").fill("12/34");
  await page.locator("#card-cvc").fill("123");
  await page.locator(".pay-line .button").click();
}

// A guest books in a desktop window, and the phone loads each page with that window's cookies. Returns the hotel's id.
async function guestPages(browser, { url }, measure) {
  const guest = await windowOf(browser, new Visitor(url)), state = () => guest.context().storageState();
  await measure("home", { open: at(url), use: type("#where", "Mun") });
  await guest.goto(`${url}/search?city=Munich&${stay(40, 2)}&guests=2&rooms=1`);
  await measure("results", { open: at(guest.url()), use: tap(".filters summary") });
  await guest.locator(".hotel-card h2 a").first().click();
  await guest.waitForURL(/\/hotels\//);
  const hotel = guest.url(), book = "button[name=offer]";
  await measure("hotel", { open: at(hotel), use: tap("#check_in") });
  await measure("checkout", {
    prepare: at(hotel),
    open: (page) => Promise.all([page.waitForURL(/\/checkout/, { waitUntil: "commit" }), page.locator(book).first().click({ noWaitAfter: true })]),
    use: type("#f-name", "Ada"),
  });
  await guest.locator(book).first().click();
  await guest.locator("#f-name").fill("Ada Guest");
  await guest.locator("#f-email").fill("ada@guest.example");
  await pay(guest, "4000 0000 0000 0002");
  await guest.waitForURL(/\/pay\b/);
  await measure("payment", { state: await state(), open: at(guest.url()), use: type("#card-number", "4242") });
  await pay(guest, "4242 4242 4242 4242");
  await guest.waitForURL(/\/bookings\/rsv_[^/]*$/);
  await measure("booking", { state: await state(), open: at(guest.url()), use: tap(".folds summary") });
  await measure("change", { state: await state(), open: at(`${guest.url()}/change`), use: tap("#check_out, #guests") });
  return hotel.match(/htl_\w+/)[0];
}

async function staffPages(browser, server, hotelId, measure) {
  const state = await (await windowOf(browser, await server.manager(hotelId))).context().storageState();
  await measure("desk", { state, open: at(`${server.url}/desk/${hotelId}`), use: type("input[type=search], input[name=q]", "Ada") });
  const open = async (page) => {
    await page.goto(`${server.url}/operate`);
    await page.getByLabel("Client id").fill(server.credentials().client_id);
    await page.getByLabel("Client secret").fill(server.credentials().client_secret);
    await page.getByRole("button", { name: "Sign in with the client" }).click();
    await page.locator(".map .replica").first().waitFor();
  };
  await measure("console", { open, use: tap("main summary") });
}

export default async function pages([build]) {
  const server = await serve(build, { demo: true }), guests = [], staff = [];
  await server.untilIdle();
  await withBrowser(async (browser) => {
    const into = (loads) => (name, plan) => step(name, async () => loads.push({ name, ...await load(browser, plan) }));
    await staffPages(browser, server, await guestPages(browser, server, into(guests)), into(staff));
  });
  const all = [...guests, ...staff];
  console.table(all);
  for (const [title, key, unit, max, loads = all] of [
    ["Largest Contentful Paint", "lcp", "ms", 1800], ["Cumulative Layout Shift", "cls", "", 0.02],
    ["Total Blocking Time", "tbt", "ms", 150], ["Interaction to Next Paint", "inp", "ms", 200],
    ["First load for guests", "kB", "kB", 110, guests], ["First load for staff", "kB", "kB", 200, staff],
  ]) {
    const missed = loads.filter((one) => one[key] > max).map(({ name }) => name).join(", ");
    figure(missed ? `${title} (${missed})` : title, unit, Math.max(...loads.map((one) => one[key])), { max });
  }
}
