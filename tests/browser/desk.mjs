// The journey of staff at the front desk.
import { readFileSync } from "node:fs";
import assert from "node:assert/strict";
import { arrive, browser, notice, shoot } from "./browser.mjs";
import { save } from "./forms.mjs";
import { newBooking } from "./new-booking.mjs";
import { choose, inDays, mailed, navigate } from "./steps.mjs";

const { ADMIN, SERVER_URL } = process.env;

// The front desk: a clerk checks guests in and undoes it, books by phone, takes cash, cancels, and changes rates and the hotel.
export async function desk() {
  const { context, page } = await browser();
  const check = (name) => shoot(page, `desk-${name}`);
  const { client_id: id, client_secret: secret } = JSON.parse(readFileSync(ADMIN, "utf8"));
  let token;
  const api = async (method, path, body, headers = {}) => {
    const json = typeof body === "string" ? {} : { "Content-Type": "application/json" };
    const authorization = token ? { Authorization: `Bearer ${token}` } : {};
    const sent = typeof body === "string" ? body : JSON.stringify(body);
    const answer = await fetch(SERVER_URL + path, { method, body: sent, headers: { ...authorization, ...json, ...headers } });
    assert(answer.ok, `${method} ${path}: ${answer.status} ${answer.ok ? "" : await answer.text()}`);
    return answer.status === 204 ? null : answer.json();
  };
  const basic = { Authorization: `Basic ${btoa(`${id}:${secret}`)}`, "Content-Type": "application/x-www-form-urlencoded" };
  const issued = await api("POST", "/oauth/token", "grant_type=client_credentials", basic);
  const [email, password] = ["clerk@desk.example", "front desk at night"];
  await api("POST", "/v1/users", { email, password, name: "Clara Clerk" });
  const link = new URL(await mailed(email, "/verify-email?token="));
  await api("POST", "/v1/users/verify-email", { token: link.searchParams.get("token") });
  token = issued.access_token;
  const { items: [hotel] } = await api("GET", `/v1/search/hotels?city=Munich&check_in=${inDays(1)}&check_out=${inDays(2)}&guests=2&limit=1`);
  await api("PUT", "/v1/users/roles", { email, administrator: false, hotel_ids: [hotel.id], role: "manager" });

  // Who works at one hotel lands at its front desk.
  await page.goto(`${SERVER_URL}/sign-in`);
  await page.getByLabel("Email").fill(email);
  await page.getByLabel("Password").fill(password);
  await page.getByRole("button", { name: "Sign in", exact: true }).click();
  await arrive(page, new RegExp(`^/desk/${hotel.id}$`));

  await newBooking(page, `${SERVER_URL}/desk/${hotel.id}`, api);

  // A guest without an email address, by keyboard, who pays in cash.
  await page.getByRole("link", { name: "New booking" }).click();
  await arrive(page, /\/new$/);
  await page.locator("#f-check_in").press("Enter");
  await page.keyboard.type("Wanda Walk-in");
  await page.getByText("Now, in cash").click();
  await page.locator("#total").getByText(/^Take .* now$/).waitFor();
  await check("new");
  await page.getByRole("button", { name: "Book", exact: true }).click();
  await notice(page, "The booking for Wanda Walk-in is confirmed. It is paid");
  await page.getByRole("link", { name: /^Receipt TEST-R-/ }).waitFor();
  await page.locator("#notes").getByLabel("New note").fill("Asked for a kettle");
  await page.locator("#notes").getByRole("button", { name: "Add" }).click();
  await page.locator("#notes", { hasText: "Asked for a kettle" }).waitFor();
  await check("booking");

  await navigate(page, "Today");
  const arrival = page.locator("#arrivals li", { hasText: "Wanda Walk-in" });
  await arrival.getByRole("button", { name: /^Check in/ }).click();
  await notice(page, "Wanda Walk-in is checked in.");
  assert.equal(new URL(page.url()).search, "", "the list is updated in place");
  await page.locator(".notice:focus").waitFor();
  for (const _ of ["Undo", "the row"]) await page.keyboard.press("Tab");
  assert.equal(await arrival.locator(":focus").count(), 1, "Tab leads from the message back to the row");
  await check("today");
  await page.locator(".notice").getByRole("button", { name: "Undo" }).click();
  await notice(page, "Undone.");

  // The bank has no part in the refund of cash: staff pays it out.
  await page.getByLabel("Find a guest or a booking").fill("wanda");
  await page.keyboard.press("Enter");
  await page.waitForURL(/\/find/);
  await check("find");
  await page.locator("#found-bookings").getByRole("link", { name: "Wanda Walk-in" }).click();
  await choose(page.locator(".booking-top"), "Cancel the booking");
  await page.getByRole("button", { name: "Cancel the booking" }).click();
  await notice(page, "The booking has been cancelled.");
  await page.getByRole("button", { name: /^Pay out / }).click();
  await page.getByRole("button", { name: "Paid out" }).click();
  await notice(page, "refunded.");

  await navigate(page, "Rates");
  await page.getByLabel("Sale").selectOption("closed");
  await page.getByRole("button", { name: "Preview" }).click();
  await notice(page, "1 night would change. Nothing is saved yet.");
  await check("rates");
  await page.getByRole("button", { name: "Save the change" }).click();
  await notice(page, "The calendar has been updated.");
  await page.getByRole("button", { name: /^Undo/ }).first().click();
  await notice(page, "Undone.");
  // An error keeps the other fields, and values that are edited after the preview get a new one.
  const minimumStay = page.getByLabel("Minimum stay");
  await minimumStay.fill("2");
  await page.getByLabel(/^Price, /).first().fill("cheap");
  await page.getByRole("button", { name: "Preview" }).click();
  await page.locator(".field .wrong", { hasText: "Please enter an amount" }).waitFor();
  assert.equal(await minimumStay.inputValue(), "2");
  await page.getByLabel(/^Price, /).first().fill("");
  await page.getByRole("button", { name: "Preview" }).click();
  await notice(page, "1 night would change.");
  await minimumStay.fill("3");
  await page.getByRole("button", { name: "Save the change" }).click();
  await page.getByText("3+", { exact: true }).waitFor();
  await notice(page, "Nothing is saved yet.");
  await page.getByRole("button", { name: "Save the change" }).click();
  await notice(page, "The calendar has been updated.");
  await page.getByRole("button", { name: /^Undo/ }).first().click();
  await notice(page, "Undone.");

  await navigate(page, "Hotel");
  await arrive(page, /\/hotel$/);
  await save(page, { email: "desk@inn.example" });
  await notice(page, "Saved.");
  await page.getByRole("link", { name: "Taxes" }).click();
  await arrive(page, /\/taxes$/);
  await save(page, { "taxes.0.name": "" });
  await page.locator("#f-taxes-0-name[aria-invalid]").waitFor();
  const lastNight = inDays(90);
  await save(page, { "taxes.0.name": "VAT", "taxes.0.percent": "9,975", "taxes.0.base": "compound", "taxes.0.valid_until": lastNight });
  await page.getByText("A VAT is missing").first().waitFor();
  await save(page, { without_vat: true });
  // Bookings whose taxes change are shown first.
  if (await page.locator("[name=reviewed]").count()) await save(page);
  await notice(page, "Saved.");
  const { taxes: [vat] } = await api("GET", `/v1/hotels/${hotel.id}`);
  assert.deepEqual([vat.percent, vat.base, vat.valid_until], [9.975, "compound", lastNight]);
  await check("hotel");

  await navigate(page, "Staff");
  await page.getByLabel("Email").fill("colleague@desk.example");
  await page.getByRole("button", { name: "Send the invitation" }).click();
  await notice(page, "The email to colleague@desk.example was not sent, because no mail server");
  await check("staff");
  await mailed("colleague@desk.example", "/desk/join");

  const { items: [offer] } = await api("GET", `/v1/hotels/${hotel.id}/offers?check_in=${inDays(40)}&check_out=${inDays(41)}`);
  const held = await api("POST", "/v1/reservations", { offer: offer.offer, guest: { name: "Erin Erased", email: "erin@guest.example" } });
  await api("POST", `/v1/reservations/${held.id}/cancel`, {});
  await navigate(page, "Privacy");
  await page.getByLabel("Guest’s email").fill("erin@guest.example");
  await page.getByRole("button", { name: "Find the data" }).click();
  await page.getByRole("button", { name: "Erase the data" }).click();
  await notice(page, "Nothing was erased.");
  await check("privacy");
  await page.getByLabel("I understand").check();
  await page.getByRole("button", { name: "Erase the data" }).click();
  await page.getByText("The data has been erased").waitFor();
  assert.equal((await api("GET", `/v1/reservations/${held.id}`)).guest.email, undefined);
  await context.close();
}
