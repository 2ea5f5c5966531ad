// Checks the layout of the gallery's pages in one language: `node translated.mjs LANGUAGE EMAIL PASSWORD PATH...`. It follows
// links to every kind of page that the paths lack.
import { join } from "node:path";
import assert from "node:assert/strict";
import { browser, cutOptions } from "./browser.mjs";
import { layoutFaults } from "./layout.mjs";

const { ALL_VIEWS, SCREENSHOTS, SERVER_URL } = process.env;
const [, , language, email, password, ...paths] = process.argv;
const { context, page } = await browser({ locale: language, reducedMotion: "reduce" });

// First the check itself, on planted faults and on their harmless neighbours.
const narrow = (style, more = "") => `<p style="width: 50px; ${style}" ${more}>Zimmerkategorie</p>`;
for (const [html, expected] of [
  [narrow("overflow: hidden"), /is clipped/],
  [narrow("overflow: hidden; text-overflow: ellipsis"), /is clipped/],
  [narrow("overflow: hidden; width: auto; height: 8px"), /is clipped/],
  [narrow("background: red"), /leaves its box/],
  [narrow("margin-left: 1400px"), /leaves its box/],
  [narrow("overflow-wrap: anywhere"), /“Zimmerkategorie” is broken/],
  [`<div style="display: flex">${narrow("")}<p>Preis</p></div>`, /overlaps/],
  ['<input inputmode="decimal" size="2" value="1.234.567,00">', /is clipped/],
  [narrow("overflow: auto"), /^$/],
  [narrow("overflow: hidden; text-overflow: ellipsis", 'title="Zimmerkategorie"'), /^$/],
  ['<p style="width: 70px">Zimmer&shy;kategorie und Check-in</p>', /^$/],
]) {
  await page.setContent(`<!doctype html>${html}`);
  assert.match((await page.evaluate(layoutFaults)).join(), expected, html);
}

const kindOf = (path) => path.replace(/[?#].*/, "").replace(/[^/]*[_\d][^/]*/g, "id");
const kinds = new Set(paths.map(kindOf)), faults = new Map();
let count = 0;

// Each check begins at the width of the last one.
const widths = [390, 1440];

async function check(path, state) {
  for (const width of widths.reverse()) {
    await page.setViewportSize({ width, height: 900 });
    const cut = (await page.evaluate(cutOptions, "selectedOptions")).map((text) => `“${text}” is clipped (select)`);
    for (const fault of [...await page.evaluate(layoutFaults), ...cut]) if (!faults.has(fault)) faults.set(fault, `${kindOf(path)}${state} at ${width}`);
    for (const colorScheme of ALL_VIEWS && !state ? ["dark", "light"] : []) {
      await page.emulateMedia({ colorScheme });
      await page.screenshot({ path: join(SCREENSHOTS, `${language}${kindOf(path).replaceAll("/", "-")}-${width}-${colorScheme}.png`), fullPage: true });
    }
  }
}

// Opens the folded parts and the tabs of the page, but not the menus that would cover it. Returns whether there were any.
function unfold() {
  const isMenu = (details) => [...details.children].some((child) => /absolute|fixed/.test(getComputedStyle(child).position));
  const folded = [...document.querySelectorAll("main details:not([open])")].filter((details) => !isMenu(details));
  for (const details of folded) Object.assign(details, { name: "", open: true });
  for (const tab of document.querySelectorAll(".anchor-tabs > section")) tab.style.display = "block";
  return folded.length > 0;
}

// Opens one dialog of each kind.
const dialogs = new Set();
async function checkDialogs(path) {
  for (const id of await page.evaluate(() => [...document.querySelectorAll("main dialog.action")].map((dialog) => dialog.id))) {
    const kind = id.replace(/-[^-]*[_\d].*/, "");
    if (dialogs.has(kind)) continue;
    dialogs.add(kind);
    await page.locator(`#${id}`).evaluate((dialog) => dialog.showModal());
    await check(path, `, ${kind},`);
    await page.keyboard.press("Escape");
  }
}

async function visit(queue, isFollowed) {
  for (const path of queue) {
    const answer = await page.goto(`${SERVER_URL}${path}`).catch((error) => assert.match(error.message, /Download is starting/));
    if (!answer?.headers()["content-type"]?.startsWith("text/html")) continue;
    count++;
    if (answer.status() >= 500) faults.set(`status ${answer.status()} of ${path}`, kindOf(path));
    await check(path, "");
    if (await page.evaluate(unfold)) await check(path, ", unfolded,");
    await checkDialogs(path);
    const links = await page.evaluate(() => [
      ...[...document.links].filter((link) => link.origin === location.origin).map((link) => link.pathname + link.search),
      ...[...document.querySelectorAll("#booking form[method=get]")].map((form) => `${form.getAttribute("action")}?${new URLSearchParams(new FormData(form))}`),
    ]);
    for (const link of links.filter(isFollowed)) {
      if (kinds.has(kindOf(link)) || /^[^?]*\.|lang=|^\/(docs|operate)/.test(link)) continue;
      kinds.add(kindOf(link));
      queue.push(link);
    }
  }
}

const isForStaff = (path) => /^\/(desk|account)/.test(path), isForGuests = (path) => !isForStaff(path);
await visit(paths.filter(isForGuests), isForGuests);
await page.goto(`${SERVER_URL}${paths.find((path) => path.startsWith("/hotels/"))}`);
await page.locator("button[name=offer]").first().click();
await page.waitForURL(/\/checkout/);
await visit([page.url().slice(SERVER_URL.length)], isForGuests);

await page.goto(`${SERVER_URL}/sign-in?next=/desk`);
await page.locator("#f-email").fill(email);
await page.locator("#f-password").fill(password);
await page.keyboard.press("Enter");
await page.waitForURL((url) => url.pathname.startsWith("/desk"));
await visit(paths.filter(isForStaff), isForStaff);
assert.equal(await page.locator("html").getAttribute("lang"), language);
await context.close();

console.log(`${count} pages, ${faults.size} faults`);
for (const [fault, view] of faults) console.log(`${view}: ${fault}`);
process.exit(faults.size ? 1 : 0);
