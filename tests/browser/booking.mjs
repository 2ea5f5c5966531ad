// Journeys of guests who search, book and pay.
import assert from "node:assert/strict";
import { arrive, browser, cutOptions, expectComplaints, shoot } from "./browser.mjs";
import { bankField, cancel, card, change, checkout, confirmed, download, mailed, search, who } from "./steps.mjs";

const { SERVER_URL } = process.env;

// Without an account: search, booking, a declined card, a valid card, documents, the link in the mail without the cookie, cancellation.
export async function guest() {
  const { context, page } = await browser();
  await page.goto(`${SERVER_URL}/`);
  await shoot(page, "home");
  await search(page, "Lisbon", 40);
  await shoot(page, "results");
  await page.locator(".hotel-card h2 a").first().click();
  await arrive(page, /\/hotels\//);
  await shoot(page, "hotel");
  await page.goBack();
  await checkout(page);
  await shoot(page, "checkout");
  await who(page, "browser@guest.example");
  // An error that only the server finds is displayed beside the field, and the input is kept.
  await page.locator("#f-email").fill("nobody@nowhere");
  await card(page, "4242 4242 4242 4242");
  await page.locator(".wrong:visible").first().waitFor();
  await shoot(page, "checkout-wrong");
  assert.equal(await page.locator("#f-name").inputValue(), "Łucja Żółć");
  await page.locator("#f-email").fill("browser@guest.example");
  await card(page, "4000 0000 0000 0002");
  await arrive(page, /\/pay/);
  await shoot(page, "pay-declined");
  await card(page, "4242 4242 4242 4242");
  await confirmed(page);
  await shoot(page, "booking");
  const booking = page.url();
  const confirmation = await download(page, /confirmation/i);
  const receipt = await download(page, /receipt/i);
  const calendar = await download(page, /calendar/i);
  for (const pdf of [confirmation, receipt]) assert(pdf.bytes.subarray(0, 5).toString() === "%PDF-", "a PDF");
  assert(calendar.bytes.toString().startsWith("BEGIN:VCALENDAR"));
  await page.goto(`${SERVER_URL}/bookings`);
  await shoot(page, "bookings");
  const link = await mailed("browser@guest.example", "/bookings/rsv_");
  // Without the cookie the URL alone grants no access; the secret link does.
  await context.clearCookies();
  const without = await page.request.get(booking, { maxRedirects: 0 });
  assert(without.status() !== 200, `${booking} is open to everybody`);
  await page.goto(link);
  await page.locator(".pill", { hasText: /confirmed/i }).waitFor();
  await change(page, 43);
  await cancel(page, "cancel");
  await shoot(page, "booking-cancelled");
  const missing = await page.goto(`${SERVER_URL}/no-such-page`);
  assert.equal(missing.status(), 404);
  await shoot(page, "not-found");
  expectComplaints(/no-such-page|404/);
  await context.close();
}

// With a third-party bank the card is entered in the bank's own field, and no page has a field for a card number.
export async function stripe() {
  const { context, page } = await browser();
  const enter = await bankField(page);
  await search(page, "Lisbon", 45);
  await checkout(page);
  await page.locator("[data-element] input").first().waitFor();
  assert.equal(await page.locator("#card-number, [autocomplete^=cc-]").count(), 0, "a field for a card number");
  await shoot(page, "checkout-stripe");
  await who(page, "stripe@guest.example");
  await enter("4242");
  await page.locator("[data-wrong]:visible").waitFor();
  await enter("4000000000000341");
  await arrive(page, /\/pay/);
  await shoot(page, "pay-stripe-declined");
  await enter("4242424242424242");
  await confirmed(page);
  await context.close();
  // The bank reports the card number that is too short with a 400, which browsers log.
  expectComplaints(/status of 400/);
}

// The way to the checkout on the smallest screen, in each language that the footer offers.
export async function languages() {
  const { context, page } = await browser({ viewport: { width: 320, height: 800 } });
  const check = async (code) => {
    await page.waitForLoadState();
    const { lang, dir, wide } = await page.evaluate(() => {
      const { lang, dir, scrollWidth } = document.documentElement;
      return { lang, dir, wide: scrollWidth - window.innerWidth };
    });
    assert.deepEqual([lang, dir], [code, code === "ar" ? "rtl" : "ltr"], page.url());
    assert(wide <= 0, `${page.url()} in ${code} is ${wide} pixels wider than 320`);
    assert.deepEqual(await page.evaluate(cutOptions, "options"), [], `${page.url()} in ${code}`);
  };
  await page.goto(`${SERVER_URL}/`);
  const codes = await page.locator(".languages a").evaluateAll((links) => links.map((link) => link.lang));
  assert.deepEqual(codes, ["en", "de", "fr", "es", "it", "nl", "pt-PT", "pt", "ja", "ar"]);
  // Arabic is the one that is written from right to left.
  for (const code of process.env.ALL_VIEWS ? codes : ["ar"]) {
    await page.goto(`${SERVER_URL}/`);
    await page.locator(`.languages a[lang=${code}]`).click();
    await check(code);
    await page.locator("a.city").first().click();
    await arrive(page, /\/search/);
    await check(code);
    // The name of the place, as it is shown, finds the place again.
    await page.locator(".search-fold summary").click();
    await page.locator(".seek button").click();
    await page.locator(".hotel-card h2 a").first().click();
    await arrive(page, /\/hotels\//);
    await check(code);
    await page.locator("button[name=offer]").first().click();
    await arrive(page, /\/checkout/);
    await check(code);
  }
  await context.close();
}

// A guest books on the Japanese pages, says when to expect the arrival, and wants an invoice.
export async function japanese() {
  const { context, page } = await browser();
  await page.goto(`${SERVER_URL}/?lang=ja`);
  await page.locator("a.city").first().click();
  await arrive(page, /\/search/);
  await checkout(page);
  await page.locator("#f-name").fill("山田 太郎");
  await page.locator("#f-email").fill("taro@guest.example");
  // What is optional is folded away, until there is something wrong in it.
  await page.locator("#f-arrival").waitFor({ state: "hidden" });
  await page.locator("details.more summary").click();
  await page.locator("#f-arrival").selectOption("22:00");
  await page.locator("#f-invoice_name").fill("山田商事株式会社");
  await card(page, "4242 4242 4242 4242");
  await page.locator("details.more .wrong").waitFor();
  await shoot(page, "checkout-japanese");
  await page.locator("#f-invoice_address").fill("東京都千代田区1-1");
  await card(page, "4242 4242 4242 4242");
  await arrive(page, /\/bookings\/rsv_[^/]*$/);
  await page.getByText("山田商事株式会社").waitFor();
  await page.getByText("22:00頃").waitFor();
  await context.close();
}

// Aids to a guest's choice: free cancellation and prices by date.
export async function choosing() {
  const { context, page } = await browser();
  await search(page, "Lisbon", 30);
  await page.getByLabel("Free cancellation", { exact: true }).check();
  await page.waitForURL(/free_cancellation=true/);
  await page.locator(".hotel-card .free").first().waitFor();
  await page.locator(".hotel-card h2 a").first().click();
  await page.locator("#check_in").click();
  await page.getByRole("button", { name: /^Check in on / }).last().click();
  await page.getByText("Now select your check-out date").waitFor();
  await shoot(page, "price-calendar");
  const departure = page.getByRole("button", { name: /^Check out on / }).first();
  const stay = await departure.getAttribute("value");
  await departure.click();
  await page.waitForURL(new RegExp(stay));
  await page.locator("button[name=offer]").first().waitFor();
  await context.close();
}

// Booking with JavaScript disabled.
export async function plain() {
  const { context, page } = await browser({ javaScriptEnabled: false });
  await search(page, "Kraków", 60);
  await checkout(page);
  await who(page, "plain@guest.example");
  const select = page.locator("#f-payment_method");
  const secure = await select.locator("option", { hasText: /3-D|secure|bank/i }).first().getAttribute("value");
  await select.selectOption("pm_card_visa");
  await page.locator(".pay-line .button").click();
  await confirmed(page);
  await download(page, /confirmation/i);
  await cancel(page);
  if (secure) {
    await search(page, "Kraków", 70);
    await checkout(page);
    await who(page, "plain@guest.example");
    await select.selectOption(secure);
    await page.locator(".pay-line .button").click();
    await page.locator("button", { hasText: "Complete" }).click();
    await confirmed(page);
  }
  await context.close();
}
