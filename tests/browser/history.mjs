// Back, reload and second tabs during a booking.
import assert from "node:assert/strict";
import { arrive, browser, shoot } from "./browser.mjs";
import { card, checkout, confirmed, inDays, search, who } from "./steps.mjs";

const { SERVER_URL } = process.env;

// Without JavaScript, which could hide a page that answers a POST.
export async function back() {
  const { context, page } = await browser({ javaScriptEnabled: false });
  const pay = async (tab, email) => {
    await who(tab, email);
    await tab.locator(".pay-line .button").click();
  };
  await search(page, "Lisbon", 50);
  await checkout(page);
  const other = await context.newPage();
  await other.goto(page.url());
  await pay(page, "nobody@nowhere");
  await page.locator(".wrong:visible").first().waitFor();
  await page.reload();
  assert.equal(await page.locator("#f-email").inputValue(), "nobody@nowhere");
  await pay(page, "back@guest.example");
  await confirmed(page);
  // First the checkout with the error, then the empty one.
  for (const step of ["goBack", "reload", "goBack"]) {
    await page[step]();
    await page.getByRole("link", { name: "View your booking" }).waitFor();
    assert.equal(await page.locator("form[data-pay]").count(), 0, step);
  }
  await pay(other, "other@guest.example");
  await other.getByRole("link", { name: "View your booking" }).waitFor();
  await page.goto(`${SERVER_URL}/bookings`);
  assert.equal(await page.locator(".booking-row").count(), 1);
  await context.close();
}

export async function again() {
  const { context, page } = await browser();
  await search(page, "Lisbon", 55);
  await checkout(page);
  const address = page.url();
  await who(page, "tabs@guest.example");
  await card(page, "4242 4242 4242 4242");
  await confirmed(page);
  const booking = page.url();
  // A change that costs more is held until it is paid, or given up on the payment page.
  await page.goto(`${booking}/change?check_in=${inDays(55)}&check_out=${inDays(58)}`);
  await page.locator("#offers button", { hasText: "Change to this stay" }).first().click();
  await arrive(page, /\/pay$/);
  await page.locator(".pay-line > :first-child").click();
  await confirmed(page);
  assert.equal(await page.locator(".countdown").count(), 0, "the rooms of the change are released");
  await page.goto(address);
  await shoot(page, "checkout-booked");
  // Other forms answer their POST with a page, which the script turns into one that can be opened again.
  await page.goto(`${SERVER_URL}/find-booking`);
  await page.locator("#f-number").fill("1");
  await page.locator("main form .button").click();
  await page.locator(".wrong").first().waitFor();
  await page.waitForLoadState();
  await page.goto(`${SERVER_URL}/bookings`);
  await page.goBack();
  await page.locator("#f-number").waitFor();
  await context.close();
}
