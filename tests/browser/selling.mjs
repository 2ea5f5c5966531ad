// A manager sets up prices, extras and a code at the desk, and a family books them on a phone.
import { readFileSync } from "node:fs";
import assert from "node:assert/strict";
import { arrive, browser, notice, shoot } from "./browser.mjs";
import { save } from "./forms.mjs";
import { card, confirmed, download, inDays, mailed, who } from "./steps.mjs";

const { ADMIN, PROFILE, SERVER_URL } = process.env;

// Returns a function that calls the REST API as the administrator.
export async function administrator(page) {
  const { client_id, client_secret } = JSON.parse(readFileSync(ADMIN, "utf8"));
  const form = { grant_type: "client_credentials", client_id, client_secret };
  const { access_token } = await (await page.request.post(`${SERVER_URL}/oauth/token`, { form })).json();
  return async (method, path, body, headers = { Authorization: `Bearer ${access_token}` }) => {
    const answer = await fetch(SERVER_URL + path, { method, body: JSON.stringify(body), headers: { ...headers, "Content-Type": "application/json" } });
    assert(answer.ok, `${method} ${path}: ${answer.status}`);
    return answer.json().catch(() => null);
  };
}

// A hotel with one rate of 100 and another of 90, or with `more`, and a signed-in page of its manager.
export async function manager(page, more = {}) {
  const api = await administrator(page);
  const plan = (name, amount) => ({ name, amount, cancellation: { free_until_hours: 24, fee_percent: 100 } });
  const { id } = await api("POST", "/v1/hotels", {
    reference: "lake", name: "Inn by the Lake", city: "Annecy", country: "FR", latitude: 45.899, longitude: 6.128, time_zone: "Europe/Paris",
    acknowledged_uncertified: ["cash"],
    currency: "EUR", taxes: [{ name: "VAT", percent: 10, included: true }, { id: "food", name: "VAT", percent: 5.5, included: true, applies_to: "other" }],
    room_types: [{ name: "Triple", sleeps: 3, rooms: 4, rate_plans: [plan("Flexible", 10000), plan("Early bird", 9000)] }], ...more,
  });
  const [email, password] = ["manager@lake.example", "the lake in the morning"];
  await api("POST", "/v1/users", { email, password, name: "Mia Manager" }, {});
  await api("POST", "/v1/users/verify-email", { token: new URL(await mailed(email, "/verify-email?token=")).searchParams.get("token") }, {});
  await api("PUT", "/v1/users/roles", { email, administrator: false, hotel_ids: [id], role: "manager" });
  await page.goto(`${SERVER_URL}/sign-in`);
  await page.getByLabel("Email").fill(email);
  await page.getByLabel("Password").fill(password);
  await page.getByRole("button", { name: "Sign in", exact: true }).click();
  await arrive(page, /^\/desk\//);
  return id;
}

async function setUp(page, hotel) {
  const settings = `${SERVER_URL}/desk/${hotel}/hotel`;
  const ratePlan = async (name) => {
    await page.goto(`${settings}/rate-plans`);
    await page.getByRole("link", { name }).click();
    await arrive(page, /\/rate-plans\/rpl_/);
  };
  await ratePlan("Flexible");
  await save(page, {
    "prices.0.adults.0.amount": "80", "prices.0.adults.2.amount": "130", "restrictions.0.max_stay": "14",
    "child_amounts.0.below_age": "12", "child_amounts.0.amount": "20", "child_amounts.1.below_age": "2", "child_amounts.1.amount": "0",
  });
  await page.locator("#f-child_amounts .wrong").waitFor();
  await shoot(page, "desk-rules");
  await save(page, { "child_amounts.0.below_age": "2", "child_amounts.0.amount": "0", "child_amounts.1.below_age": "12", "child_amounts.1.amount": "20" });
  await notice(page, "Saved.");
  await ratePlan("Early bird");
  await save(page, { "derived_from.rate_plan_name": "Flexible", "derived_from.percent": "-10", min_advance_days: "14" });
  await notice(page, "Saved.");

  // The rules stay with a rate that gets another name, and so does the rate that is derived from it.
  await ratePlan("Flexible");
  await save(page, { name: "Best rate" });
  await notice(page, "Saved.");
  await shoot(page, "desk-rate-plans");
  await page.goto(`${settings}/extras`);
  await save(page, {
    "extras.0.name": "Breakfast", "extras.0.amount": "12.50", "extras.0.per": "person_night",
    "extras.0.tax.id": "food",
    "extras.1.name": "Dog", "extras.1.amount": "30", "extras.1.per": "stay", "extras.1.tax.id": "",
  });
  await notice(page, "Saved.");
  await shoot(page, "desk-extras");
  await page.goto(`${settings}/promotions`);
  await save(page, { "promotions.0.code": "lake", "promotions.0.percent": "20" });
  await notice(page, "Saved.");
  await page.goto(`${settings}/room-types`);
  await page.getByRole("link", { name: "Triple" }).click();
  await save(page, { cots: "1" });
  await notice(page, "Saved.");
  await shoot(page, "desk-room-types");
}

export async function selling() {
  const desk = await browser();
  const hotel = await manager(desk.page);
  await setUp(desk.page, hotel);
  await desk.context.close();

  // Two adults, a baby in the cot, and a teenager who pays as an adult.
  const { context, page } = await browser({ viewport: { width: 390, height: 844 } }, `${PROFILE}-guest`);
  const rooms = `${SERVER_URL}/hotels/${hotel}?check_in=${inDays(30)}&check_out=${inDays(32)}&guests=4&children=0,14`;
  const prices = () => page.locator(".rooms .price").allInnerTexts();
  await page.goto(`${rooms}&promo_code=sea`);
  await notice(page, "This promotion code is not valid at this hotel.");
  assert.deepEqual(await prices(), ["€260.00", "€234.00"]);
  await page.getByLabel("Promotion code").fill("Lake");
  await page.getByLabel("Promotion code").blur();
  await page.waitForURL(/promo_code=Lake/);
  assert.deepEqual(await prices(), ["€208.00", "€187.20"]);
  await shoot(page, "selling-hotel");
  await page.locator("button[name=offer]").last().click();
  await arrive(page, /\/checkout/);
  await who(page, "family@guest.example");
  await page.getByLabel("Breakfast").selectOption("3");
  await page.locator(".pay-line .button", { hasText: "€262.20" }).waitFor();
  await shoot(page, "selling-checkout");
  await card(page, "4242 4242 4242 4242");
  await confirmed(page);

  await page.locator("a", { hasText: "Change the booking" }).click();
  await arrive(page, /\/change/);
  await page.getByLabel("Dog").selectOption("1");
  await page.locator("#extras button").click();
  await page.waitForURL(/ext_/);
  await shoot(page, "selling-change");
  await page.locator("#offers article", { hasText: "€30.00 more" }).getByRole("button").click();
  await arrive(page, /\/pay$/);
  await card(page, "4242 4242 4242 4242");
  await confirmed(page);
  await page.getByText("Price details").click();
  assert.equal(await page.locator(".sum dd.total").innerText(), "€292.20");
  await shoot(page, "selling-booking");
  await download(page, "Confirmation");
  await context.close();

  // Without JavaScript, the guest sees the new total before paying.
  const plain = await browser({ javaScriptEnabled: false }, `${PROFILE}-plain`);
  await plain.page.goto(rooms);
  await plain.page.locator("button[name=offer]").first().click();
  await who(plain.page, "plain@guest.example");
  await plain.page.getByLabel("Dog").selectOption("2");
  await plain.page.locator(".pay-line .button", { hasText: "€260.00" }).click();
  await notice(plain.page, "Your new total is €320.00");
  await plain.page.locator(".pay-line .button", { hasText: "€320.00" }).click();
  await confirmed(plain.page);
  await plain.context.close();
}
