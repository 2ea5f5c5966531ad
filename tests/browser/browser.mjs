// Chromium, and what is checked on every page. The settings are environment variables (see mod.rs).
import { execFileSync } from "node:child_process";
import { createRequire } from "node:module";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import assert from "node:assert/strict";
import { layoutFaults } from "./layout.mjs";

const { ALL_VIEWS, CHROMIUM, LATENCY_MS, PROFILE, REWRITE_PICTURES, SCREENSHOTS, SERVER_URL, TOOLS } = process.env;
const { chromium } = createRequire(join(TOOLS, "package.json"))("playwright-core");
mkdirSync(SCREENSHOTS, { recursive: true });
// The same engine without the browser's own windows, which take over a third of the processor time even when they are not shown.
const executablePath = [`${CHROMIUM}-headless-shell`, CHROMIUM].find(existsSync);

// The errors of all pages. A journey fails if there are any.
export const complaints = [];
export const pages = [];

// Removes the complaints that a journey has caused on purpose.
export function expectComplaints(pattern) {
  complaints.splice(0, complaints.length, ...complaints.filter((text) => !pattern.test(text)));
}

export async function browser(options = {}, profile = PROFILE) {
  const context = await chromium.launchPersistentContext(profile, {
    executablePath,
    headless: true,
    acceptDownloads: true,
    viewport: { width: 1440, height: 900 },
    args: ["--headless", "--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
      "--disable-component-update", "--disable-sync",
      // With the shell's own default, texts would be wider than in the browser.
      "--font-render-hinting=none",
      // No page lives long enough to repay the optimising compilers.
      "--js-flags=--no-maglev --no-turbofan"],
    ...options,
  });
  context.setDefaultTimeout(60_000);
  // Each request is sent late, which shows where a journey goes on without waiting for a page.
  if (LATENCY_MS) await context.route("**", (route) => setTimeout(() => route.continue().catch(() => {}), Number(LATENCY_MS)));
  const page = context.pages()[0] ?? (await context.newPage());
  pages.push(page);
  // Every blocked script, missing image or exception is an error of the page.
  page.on("pageerror", (error) => complaints.push(`${page.url()}: ${error}`));
  // htmx also logs a request that a newer one replaces. One that fails has a further message.
  const isError = (message) => message.type() === "error" && !/^htmx:(sendAbort|afterRequest)/.test(message.text());
  page.on("console", (message) => isError(message) && complaints.push(`${page.url()}: ${message.text()}`));
  page.on("response", (answer) => {
    const own = answer.url().startsWith(SERVER_URL) && answer.status() >= 400;
    if (own) complaints.push(`${answer.status()} ${answer.url()}`);
  });
  return { context, page };
}

// Waits until a page whose path matches is loaded. `waitForURL` would also match the query, as in `/sign-in?next=/account`.
export async function arrive(page, path) {
  await page.waitForURL((url) => path.test(url.pathname));
}

// Clicks, and waits for the result: another page, or a change in place.
export async function act(page, control) {
  await control.click();
  await page.waitForFunction(() => document.readyState === "complete" && !document.querySelector("[aria-busy=true]"));
}

// Waits for a notice with this text, and for the rest of its page.
export async function notice(page, text) {
  await page.locator(".notice", { hasText: text }).first().waitFor();
  await page.waitForLoadState();
}

// Changes the colours at once: they would never end to change in parts of the page that are not drawn yet.
async function colours(page, colorScheme) {
  await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
}

const axe = readFileSync(join(TOOLS, "node_modules/axe-core/axe.min.js"), "utf8");

// Fails if the page violates a rule of accessibility. `options` are those of axe.
export async function accessible(page, name, options = {}) {
  await page.waitForLoadState();
  if (await page.evaluate(() => !window.axe)) await page.evaluate(`${axe}; undefined`);
  // The only frames are the bank's: axe would wait a minute for an answer from them.
  const all = JSON.stringify({ iframes: false, resultTypes: ["violations"], ...options });
  const violations = await page.evaluate(`axe.run(${all}).then((results) => results.violations)`);
  const found = violations.map(({ id, nodes }) => `${id}: ${nodes.slice(0, 3).map((node) => node.html).join(" ")}`);
  assert.deepEqual(found, [], `${name}: ${page.url()}`);
}

