// A new booking at the desk is one form: it books what it shows, and loses nothing that was typed.
import assert from "node:assert/strict";
import { notice } from "./browser.mjs";
import { inDays } from "./steps.mjs";

export async function newBooking(page, desk, api) {
  const [name, departure, total] = ["#f-name", "#f-check_out", "#total"].map((id) => page.locator(id));
  const book = page.getByRole("button", { name: "Book", exact: true });
  const booked = async (guest) => {
    await notice(page, `The booking for ${guest} is confirmed.`);
    return api("GET", `/v1/reservations/${page.url().split("/").pop()}`);
  };

  // The total follows the departure and the extras in place. The name and the focus stay.
  await page.goto(`${desk}/new?check_in=${inDays(40)}`);
  await name.fill("Lena Longer");
  await departure.fill(inDays(43));
  await total.getByText("3 nights").waitFor();
  assert.equal(await page.evaluate(() => document.activeElement.id), "f-check_out");
  const extra = page.locator("#priced input[name^=ext]").first();
  if (await extra.count()) {
    const before = await total.locator("b").textContent();
    await extra.fill("1");
    await total.locator("b").filter({ hasNotText: before }).waitFor();
  }
  await departure.press("Enter");
  assert.equal(await page.evaluate(() => document.activeElement.value), "Lena Longer");
  const shown = await total.locator("b").textContent();
  await page.keyboard.press("Enter");
  const longer = await booked("Lena Longer");
  assert.equal(longer.check_out, inDays(43));
  assert.equal(String(longer.total.amount), shown.replace(/\D/g, ""));

  // As without JavaScript, no event tells of the new departure. Its price is shown before anything is booked.
  await page.goto(`${desk}/new?check_in=${inDays(44)}`);
  await name.fill("Otto Offline");
  await departure.evaluate((field, day) => { field.value = day; }, inDays(46));
  await book.click();
  await page.getByRole("alert").getByText("The price has changed").waitFor();
  await total.getByText("2 nights").waitFor();
  assert.equal(await name.inputValue(), "Otto Offline");
  await book.click();
  assert.equal((await booked("Otto Offline")).check_out, inDays(46));
}
