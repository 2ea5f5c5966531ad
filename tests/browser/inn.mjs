// A new user sets up an inn in German: three room types, two seasons, a weekend price, child prices, a deposit and stepped fees.
import { readdirSync, readFileSync } from "node:fs";
import assert from "node:assert/strict";
import { arrive, browser, notice, shoot } from "./browser.mjs";
import { fill, save } from "./forms.mjs";

const { SERVER_URL, SET_UP_LINK } = process.env;

// The words of the pages' messages in one language.
function vocabulary(language) {
  const folder = new URL(`../../actors/ui/locales/${language}/`, import.meta.url);
  const files = readdirSync(folder, { recursive: true }).filter((name) => name.endsWith(".ftl"));
  const source = files.map((name) => readFileSync(new URL(name, folder), "utf8")).join("\n");
  return new Set(source.replace(/^#.*|^[\w-]+ =|\$\w+|\[\w+\]/gm, "").toLowerCase().match(/\p{L}{3,}/gu));
}

const [english, german] = ["en", "de"].map(vocabulary);

// Lists of countries and languages have names that are in no message.
async function look(page, name) {
  await shoot(page, `inn-${name}`);
  const text = await page.locator("main").evaluate((main) => {
    const copy = main.cloneNode(true);
    for (const other of copy.querySelectorAll("[name=in_country], [name=language], [lang], [hreflang], textarea")) other.remove();
    return copy.innerHTML.replace(/<[^>]*>/g, " ");
  });
  assert.deepEqual(text.toLowerCase().match(/\p{L}{3,}/gu).filter((word) => english.has(word) && !german.has(word)), [], name);
}

export async function inn() {
  const { context, page } = await browser({ locale: "de-DE" });
  let saves = 0;
  page.on("response", (answer) => { if (answer.request().method() === "POST" && answer.status() === 303) saves += 1; });
  const step = async (name, fields) => {
    await arrive(page, new RegExp(`/setup/${name}$`));
    await fill(page, fields);
    await look(page, name);
    await save(page);
  };
  await page.goto(SET_UP_LINK);
  await fill(page, { name: "Anna Wirt", email: "anna@gasthof.example", password: "ein langes Kennwort" });
  await page.getByRole("button", { name: "Konto anlegen" }).click();
  await step("hotel", { name: "Gasthof Sonne", contact: "empfang@gasthof.example", address: "Dorfstraße 1", postcode: "82488", city: "Ettal", in_country: "DE" });
  await page.locator("#f-near[aria-invalid]").waitFor();
  await step("hotel", { near: "Garmisch-Partenkirchen" });
  // Back shows the hotel, and does not begin another.
  await page.goto(`${SERVER_URL}/setup/hotel`);
  assert.equal(await page.locator("#f-name").inputValue(), "Gasthof Sonne");
  await page.goBack();
  await page.getByText("Ihr Land verlangt eine zertifizierte Kasse").waitFor();
  await step("country", {});
  await step("rooms", {
    "room_types.0.name": "Einzelzimmer", "room_types.0.sleeps": "1", "room_types.0.numbers": "1-2",
    "room_types.1.name": "Doppelzimmer", "room_types.1.numbers": "3-8",
    "room_types.2.name": "Familienzimmer", "room_types.2.sleeps": "4", "room_types.2.numbers": "9, 10",
  });
  // The usual taxes of the country are only confirmed.
  await arrive(page, /\/setup\/taxes$/);
  const suggested = ["0-name", "0-percent", "1-percent", "1-applies_to"].map((field) => page.locator(`#f-taxes-${field}`).inputValue());
  assert.deepEqual(await Promise.all(suggested), ["USt.", "7", "19", "other"]);
  await step("taxes", {});
  const thursday = new Date(Date.now() + 60 * 86_400_000);
  thursday.setUTCDate(thursday.getUTCDate() + 4 - thursday.getUTCDay());
  const day = (days) => new Date(+thursday + days * 86_400_000).toISOString().slice(0, 10);
  await step("seasons", {
    "seasons.1.name": "Sommer", "seasons.1.valid_from": day(10), "seasons.1.valid_until": day(40),
    "seasons.2.name": "Winter", "seasons.2.valid_from": day(100), "seasons.2.valid_until": day(130),
  });
  const [policy, payment] = ["cancellation_policies.0.cancellation", "payment_terms.0.payment"];
  await step("terms", {
    [`${policy}.free_until_hours`]: "14", [`${policy}.fee_percent`]: "50", [`${policy}.steps.0.hours_before`]: "3", [`${policy}.steps.0.fee_percent`]: "90",
    [`${payment}.due`]: "deposit",
  });
  await page.locator("#f-payment_terms .wrong").waitFor();
  await step("terms", { [`${payment}.percent`]: "30" });
  // The standard price, and those of the weekend, the summer and the winter.
  const prices = [["70", "80", "85", "75"], ["110", "125,50", "140", "120"], ["150", "170", "190", "160"]].flatMap(([standard, ...seasons], room) => [
    [`prices.${room}.amount`, standard], ...seasons.map((amount, season) => [`prices.${room}.seasons.${season}.amount`, amount]),
  ]);
  await step("prices", {
    ...Object.fromEntries(prices),
    "child_amounts.0.below_age": "6", "child_amounts.0.amount": "10", "child_amounts.1.below_age": "14", "child_amounts.1.amount": "25",
  });
  await arrive(page, /\/setup\/payments$/);
  assert(saves <= 12, `${saves} saves`);

  await page.goto(`${SERVER_URL}/desk`);
  await arrive(page, /^\/desk\/htl_/);
  const [desk, hotel] = page.url().match(/.*\/(htl_\w+)/);
  const shown = async (from, to, party) => {
    await page.goto(`${SERVER_URL}/hotels/${hotel}?check_in=${day(from)}&check_out=${day(to)}&${party}`);
    for (const terms of await page.locator(".rooms summary").all()) await terms.click();
    return (await page.locator(".rooms").innerText()).replaceAll("\u00a0", " ");
  };
  const weekend = await shown(0, 2, "adults=2");
  for (const text of ["235,50 €", "320,00 €", "70,65 €", "117,75 €", "211,95 €"]) assert(weekend.includes(text), weekend);
  assert.match(await shown(11, 13, "adults=2&children=4,9"), /450,00 €/);
  assert.match(await shown(102, 103, "adults=1"), /75,00 €/);

  // A season keeps its prices under another name, so it cannot take that of a season with other prices.
  await page.goto(`${desk}/hotel/seasons`);
  await save(page, { "seasons.1.name": "Winter" });
  await page.locator(".wrong", { hasText: "verschiedene Preise" }).waitFor();
  await save(page, { "seasons.1.name": "Hochsaison" });
  await notice(page, "Gespeichert.");
  assert.match(await shown(11, 13, "adults=2"), /280,00 €/);
  for (const subject of ["", "location", "front-desk", "rate-plans", "promotions", "invoicing"]) {
    await page.goto(`${desk}/hotel${subject && "/"}${subject}`);
    await look(page, `desk-${subject}`);
  }
  await context.close();
}
