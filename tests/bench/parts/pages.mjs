// The main pages on a slow phone.
import { windowOf, withBrowser } from "../support/browser.mjs";
import { each, figure, prepare, step } from "../support/figures.mjs";
import { createHotel, roomType, stay } from "../support/hotels.mjs";
import { send, Visitor } from "../support/http.mjs";
import { load } from "../support/phone.mjs";
import { serve } from "../support/server.mjs";
import { until } from "../support/timing.mjs";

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

// Runs in a page. Returns a JPEG file in base64, with about as much detail as a photo.
function paint() {
  const canvas = Object.assign(document.createElement("canvas"), { width: 1600, height: 1067 }), brush = canvas.getContext("2d");
  for (let spot = 0; spot < 4000; spot++) {
    const side = 1600 / Math.sqrt(1 + spot);
    brush.fillStyle = `hsl(${spot * 37 % 360} 30% ${20 + spot * 13 % 60}% / 60%)`;
    brush.fillRect(spot * 619 % 1597, spot * 389 % 1063, side, side);
  }
  return canvas.toDataURL("image/jpeg").split(",")[1];
}

// The demo hotels have only drawings.
async function photoPage(browser, server, measure) {
  const page = await browser.newPage(), image = await page.evaluate(paint), { id } = await createHotel(server, "pictured", [roomType(0, 12)]);
  await page.close();
  const url = `${server.url}/hotels/${id}?${stay(40, 2)}&guests=2&rooms=1`;
  await server.untilDelivered();
  await server.api("POST", `/v1/hotels/${id}/photos`, { image });
  await until("the photo", async () => (await send("GET", url)).body.includes(".jpg"));
  await measure("photo", { open: at(url), use: tap("#check_in") });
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
  await measure("console", { open, use: tap("a[href='#activity']") });
}

async function loadAll(browser, { server }) {
  const guests = [], staff = [];
  const into = (loads) => (name, plan) => step(name, async () => loads.push({ name, ...await load(browser, plan) }));
  const hotelId = await step("the guests' pages", () => guestPages(browser, server, into(guests)));
  await step("a hotel with a photo", () => photoPage(browser, server, into(guests)));
  // The earlier commit is only there for the guests' figures.
  if (hotelId && server.build.name === "now") await step("the staff's pages", () => staffPages(browser, server, hotelId, into(staff)));
  console.table([...guests, ...staff]);
  return { guests, staff, all: [...guests, ...staff] };
}

export default async function pages(builds) {
  const subjects = await prepare(builds, async (build) => {
    const server = await serve(build, { demo: true });
    await server.untilIdle();
    return { server };
  });
  const loads = {};
  await withBrowser(async (browser) => {
    for (const subject of subjects) loads[subject.name] = await loadAll(browser, subject);
  });
  for (const [title, key, unit, max, whose] of [
    ["Largest Contentful Paint for guests", "lcp", "ms", 1800, "guests"],
    ["The same for staff", "lcp", "ms", undefined, "staff"], ["Cumulative Layout Shift", "cls", "", 0.02, "all"],
    ["Total Blocking Time", "tbt", "ms", 150, "all"], ["Interaction to Next Paint", "inp", "ms", 200, "all"],
    ["First load for guests", "kB", "kB", 110, "guests"], ["First load for staff", "kB", "kB", 200, "staff"],
  ]) {
    const missed = loads.now[whose].filter((one) => one[key] > max).map(({ name }) => name).join(", ");
    const worst = each(whose === "guests" ? subjects : subjects.slice(0, 1), ({ name }) => Math.max(...loads[name][whose].map((one) => one[key])));
    figure(missed ? `${title} (${missed})` : title, unit, worst, { max });
  }
}
