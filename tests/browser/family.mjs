// On a phone, a family books a double and a twin with a deposit, cancels one room, and is charged the rest. Another guest books
// without a card, and pays a link from the desk.
import assert from "node:assert/strict";
import { act, arrive, browser, notice, shoot } from "./browser.mjs";
import { save } from "./forms.mjs";
import { administrator, manager } from "./selling.mjs";
import { card, choose, confirmed, download, inDays, mailed, mailedCode, who } from "./steps.mjs";

const { PROFILE, SERVER_URL } = process.env;

const plan = (name, amount, due = "now") => ({ name, amount, cancellation: { free_until_hours: 72, fee_percent: 100 }, payment: { due } });
const HOTEL = {
  room_types: [
    { name: "Double", sleeps: 2, cots: 1, rooms: 3, rate_plans: [plan("Flexible", 10000), plan("Pay later", 12000, "at_hotel")] },
    { name: "Twin", sleeps: 2, rooms: 3, rate_plans: [{ ...plan("Flexible", 8000), payment: { due: "deposit", percent: 30, charge_days_before: 7 } }] },
  ],
  extras: [{ name: "Breakfast", amount: 1000, per: "person_night" }],
  promotions: [{ code: "LAKE", percent: 10 }],
};

const press = (page, name, within = page) => act(page, within.getByRole("button", { name }));
const follow = (page, name) => Promise.all([page.waitForEvent("load"), page.getByRole("link", { name }).first().click()]);
const amounts = (page, selector) => page.locator(`${selector} dd`).allInnerTexts();

async function setTerms(page, hotel) {
  await page.goto(`${SERVER_URL}/desk/${hotel}/hotel/terms`);
  // The hotel spelled its terms out in each rate plan. The first ones are those of the flexible double room.
  await save(page, {
    "payment_terms.0.payment.due": "deposit", "payment_terms.0.payment.charge_days_before": "7",
    "cancellation_policies.0.cancellation.fee_percent": "", "cancellation_policies.0.cancellation.fee_nights": "1",
    "cancellation_policies.0.cancellation.steps.0.hours_before": "24", "cancellation_policies.0.cancellation.steps.0.hours_before.unit": "hours",
    "cancellation_policies.0.cancellation.steps.0.fee_percent": "100",
  });
  await page.locator("#f-payment_terms .wrong").waitFor();
  await save(page, { "payment_terms.0.payment.percent": "30" });
  await notice(page, "Saved.");
  await shoot(page, "desk-terms");
}

async function bookTwoRooms(page, hotel) {
  await page.goto(`${SERVER_URL}/hotels/${hotel}?check_in=${inDays(30)}&check_out=${inDays(32)}&guests=4&children=0,15&rooms=2&promo_code=lake`);
  await shoot(page, "family-hotel");
  await press(page, "Choose each room separately");
  for (const [guest, room] of [["Adult 1", "1"], ["Adult 2", "1"], ["Child (age 0)", "1"], ["Child (age 15)", "2"]]) {
    await page.getByLabel(guest).selectOption(room);
  }
  await press(page, "Update prices");
  await page.getByRole("radiogroup", { name: "Room 1" }).getByLabel("Double, Flexible").check();
  await page.getByRole("radiogroup", { name: "Room 2" }).getByLabel("Twin, Flexible").check();
  await shoot(page, "family-rooms");
  await press(page, "Continue");
  await who(page, "family@guest.example");
  await page.getByLabel("Guest in room 2").fill("Zoë");
  await page.getByLabel("Breakfast").selectOption("3");
  // 180 and 144 for the rooms, and 60 for breakfast.
  await page.locator(".pay-line .button", { hasText: "deposit of €115.20" }).waitFor();
  assert.deepEqual(await amounts(page, ".steps .sum"), ["€115.20", "€268.80"]);
  await shoot(page, "family-checkout");
  await card(page, "4242 4242 4242 4242");
  await confirmed(page);
  await shoot(page, "family-booking");
}

async function cancelTwin(page) {
  await follow(page, /Change this room ?: Twin/);
  await shoot(page, "family-change-room");
  await page.goBack();
  await follow(page, /Cancel this room ?: Twin/);
  assert.deepEqual(await amounts(page, ".sum"), ["€384.00", "€220.00", "€0.00", "€115.20", "€104.80"]);
  await shoot(page, "family-cancel-room");
  await press(page, "Cancel this room");
  await notice(page, "The room has been cancelled.");
}

async function bookWithoutCard(page, hotel) {
  await page.goto(`${SERVER_URL}/hotels/${hotel}?check_in=${inDays(40)}&check_out=${inDays(41)}&guests=2`);
  await press(page, /Double.*Pay later/);
  await who(page, "later@guest.example");
  await shoot(page, "unpaid-checkout");
  await press(page, "Book and pay at the hotel");
  await arrive(page, /\/confirm$/);
  await page.getByLabel("Code from the email").fill(await mailedCode("later@guest.example"));
  await shoot(page, "unpaid-code");
  await press(page, "Confirm booking");
  await confirmed(page);
  return new URL(page.url()).pathname;
}

export async function family() {
  const desk = await browser();
  const [hotel, api] = [await manager(desk.page, HOTEL), await administrator(desk.page)];
  await setTerms(desk.page, hotel);
  const { context, page } = await browser({ viewport: { width: 390, height: 844 } }, `${PROFILE}-guest`);
  await bookTwoRooms(page, hotel);
  const booking = new URL(page.url()).pathname;
  await desk.page.goto(`${SERVER_URL}/desk/${hotel}${booking}`);
  await desk.page.getByText("Next charge: €268.80").waitFor();
  await shoot(desk.page, "desk-two-rooms");
  await cancelTwin(page);

  const unpaid = await bookWithoutCard(page, hotel);
  await desk.page.goto(`${SERVER_URL}/desk/${hotel}${unpaid}`);
  const request = await choose(desk.page.locator("#terms"), "Send payment link");
  await request.locator("#link-amount").fill("50");
  await request.getByRole("button", { name: "Send payment link" }).click();
  await desk.page.locator(".outcome .notice").waitFor();
  await desk.page.goto(`${SERVER_URL}/desk/${hotel}`);
  await desk.page.getByRole("heading", { name: "Waiting for payment" }).waitFor();
  await shoot(desk.page, "desk-payment-requested");
  await desk.page.goto(`${SERVER_URL}/desk/${hotel}/new`);
  await desk.page.getByText("Choose different rooms").click();
  await shoot(desk.page, "desk-different-rooms");
  await desk.context.close();
  await page.goto(await mailed("later@guest.example", unpaid));
  await follow(page, "Pay €50.00");
  await shoot(page, "unpaid-link");
  await card(page, "4242 4242 4242 4242");
  await confirmed(page);
  assert.deepEqual(await amounts(page, "[aria-labelledby=balance-title]"), ["€50.00", "€70.00"]);

  await api("POST", "/v1/test-clocks", { hotel_id: hotel, now: `${inDays(24)}T12:00:00Z` });
  for (let tries = 0; (await api("GET", booking.replace("bookings", "v1/reservations"))).balance.amount !== 0; tries++) {
    assert(tries < 600, "the rest was not charged");
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
  await page.goto(SERVER_URL + booking);
  assert.deepEqual(await amounts(page, "[aria-labelledby=balance-title]"), ["€220.00"]);
  await shoot(page, "family-paid");
  await download(page, "Confirmation");
  await context.close();
}