// The `options` or `selectedOptions` that are wider than their list. Runs in the page.
export function cutOptions(which) {
  const pen = document.createElement("canvas").getContext("2d");
  return [...document.querySelectorAll("select")].filter((select) => select.checkVisibility()).flatMap((select) => {
    const { fontWeight, fontSize, fontFamily, paddingLeft, paddingRight } = getComputedStyle(select);
    pen.font = `${fontWeight} ${fontSize} ${fontFamily}`;
    const room = select.clientWidth - parseFloat(paddingLeft) - parseFloat(paddingRight);
    return [...select[which]].map((option) => option.text).filter((text) => pen.measureText(text).width > room + 1);
  });
}

// Every page is opened at both widths and in both colour schemes; `ALL_VIEWS=1` opens all four combinations.
const VIEWS = ALL_VIEWS ? [[390, "light"], [390, "dark"], [1440, "light"], [1440, "dark"]] : [[390, "light"], [1440, "dark"]];

// The pages that `REWRITE_PICTURES=1` saves for the README and the manual, with their names in docs/images. It needs `pngquant`.
const PICTURES = {
  home: "home", change: "change", "operate-killed": "operate",
  "wedding-today": "desk-today", "wedding-bill": "desk-booking", "day-rates": "desk-rates", "desk-chart": "desk-chart",
  "setup-rooms": "setup-rooms", "setup-payments": "setup-payments", "setup-done": "setup-check", "desk-import": "desk-import",
  "day-staff": "desk-staff", "desk-new": "desk-new", "desk-bill": "desk-panel", "desk-move": "desk-swap",
  "mistakes-excess": "desk-payment", "mistakes-void": "desk-void", "desk-invoice": "desk-invoice", "wedding-account": "desk-company",
  "wedding-block": "desk-block", "wedding-guest": "desk-guest", "desk-housekeeping": "desk-housekeeping", "desk-tasks": "desk-tasks",
  "desk-reports": "desk-reports", "desk-channel-mapping": "desk-beds24",
};

// Checks that the page is not wider than the window, and that it is accessible in one of the views, because axe is slow. With
// `ALL_VIEWS=1`, it checks every view and takes screenshots.
export async function shoot(page, name) {
  await page.waitForLoadState();
  for (const [index, [width, colorScheme]] of VIEWS.entries()) {
    const view = `${name}-${width}-${colorScheme}`;
    await page.setViewportSize({ width, height: width === 390 ? 844 : 900 });
    await colours(page, colorScheme);
    if (ALL_VIEWS) await page.screenshot({ path: join(SCREENSHOTS, `${view}.png`), fullPage: true });
    if (ALL_VIEWS || index === name.length % VIEWS.length) await accessible(page, view);
    const wide = await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth);
    assert(wide <= 0, `${name} is ${wide} pixels wider than ${width}`);
    for (const text of await page.evaluate(cutOptions, "selectedOptions")) complaints.push(`${view}: “${text}” is cut off`);
    if (await page.locator("html:lang(de)").count()) for (const fault of await page.evaluate(layoutFaults)) complaints.push(`${view}: ${fault}`);
  }
  await colours(page, "light");
  if (REWRITE_PICTURES && PICTURES[name]) {
    const path = fileURLToPath(new URL(`../../docs/images/${PICTURES[name]}.png`, import.meta.url));
    const input = await page.screenshot({ fullPage: true, clip: { x: 0, y: 0, width: 1440, height: 900 } });
    // With a palette, the file has a third of the size.
    writeFileSync(path, execFileSync("pngquant", ["--strip", "-"], { input }));
  }
  const heading = await page.locator("h1").count();
  assert.equal(heading, 1, `${name} has ${heading} first headings`);
  console.log(`  seen: ${name}`);
}
