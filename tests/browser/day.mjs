// A hotel's first day, played by the people who are part of it, each in a browser of their own.
import assert from "node:assert/strict";
import { arrive, browser, notice, shoot } from "./browser.mjs";
import { save } from "./forms.mjs";
import { card, choose, mailed, navigate, operate } from "./steps.mjs";

const { PROFILE, SERVER_URL } = process.env;

// The hotel is where it is afternoon or evening now, because a no-show can be recorded from 15:00 on.
const PLACES = [["Honolulu", "Pacific/Honolulu"], ["Los Angeles", "America/Los_Angeles"], ["New York", "America/New_York"],
  ["São Paulo", "America/Sao_Paulo"], ["London", "Europe/London"], ["Athens", "Europe/Athens"], ["Dubai", "Asia/Dubai"],
  ["Bangkok", "Asia/Bangkok"], ["Brisbane", "Australia/Brisbane"], ["Auckland", "Pacific/Auckland"]];

function place() {
  const hour = (timeZone) => Number(new Intl.DateTimeFormat("en-GB", { hour: "2-digit", timeZone }).format());
  return PLACES.find(([, zone]) => hour(zone) >= 15 && hour(zone) < 22);
}

const plusDays = (date, days) => new Date(Date.parse(date) + days * 86_400_000).toISOString().slice(0, 10);

