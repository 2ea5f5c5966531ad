// A week of an inn with 14 rooms. It numbers them, imports its bookings, and works with the tape chart, the bill, housekeeping and reports.
import assert from "node:assert/strict";
import { act, browser, notice, shoot } from "./browser.mjs";
import { bar, chart } from "./chart.mjs";
import { guests } from "./guests.mjs";
import { administrator, manager } from "./selling.mjs";
import { download, inDays, navigate } from "./steps.mjs";

const { SERVER_URL } = process.env;

const type = (name, rooms, amount) => ({ name, sleeps: 2, rooms, rate_plans: [{ name: "Flexible", amount, cancellation: { free_until_hours: 24, fee_percent: 100 } }] });
const press = (page, name) => act(page, page.getByRole("button", { name }).first());

// Without leaving Today: a minibar item in two clicks, and payment, invoice and check-out in three.
async function depart(page) {
  const [today, panel, guest] = [page.url(), page.locator("#panel"), page.getByRole("link", { name: "Lena Leaving", exact: true })];
  const lemonade = panel.getByRole("button", { name: /^Lemonade/ });
  await act(page, guest);
  await panel.getByLabel("New note").fill("Not saved yet");
  await lemonade.hover();
  const place = await lemonade.boundingBox();
  await act(page, lemonade);
  await panel.getByText("To pay: €224.50").waitFor();
  assert.deepEqual(await panel.locator(":focus").boundingBox(), place, "the button keeps its place and the focus");
  assert.equal(await panel.getByLabel("New note").inputValue(), "Not saved yet");
  // The second click comes before the answer to the first.
  await panel.locator(".articles button").evaluateAll((buttons) => buttons.forEach((button) => button.click()));
  await panel.getByText("To pay: €231.00").waitFor();
  await shoot(page, "desk-bill");
  await page.keyboard.press("Escape");
  assert(await guest.evaluate((link) => link === document.activeElement));

  await act(page, page.getByRole("link", { name: /^Pay and check out/ }));
  await page.getByRole("button", { name: "Paid by bank transfer" }).first().evaluate((button) => { button.click(); button.click(); });
  await page.locator("[aria-busy=true]").first().waitFor({ state: "detached" });
  await press(page, "Invoice and check out");
  await notice(page, "Lena Leaving is checked out.");
  assert.equal(await panel.locator(".notice:focus").count(), 1, "the message has the focus");
  await download(page, /^TEST-INV-/, "#invoices");
  assert.equal(page.url(), today);
  await press(page, /^Close$/);
}

export async function week() {
  const { page } = await browser();
  const hotel = await manager(page, { vat_id: "FR40303265045", articles: [{ name: "Lemonade", amount: 450 }, { name: "Water", amount: 200 }], room_types: [type("Double", 13, 10000), type("Suite", 1, 18000)] });
  const [api, desk] = [await administrator(page), `${SERVER_URL}/desk/${hotel}`];
  // The days of this journey count from the test clock's noon, whenever it runs.
  const start = Date.parse(inDays(2));
  const day = (days) => new Date(start + days * 86_400_000).toISOString().slice(0, 10);
  await api("POST", "/v1/test-clocks", { hotel_id: hotel, now: `${day(0)}T12:00:00Z` });

  await page.goto(`${desk}/rooms`);
  for (const [name, numbers] of [["Double", "1-13"], ["Suite", "20"]]) {
    await page.getByLabel(`New numbers for ${name}`).fill(numbers);
    await press(page, `Add to ${name}`);
  }
  await shoot(page, "desk-rooms");

  await page.goto(`${desk}/import`);
  const row = (id, name, from, to, status, room = "") => [id, day(from), day(to), "Double", 2, `${(to - from) * 110},00`, status, name, room, "DE"].join(";");
  const rows = [row(1, "Paula Past", -4, -1, "checked_out"), row(2, "Lena Leaving", -2, 0, "checked_in", 1), row(3, "Anton Arriving", 0, 3, "confirmed", 1), row(4, "Mona Moving", 2, 5, "confirmed", 2)];
  const file = ["reference;Coming;check_out;room_type;adults;total;status;name;room;country", ...rows].join("\r\n");
  await page.getByLabel("CSV file").setInputFiles({ name: "old.csv", mimeType: "text/csv", buffer: Buffer.from(file) });
  await press(page, "Preview");
  await notice(page, "Some things in the file are not clear");
  await page.getByLabel("Arrival").selectOption("Coming");
  await press(page, "Continue");
  await shoot(page, "desk-import");
  await press(page, "Import 4 reservations");
  await notice(page, "4 reservations imported.");
  await page.getByRole("link", { name: "Continue" }).click();
  await page.waitForURL(/\/chart/);

  await chart(page);

  // The open chart shows a portal's bookings, of which the second finds no room.
  const suite = (await api("GET", `/v1/hotels/${hotel}`)).room_types[1].id;
  for (const name of ["Pia Portal", "Otto Over"]) {
    const stays = [{ room_type_id: suite, check_in: day(4), check_out: day(6), adults: 2, total: { amount: 34000, currency: "EUR" } }];
    await api("PUT", `/v1/hotels/${hotel}/channel-reservations/portal/${name[0]}`, { revision: 1, status: "confirmed", guest: { name }, stays, paid_at_channel: true });
  }
  await bar(page, "Otto Over").waitFor();
  await shoot(page, "desk-chart");
  await page.goto(desk);
  await page.getByText("Suite: 1 room too few").first().waitFor();
  await shoot(page, "desk-tasks");

  await page.goto(desk);
  await depart(page);
  await press(page, /^Check in/);
  await notice(page, "Room 1 is dirty.");
  await navigate(page, "Housekeeping");
  await page.getByText("Arrival today").waitFor();
  await shoot(page, "desk-housekeeping");
  await press(page, /Mark as clean ?: Room 1$/);
  await page.goto(desk);
  await press(page, /^Check in/);
  await notice(page, "Anton Arriving is checked in.");

  await guests(page, { desk, day, press, advance: (now) => api("POST", `/v1/test-clocks/${hotel}/advance`, { now }) });

  await page.goto(`${desk}/reports?from=${day(-7)}&to=${day(7)}`);
  await shoot(page, "desk-reports");
  await page.locator("a[href$='table=payments']").click();
  assert.match(await page.getByRole("row", { name: /^Bank transfer/ }).innerText(), /€631\.00/);
  await download(page, "PDF", "main");
}
