// The journey of a developer.
import assert from "node:assert/strict";
import { accessible, arrive, browser, shoot } from "./browser.mjs";

const { SERVER_URL } = process.env;

// The reference of the API: no violation of axe's rules, search with the keyboard, contents on a small screen.
export async function reference() {
  const { context, page } = await browser();
  const check = (rules) => accessible(page, "reference", rules);
  const open = async (path, rules) => {
    await page.goto(`${SERVER_URL}${path}`);
    await check(rules);
  };
  await open("/docs");
  const paths = await page.locator("#contents a[href^='/docs']").evaluateAll((all) => all.map((link) => link.pathname));
  assert(paths.length > 20, `${paths.length} pages`);
  // All pages have the same parts: an eighth of them shows them all.
  for (const path of paths.filter((_, index) => index % 8 === 0)) await open(path);
  await page.emulateMedia({ colorScheme: "dark" });
  // Only the colours differ.
  for (const path of ["/docs", "/docs/guides/testing", "/docs/api/payments", "/docs/search?q=refund"]) {
    await open(path, { runOnly: ["color-contrast"] });
  }
  await page.emulateMedia({ colorScheme: "light" });
  for (const [path, name] of [["/docs", "home"], ["/docs/guides/introduction", "guide"], ["/docs/api/reservations", "operations"],
    ["/docs/problems/sold-out", "problem"], ["/docs/problems", "problems"]]) {
    await page.goto(`${SERVER_URL}${path}`);
    await shoot(page, `reference-${name}`);
  }

  await page.goto(`${SERVER_URL}/docs`);
  await page.keyboard.press("/");
  await page.keyboard.type("create a reserv");
  await page.locator("#found a").first().waitFor();
  await check();
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await page.waitForURL(/\/docs\/api\/reservations#createReservation$/);
  assert(await page.locator("#createReservation h2").isVisible());

  await page.setViewportSize({ width: 390, height: 844 });
  await page.locator("a", { hasText: /^Contents$/ }).click();
  await check();
  await page.locator("#contents a", { hasText: "Payments" }).click();
  await arrive(page, /\/docs\/api\/payments$/);
  await context.close();
}