export async function day() {
  const check = (page, name) => shoot(page, `day-${name}`);
  const person = async (name, options) => {
    const { context, page } = await browser(options, `${PROFILE}-${name}`);
    page.on("dialog", (dialog) => dialog.accept());
    return { context, page, notice: (text) => notice(page, text) };
  };
  const password = "a quiet house by the sea";
  const signUp = async (page, name, email) => {
    await page.goto(`${SERVER_URL}/sign-up`);
    await page.locator("#f-name").fill(name);
    await page.locator("#f-email").fill(email);
    await page.locator("#f-password").fill(password);
    await page.locator("form.card button.full").click();
    const token = new URL(await mailed(email, "/verify-email?token=")).searchParams.get("token");
    await page.request.post(`${SERVER_URL}/v1/users/verify-email`, { data: { token } });
  };
  const signIn = async (page, email, next) => {
    await page.goto(`${SERVER_URL}${next}`);
    await arrive(page, /\/sign-in/);
    await page.locator("#f-email").fill(email);
    await page.locator("#f-password").fill(password);
    await page.locator("form[action='/sign-in'] button").click();
    await page.waitForURL((url) => !url.pathname.startsWith("/sign-in"));
  };
  const step = (text) => console.log(`  ${text}`);
  const [city, timeZone] = place();
  const today = new Intl.DateTimeFormat("sv-SE", { timeZone }).format();

  step("Hanna signs up, and the operator makes her an administrator");
  const hanna = await person("hanna");
  await signUp(hanna.page, "Hanna Hotelier", "hanna@inn.example");
  const operator = await person("operator");
  await operate(operator.page);
  await operator.page.getByRole("link", { name: "Administration" }).click();
  await operator.page.locator("summary", { hasText: "Accounts" }).click();
  await operator.page.getByRole("button", { name: "Grant the administrator role: hanna@inn.example" }).click();
  await operator.page.getByRole("button", { name: "Revoke the administrator role: hanna@inn.example" }).waitFor();
  await operator.context.close();

  step(`she creates a hotel in ${city}, with two room types, and puts it on sale`);
  await signIn(hanna.page, "hanna@inn.example", "/desk");
  await hanna.page.goto(`${SERVER_URL}/desk?all=1`);
  await hanna.page.getByRole("link", { name: "Create a hotel" }).click();
  await save(hanna.page, { name: "Inn by the Water", contact: "desk@inn.example", city: "Nowhere at all" });
  await hanna.page.getByText("This place is not in our list").waitFor();
  await check(hanna.page, "create");
  await save(hanna.page, { city });
  await hanna.notice("The hotel was created.");
  const desk = hanna.page.url().replace(/\/hotel\/room-types$/, "");
  const edit = async (subject, fields) => {
    await hanna.page.goto(`${desk}/hotel${subject}`);
    await save(hanna.page, fields);
    await hanna.notice("Saved.");
  };
  await edit("/room-types", { "room_types.0.name": "Double room", "room_types.0.rooms": "4", "room_types.1.name": "Suite", "room_types.1.rooms": "1" });
  const policy = "cancellation_policies.0";
  await edit("/terms", { [`${policy}.name`]: "Flexible", [`${policy}.cancellation.free_until_hours`]: "1", [`${policy}.cancellation.fee_percent`]: "100" });
  await edit("/rate-plans/new", { "prices.0.amount": "120", "prices.1.amount": "250" });
  await hanna.page.goto(`${desk}/hotel`);
  await save(hanna.page, { active: true });
  await hanna.page.getByText("A VAT is missing").first().waitFor();
  // The suggested taxes depend on the place, and would change the prices.
  await hanna.page.goto(`${desk}/hotel/taxes`);
  await hanna.page.locator("[name^='taxes.']").evaluateAll((fields) => fields.forEach((field) => field.remove()));
  await save(hanna.page, { without_vat: true });
  await hanna.notice("Saved.");
  await edit("", { active: true });
  assert.equal(await hanna.page.getByText("is off sale").count(), 0);

  step("she invites Rico, who accepts the invitation and works as a receptionist");
  await navigate(hanna.page, "Staff");
  await hanna.page.getByLabel("Email").fill("rico@inn.example");
  await hanna.page.getByLabel("Receptionist").check();
  await hanna.page.getByRole("button", { name: "Send the invitation" }).click();
  await hanna.notice("The email to rico@inn.example was not sent, because no mail server");
  const rico = await person("rico");
  await rico.page.goto(await mailed("rico@inn.example", "/desk/join"));
  await rico.page.getByText("Your role: Receptionist").waitFor();
  await check(rico.page, "join");
  await rico.page.getByLabel("Name").fill("Rico Receptionist");
  await rico.page.getByLabel("Choose a password").fill(password);
  await rico.page.getByRole("button", { name: "Accept the invitation" }).click();
  await rico.page.waitForURL(desk);
  assert.deepEqual(await rico.page.locator("nav[aria-label='Front desk'] a").allTextContents(),
    ["Today", "Tape chart", "New booking", "Bookings", "Housekeeping", "Breakfast list", "Guests", "Guest register", "Blocks", "Enquiries",
      "Open options", "Channels", "Cash book", "Invoices", "Sales", "Companies", "Unpaid deposits", "Bank statement"]);
  await rico.page.goto(`${desk}/sales`);
  await check(rico.page, "sales");
  await rico.page.goto(`${desk}/rates`);
  await rico.notice("Your role does not include this.");
  await hanna.page.reload();
  await hanna.page.getByLabel("Role of Rico Receptionist").waitFor();
  await check(hanna.page, "staff");

  step("he books a room by phone, and for a guest who pays in cash");
  const book = async (name, nights, payment) => {
    await rico.page.goto(`${desk}/new?check_in=${today}&check_out=${plusDays(today, nights)}`);
    await rico.page.getByLabel("Name", { exact: true }).fill(name);
    await rico.page.getByLabel(/^Phone/).fill("+44 20 7946 0000");
    await rico.page.getByText(payment).click();
    await rico.page.getByRole("button", { name: "Book", exact: true }).click();
    await rico.notice(`The booking for ${name} is confirmed.`);
    return rico.page.url();
  };
  const phone = await book("Nora Later", 1, "Later, at the hotel");
  await rico.page.getByText(/^To pay: /).waitFor();
  const walkIn = await book("Walter Walk-in", 2, "Now, in cash");
  await rico.page.getByRole("link", { name: /^Receipt TEST-R-/ }).waitFor();

  step("a guest books in Japanese, pays, and changes the dates later");
  const yuki = await person("yuki", { locale: "ja-JP" });
  const arrival = plusDays(today, 30);
  await yuki.page.goto(`${SERVER_URL}/`);
  assert.equal(await yuki.page.locator("html").getAttribute("lang"), "ja");
  await yuki.page.locator("#check_in").fill(arrival);
  await yuki.page.locator("#check_out").fill(plusDays(arrival, 2));
  await yuki.page.locator(".seek button:not([type=button])").first().click();
  await yuki.page.waitForURL(/check_in=/);
  await yuki.page.locator("button[name=offer]").first().click();
  await arrive(yuki.page, /\/checkout/);
  await yuki.page.locator("#f-name").fill("山田 由紀");
  await yuki.page.locator("#f-email").fill("yuki@guest.example");
  await card(yuki.page, "4242 4242 4242 4242");
  const paid = async () => {
    await arrive(yuki.page, /\/bookings\/rsv_[^/]*$/);
    await yuki.page.locator(".pill", { hasText: "確定" }).first().waitFor();
  };
  await paid();
  await yuki.page.locator("a[href$='/change']").first().click();
  await yuki.page.locator("#check_out").fill(plusDays(arrival, 3));
  await yuki.page.locator(".dates button").click();
  await yuki.page.waitForURL(/check_out=/);
  await yuki.page.locator("#offers button").first().click();
  await arrive(yuki.page, /\/pay$/);
  await card(yuki.page, "4242 4242 4242 4242");
  await paid();
  await shoot(yuki.page, "day-changed");
  await yuki.context.close();

  step("the walk-in checks in, stays longer, pays the difference, and departs early");
  await rico.page.goto(walkIn);
  await rico.page.getByRole("button", { name: "Check in", exact: true }).click();
  await rico.notice("Walter Walk-in is checked in.");
  await choose(rico.page.locator(".booking-top"), "Change the stay");
  await rico.page.locator("#f-check_out").fill(plusDays(today, 3));
  await rico.page.locator(".choice:has(:checked) .total", { hasText: /\+ .*120/ }).waitFor();
  await rico.page.getByRole("button", { name: "Change the stay" }).click();
  await rico.notice("The stay has been changed.");
  await rico.page.goto(walkIn);
  await rico.page.getByText(/^To pay: .*120/).waitFor();
  await rico.page.getByLabel("Amount received").fill("20");
  await rico.page.getByRole("button", { name: "Paid in cash" }).click();
  await rico.page.getByText(/^To pay: .*100/).waitFor();
  await rico.page.getByRole("button", { name: "Paid with the card terminal" }).click();
  await rico.notice(/100.* recorded as paid/);
  assert.equal(await rico.page.getByText(/^To pay: /).count(), 0);
  const receipts = await rico.page.getByRole("link", { name: /^Receipt TEST-R-/ }).evaluateAll((links) => links.map((link) => link.href));
  assert.equal(receipts.length, 3);
  const names = await Promise.all(receipts.map(async (href) => (await rico.page.request.get(href)).headers()["content-disposition"]));
  assert.notEqual(names[0], names[1], "each payment has a receipt of its own");
  await check(rico.page, "booking");
  await navigate(rico.page, "Today");
  await check(rico.page, "today");
  await rico.page.goto(walkIn);
  await choose(rico.page.locator(".booking-top"), "Early departure");
  await rico.page.getByLabel(/No fee: .* to pay out at the desk/).check();
  await check(rico.page, "departure");
  await rico.page.getByRole("button", { name: "Check out early" }).click();
  await rico.notice("Walter Walk-in is checked out early. The remaining nights are on sale again.");

  step("the guest who booked by phone is a no-show, and arrives after all");
  await rico.page.goto(phone);
  await (await choose(rico.page.locator(".booking-top"), "No-show")).getByRole("button", { name: "No-show" }).click();
  await rico.notice("Nora Later is recorded as a no-show.");
  await rico.page.locator(".notice").getByRole("button", { name: "Undo" }).click();
  await rico.notice("Undone.");
  await rico.page.getByRole("button", { name: "Check in", exact: true }).click();
  await rico.notice("Nora Later is checked in.");
  await rico.context.close();

  step("Hanna sets a price for a weekend");
  let friday = plusDays(today, 7);
  while (new Date(friday).getUTCDay() !== 5) friday = plusDays(friday, 1);
  const sunday = plusDays(friday, 2);
  await navigate(hanna.page, "Rates");
  await hanna.page.locator("#f-first").fill(friday);
  await hanna.page.locator("#f-last").fill(plusDays(friday, 1));
  await hanna.page.getByLabel("Price, Flexible").first().fill("199");
  await hanna.page.getByRole("button", { name: "Preview" }).click();
  await hanna.notice("2 nights would change.");
  await check(hanna.page, "rates");
  await hanna.page.getByRole("button", { name: "Save the change" }).click();
  await hanna.notice("The calendar has been updated.");
  await hanna.page.goto(`${desk}/new?check_in=${friday}&check_out=${sunday}`);
  await hanna.page.locator(".choice .total", { hasText: "398" }).first().waitFor();
  await hanna.context.close();
}
