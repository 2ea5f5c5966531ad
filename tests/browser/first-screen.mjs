// The first screen of a first visit while fonts and scripts are still on their way, and how many bytes it needs.
import assert from "node:assert/strict";
import { arrive, browser } from "./browser.mjs";
import { inDays } from "./steps.mjs";

const { SERVER_URL } = process.env;
// With gzip, a page and all files that it names at once. At 400 kbit/s, two round trips of 400 ms and these take 1.6 s.
const FIRST_BYTES_MAX = 40_000;

async function sent(url, coding) {
  const response = await fetch(url, { headers: { "Accept-Encoding": coding, "Sec-Fetch-Site": "none" } });
  assert(response.ok, url);
  await response.arrayBuffer();
  return Number(response.headers.get("content-length"));
}

// The files that a browser requests before it has laid out the page.
const namedFiles = () => [...document.querySelectorAll("link[rel=stylesheet], link[rel*=preload], script[src], img:not([loading=lazy])")]
  .filter(({ media }) => !media || matchMedia(media).matches).map((element) => element.href ?? (element.currentSrc || element.src));

// Opens a page without fonts and scripts, and returns the files that it names.
export async function paintsAlone(page, url) {
  let release;
  const released = new Promise((resolve) => { release = resolve; });
  await page.route(/\.(woff2|js)$/, (route) => released.then(() => route.continue()).catch(() => {}));
  await page.goto(url, { waitUntil: "commit" });
  await page.waitForFunction(() => document.readyState !== "loading" && performance.getEntriesByName("first-contentful-paint").length);
  await page.locator("h1").waitFor();
  const swapped = () => page.evaluate(() => [...document.querySelectorAll(".js-only, .no-js")].map((part) => getComputedStyle(part).display));
  const before = await swapped();
  release();
  await page.waitForLoadState();
  await page.unrouteAll();
  assert(await page.locator("html.js").count(), `${url}: the script has not run`);
  if (!url.endsWith("/operate")) assert.deepEqual(await swapped(), before, `${url}: the script moves parts of the page`);
  const blocking = await page.evaluate(() => [...document.fonts].filter(({ family, display }) => !family.includes(" ") && display !== "swap").length);
  assert.equal(blocking, 0, "text waits for a font");
  const files = await page.evaluate(namedFiles);
  for (const file of files.filter((file) => file.includes("/assets/"))) {
    assert(await sent(file, "gzip, deflate, br, zstd") <= await sent(file, "gzip"), `${file} is larger than with gzip`);
  }
  return files;
}

// The same for a page of guests, which also has few bytes, and waits for no style sheet.
export async function paintsSoon(page, url) {
  // The same address would be a reload, which counts as a later page.
  await page.goto("about:blank");
  const sizes = {};
  for (const file of [url, ...await paintsAlone(page, url)]) sizes[file] = await sent(file, "gzip");
  assert.equal(await page.locator("link[rel=stylesheet]").count(), 0, url);
  assert(await page.evaluate(() => document.querySelector("style").sheet?.cssRules.length), `${url}: its styles are blocked`);
  assert(Object.values(sizes).reduce((sum, bytes) => sum + bytes) <= FIRST_BYTES_MAX, JSON.stringify(sizes));
}

export async function firstScreen() {
  const { context, page } = await browser({ viewport: { width: 390, height: 844 } });
  await paintsSoon(page, `${SERVER_URL}/`);
  await paintsSoon(page, `${SERVER_URL}/search?city=Munich&check_in=${inDays(40)}&check_out=${inDays(42)}&guests=2&rooms=1`);
  // The file is fetched ahead for the next page, which only links to it.
  const [sheet] = await Promise.all([page.waitForResponse(/\.css$/), page.keyboard.press("Shift")]);
  await page.locator(".hotel-card h2 a").first().click();
  await arrive(page, /\/hotels\//);
  assert.deepEqual(await page.evaluate(() => [...document.styleSheets].map(({ href }) => href)), [sheet.url()]);
  await paintsSoon(page, page.url());
  await page.locator("button[name=offer]").first().click();
  await arrive(page, /\/checkout/);
  await paintsSoon(page, page.url());
  await paintsAlone(page, `${SERVER_URL}/operate`);
  await context.close();
}
