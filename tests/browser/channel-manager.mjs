// A manager connects Beds24 with only what the pages say. A portal's booking arrives, and a difference and a failure are shown.
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { arrive, browser, notice, shoot } from "./browser.mjs";
import { administrator, manager } from "./selling.mjs";
import { inDays, navigate } from "./steps.mjs";

const { BEDS24_URL } = process.env;

// Acts at Beds24, as the hotel or a portal.
async function beds24(name, body = {}) {
  const answer = await fetch(`${BEDS24_URL}/control/${name}`, { method: "POST", body: JSON.stringify(body) });
  if (!answer.ok) assert.fail(`${name}: ${await answer.text()}`);
  return answer.json();
}

async function until(what, isDone) {
  for (const end = Date.now() + 120_000; !(await isDone()); await sleep(500)) assert(Date.now() < end, `timed out: ${what}`);
}

const press = (page, role, name) => Promise.all([page.waitForEvent("load"), page.getByRole(role, { name, exact: true }).first().click()]);
const has = async (page, text) => (await page.locator("main").innerText()).includes(text);
const reloadUntil = (page, text) => until(text, async () => (await has(page, text)) || !(await page.reload()));
const chosen = (room) => room.locator("select").evaluateAll((all) => all.map((select) => select.selectedOptions[0].text));

// Pastes a code with exactly the scopes that the page lists.
async function connect(page) {
  const listed = async (label) => (await page.locator(".steps ul li", { hasText: label }).locator("b").innerText()).split(", ");
  const [read, written] = [await listed("Read:"), await listed("Read and write:")];
  const scopes = [...read, ...written].map((scope) => `read:${scope}`).concat(written.map((scope) => `write:${scope}`));
  await page.getByLabel("Invite code").fill(` ${(await beds24("invite", { scopes })).code} `);
  await press(page, "button", "Connect");
}

export async function channelManager() {
  const { context, page } = await browser();
  const plan = (name, amount) => ({ name, amount, cancellation: { fee_percent: 100 } });
  const hotel = await manager(page, {
    room_types: [
      { name: "Double", sleeps: 2, rooms: 4, rate_plans: [plan("Flexible", 12000), plan("Non-refundable", 10550)] },
      { name: "Suite", sleeps: 4, rooms: 1, rate_plans: [plan("Flexible", 24000)] },
    ],
  });
  const rules = (...names) => names.map((name, index) => ({ id: index + 1, name, priceFor: { type: "maxCapacity" } }));
  await beds24("settings", { creditLimit: 1000 });
  await beds24("property", { name: "Town flat", currency: "EUR", roomTypes: [{ name: "Flat", qty: 1, maxPeople: 2 }] });
  const property = await beds24("property", {
    name: "Inn by the Lake", currency: "EUR", roomTypes: [
      { name: "Double Room", qty: 4, maxPeople: 2, priceRules: rules("Non refundable", "Flexible rate", "Weekly") },
      { name: "Attic", qty: 1, maxPeople: 5, priceRules: rules("Standard") },
    ],
  });
  const roomId = property.roomTypes[0].id, day = inDays(5);
  const night = async () => (await beds24("calendar", { roomId, from: day, to: day }))[0];

  await navigate(page, "Channels");
  await press(page, "link", "Channel manager");
  await notice(page, "has not been tried against the live service");
  await page.getByLabel("Invite code").fill("mistyped");
  await press(page, "button", "Connect");
  await reloadUntil(page, "Beds24 has refused the invite code");
  await shoot(page, "desk-channel-code");
  await connect(page);
  // A slow exchange leads there by way of the status.
  if (!page.url().endsWith("/mapping")) await press(page, "link", "Rooms and rates");

  const [double, attic] = ["Double Room", "Attic"].map((name) => page.getByRole("group", { name }));
  assert.deepEqual(await chosen(double), ["Double", "Non-refundable", "Flexible", "Not mapped"]);
  assert.deepEqual(await chosen(attic), ["Not mapped"]);
  await attic.getByLabel("Room type").selectOption("Suite");
  await attic.getByLabel("Standard").waitFor();
  assert.deepEqual(await chosen(attic), ["Suite", "Flexible"]);
  await shoot(page, "desk-channel-mapping");
  await press(page, "button", "Save and preview");
  await arrive(page, /\/preview$/);
  assert.match(await page.getByRole("row", { name: "Non refundable" }).innerText(), /105\.50/);
  await notice(page, "At Beds24 this room sleeps 5");
  await shoot(page, "desk-channel-preview");
  assert(!(await night()).price1, "nothing is sent before the connection is on");
  // Writing back what the API has read changes nothing, so the page's button still applies.
  const api = await administrator(page), path = `/v1/hotels/${hotel}/channel-connection`;
  const read = await api("GET", path);
  assert.deepEqual(await api("PATCH", path, read), read);

  await press(page, "button", "Switch on");
  await notice(page, "The connection is on.");
  await page.locator("dl", { hasText: "Everything is sent", hasNotText: "In progress" }).waitFor();
  const { numAvail, price1, price2 } = await night(), status = page.url();
  assert.deepEqual([numAvail, price1, price2], [4, 105.5, 120]);

  const replaced = await page.getByLabel("Webhook address").inputValue();
  await press(page, "button", "Replace the key");
  await notice(page, "The old address no longer works. Enter the new one in Beds24.");
  const url = await page.getByLabel("Webhook address").inputValue();
  const answers = await Promise.all([url, url.slice(0, -1), replaced].map((address) => fetch(address, { method: "POST", body: "{}" })));
  assert.deepEqual(answers.map((answer) => answer.status), [204, 404, 404]);
  await beds24("webhook", { propertyId: property.id, url });
  await beds24("book", { channel: "booking", reference: "4711", rooms: [{ roomId, arrival: day, departure: inDays(7), firstName: "Paula", lastName: "Portal" }] });
  await navigate(page, "Bookings");
  await reloadUntil(page, "Paula Portal");

  await beds24("edit", { roomId, calendar: [{ from: day, to: day, price2: 12 }] });
  await page.goto(status);
  await press(page, "button", "Compare now");
  await reloadUntil(page, "Flexible rate: €120.00 here, €12.00 at Beds24");
  await until("the price to be corrected", async () => (await night()).price2 === 120);
  assert.equal((await night()).numAvail, 3);

  const isInStatus = async () => JSON.stringify((await api("GET", "/v1/cluster")).attention).includes(hotel);
  assert(!(await isInStatus()));
  await beds24("revoke", { refreshTokens: true });
  await press(page, "button", "Compare now");
  await reloadUntil(page, "The access to Beds24 was revoked");
  await shoot(page, "desk-channel-status");
  await until("the failure to be in the cluster's status", isInStatus);

  await press(page, "link", "Enter a new code");
  await connect(page);
  await until("the failure to end", async () => !(await isInStatus()));
  await page.goto(`${status}?lang=de`);
  await reloadUntil(page, "Alles gesendet");
  await page.getByText("Verbindung ändern oder beenden").click();
  await shoot(page, "desk-channel-status-de");
  await press(page, "button", "Trennen");
  await notice(page, "Beds24 ist getrennt.");
  await context.close();
}
