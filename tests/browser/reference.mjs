// The journey of a developer.
import assert from "node:assert/strict";
import { accessible, arrive, browser, shoot } from "./browser.mjs";

const { SERVER_URL } = process.env;

// The documentation of the API: no violation of axe's rules, contents on a small screen, and the viewer.
export async function reference() {
  const { context, page } = await browser();
  const check = (rules) => accessible(page, "reference", rules);
  const open = async (path, rules) => {
    await page.goto(`${SERVER_URL}${path}`);
    await check(rules);
  };
  await open("/docs");
  const paths = await page.locator("#contents a[href^='/docs']:not([href='/docs/api'])").evaluateAll((all) => all.map((link) => link.pathname));
  assert(paths.length > 15, `${paths.length} pages`);
  // All pages have the same parts: an eighth of them shows them all.
  for (const path of paths.filter((_, index) => index % 8 === 0)) await open(path);
  await page.emulateMedia({ colorScheme: "dark" });
  // Only the colours differ.
  for (const path of ["/docs", "/docs/guides/testing", "/docs/problems/sold-out"]) {
    await open(path, { runOnly: ["color-contrast"] });
  }
  await page.emulateMedia({ colorScheme: "light" });
  for (const [path, name] of [["/docs", "home"], ["/docs/guides/introduction", "guide"],
    ["/docs/problems/sold-out", "problem"], ["/docs/problems", "problems"]]) {
    await page.goto(`${SERVER_URL}${path}`);
    await shoot(page, `reference-${name}`);
  }

  await page.setViewportSize({ width: 390, height: 844 });
  await page.locator("a", { hasText: /^Contents$/ }).click();
  await check();
  await page.locator("#contents a[href='/docs/guides/errors']").click();
  await arrive(page, /\/docs\/guides\/errors$/);

  await viewer(page);
  await context.close();
}

// Scalar: a link to an operation, search with the keyboard, a small screen, and no request to another host. Whatever the content
// security policy blocks is an error of the page.
async function viewer(page) {
  // One view of it takes five seconds of a slow core, which other tests share.
  page.setDefaultTimeout(240_000);
  const foreign = [];
  page.on("request", (request) => request.url().startsWith(`${SERVER_URL}/`) || foreign.push(request.url()));
  const shown = (title) => page.waitForFunction((title) => [...document.querySelectorAll("h3")].some((heading) => {
    const { top, height } = heading.getBoundingClientRect();
    return heading.textContent.startsWith(title) && height > 0 && top >= 0 && top < window.innerHeight / 2;
  }), title, { polling: 250 });

  await page.setViewportSize({ width: 1440, height: 900 });
  for (const [colorScheme, rules] of [["dark", { runOnly: ["color-contrast"] }], ["light", {}]]) {
    await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
    await page.goto(`${SERVER_URL}/docs/problems/wrong-status`);
    // The name of this tag has two words.
    const link = page.locator("main a[href^='/docs/api#tag/front-desk/']").first();
    const title = await link.textContent();
    await link.click();
    await shown(title);
    await accessible(page, `viewer-${colorScheme}`, rules);
    // A section above it that is drawn late must not push it away.
    const transitions = await page.evaluate(() => {
      const main = document.querySelector("main");
      document.documentElement.style.overflowAnchor = "none";
      main.style.paddingTop = "2000px";
      return main.getAnimations().length;
    });
    assert.equal(transitions, 0, "with reduced motion, styles change at once");
    await shown(title);
  }

  await page.keyboard.press("Control+k");
  await page.getByRole("dialog").getByRole("combobox").fill("Create a reservation");
  await page.getByRole("option").first().filter({ hasText: "Create a reservation" }).waitFor();
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await page.waitForURL(/\/docs\/api#tag\/reservations\/createReservation$/);
  await shown("Create a reservation");

  await page.setViewportSize({ width: 390, height: 844 });
  await page.getByRole("button", { name: "Open Menu" }).waitFor();
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
  assert.deepEqual(foreign, []);
}
