// A receptionist puts right what was entered wrongly, and enters money that does not match the bill.
import assert from "node:assert/strict";
import { act, browser, notice, shoot } from "./browser.mjs";
import { manager } from "./selling.mjs";
import { choose, inDays } from "./steps.mjs";

const { SERVER_URL } = process.env;

export async function mistakes() {
  const { context, page } = await browser();
  const flexible = { name: "Flexible", amount: 10000, cancellation: { free_until_hours: 24, fee_percent: 100 } };
  const hotel = await manager(page, { room_types: [{ name: "Double", sleeps: 2, rooms: 4, rate_plans: [flexible] }] });
  const press = async (name, answer) => {
    await act(page, page.getByRole("button", { name, exact: true }));
    await notice(page, answer);
  };
  const [header, folio, money] = [".booking-top", "#folio", "#money"].map((card) => page.locator(card));
  const payment = money.getByRole("listitem").filter({ has: page.locator(".pill", { hasText: /^Paid$/ }) });
  // Opens a dialog, and checks how it looks.
  const open = async (menu, entry, picture) => {
    const dialog = await choose(menu, entry);
    await shoot(page, `mistakes-${picture}`);
    return dialog;
  };
  const lookAt = async (menu, entry, picture) => (await open(menu, entry, picture)).getByRole("button", { name: "Close" }).click();
  const balance = async () => (await page.locator(".booking-top .balance").textContent()).trim();
  // Two nights for 200, to be paid at the hotel.
  const book = async (name) => {
    await page.goto(`${SERVER_URL}/desk/${hotel}/new?check_in=${inDays(40)}`);
    await page.locator("#f-name").fill(name);
    await page.locator("#f-check_out").fill(inDays(42));
    await page.locator("#total").getByText("2 nights").waitFor();
    await page.locator("label.pay:has([value=later])").click();
    await page.getByRole("button", { name: "Book", exact: true }).click();
    await notice(page, `The booking for ${name} is confirmed.`);
  };

  // Cash was pressed in place of the terminal. Then it turns out that the card was declined.
  await book("Carla Cash");
  await press("Paid in cash", "€200.00 recorded as paid.");
  const method = await open(payment, "Change method", "method");
  await method.getByLabel("Actually paid by").selectOption("card_terminal");
  await press("Save the method", "The method has been changed.");
  assert.deepEqual((await page.locator("#money .pill").allTextContents()).sort(), ["Paid", "Voided"]);
  assert.equal(await balance(), "Balance €0.00");
  await (await open(payment, "Void", "void")).getByLabel("Reason").fill("The card was declined");
  await press("Void the payment", "have been voided.");
  await press("Paid in cash", "€200.00 recorded as paid.");

  // The stay loses a night, whose price is paid out.
  await choose(header, "Change the stay");
  await page.locator("#f-check_out").fill(inDays(41));
  await page.locator(".choice:has(:checked) .total", { hasText: "100" }).waitFor();
  await page.getByRole("button", { name: "Change the stay" }).click();
  await notice(page, "The stay has been changed.");
  await lookAt(payment, "Refund", "refund");
  await page.getByRole("button", { name: "Pay out €100.00" }).click();
  await press("Paid out", "€100.00 refunded.");
  assert.equal(await balance(), "Balance €0.00");

  await book("Max More");
  const entered = await open(money, "Enter a payment", "payment");
  await entered.getByLabel("Amount").fill("206");
  await entered.getByLabel("Received on").fill(inDays(-2));
  await entered.getByLabel("Paid by bank transfer").check();
  await press("Record the payment", "€6.00 more than is due");
  await shoot(page, "mistakes-excess");
  await press("Record it anyway: Bank transfer", "€206.00 recorded as paid.");
  await page.getByRole("button", { name: "Pay out €6.00" }).waitFor();
  const charge = await open(folio, "Post a charge", "credit");
  await charge.getByLabel("Description").fill("Parking");
  await charge.getByLabel("Price with tax").fill("6");
  await press("Post the charge", "Posted to the folio.");
  assert.equal(await balance(), "Balance €0.00");
  await lookAt(folio, "Split a charge", "split");

  // The wrong booking is cancelled. Its transfer is then 2 short.
  await book("Lea Less");
  await choose(header, "Cancel the booking");
  await page.getByRole("button", { name: "Cancel the booking" }).click();
  await notice(page, "The booking has been cancelled.");
  await page.getByRole("button", { name: "Reinstate the booking" }).click();
  await shoot(page, "mistakes-reinstate");
  await press("Reinstate", "The booking has been reinstated.");
  await page.getByLabel("Amount received").fill("198");
  await press("Paid by bank transfer", "€198.00 recorded as paid.");
  await lookAt(folio, "Give a discount", "discount");
  await (await open(folio, "Write off", "write-off")).getByLabel("Written off as").selectOption("Bank fee");
  await press("Write off the amount", "€2.00 written off.");
  assert.equal(await balance(), "Balance €0.00");
  await open(page.locator("#bill-lines > li").last(), "Reverse", "reversal");
  await context.close();
}
