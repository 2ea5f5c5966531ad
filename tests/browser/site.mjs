// A manager describes a room, translates it and gives the site a logo and a colour. A guest books from the widget on another site.
import { createServer } from "node:http";
import assert from "node:assert/strict";
import { accessible, arrive, browser, notice, shoot } from "./browser.mjs";
import { paintsAlone, paintsSoon } from "./first-screen.mjs";
import { manager } from "./selling.mjs";
import { card, download, inDays, mailed } from "./steps.mjs";

const { PROFILE, SERVER_URL } = process.env;

// A PNG file with a word on it.
async function picture(page, word, width, height, background) {
  const url = await page.evaluate(([word, width, height, background]) => {
    const canvas = Object.assign(document.createElement("canvas"), { width, height });
    const pen = canvas.getContext("2d");
    pen.fillStyle = background;
    pen.fillRect(0, 0, width, height);
    Object.assign(pen, { fillStyle: "#7a1f3d", font: `bold ${height / 2}px serif`, textAlign: "center", textBaseline: "middle" });
    pen.fillText(word, width / 2, height / 2);
    return canvas.toDataURL();
  }, [word, width, height, background]);
  return { name: `${word}.png`, mimeType: "image/png", buffer: Buffer.from(url.split(",")[1], "base64") };
}

// Returns the code of the link and of the widget.
async function setUp(page, hotel) {
  const desk = `${SERVER_URL}/desk/${hotel}`;
  const press = (name, within = page) => Promise.all([page.waitForEvent("load"), within.getByRole("button", { name, exact: true }).click()]);
  await paintsAlone(page, desk);
  await page.goto(`${desk}/hotel/room-types`);
  await page.getByRole("link", { name: "Triple" }).click();
  for (const [label, value] of [["Description", "Under the roof, facing the lake."], ["Size in m²", "24"], ["King", "1"], ["Single", "20"]]) {
    await page.getByLabel(label, { exact: true }).fill(value);
  }
  for (const amenity of ["Balcony", "TV"]) await page.getByLabel(amenity).check();
  await press("Save");
  await page.locator(".cells .wrong").waitFor();
  await page.getByLabel("Single").fill("2");
  await shoot(page, "site-desk-room");
  await press("Save");
  await notice(page, "Saved.");

  await page.goto(`${desk}/photos`);
  await page.getByLabel("Shows").selectOption({ label: "Triple" });
  // Phones append a video. The browser sends the photo without it.
  const bed = await picture(page, "Bed", 900, 600, "#d9c7a8"), upload = page.waitForRequest((request) => request.method() === "POST");
  bed.buffer = Buffer.concat([bed.buffer, Buffer.alloc(1 << 20)]);
  await page.getByLabel("Files").setInputFiles([bed, await picture(page, "Bath", 900, 600, "#a8c7d9")]);
  await press("Add");
  await notice(page, "The photos were added.");
  assert(parseInt(await (await upload).headerValue("content-length")) < 1 << 20);
  await shoot(page, "site-desk-photos");
  await page.goto(`${desk}/photos`);
  await page.getByLabel("Files").setInputFiles(await picture(page, "Lake", 1600, 1000, "#a8d9c7"));
  await press("Add");
  await notice(page, "The photo was added.");

  await page.goto(`${desk}/hotel/translations?to=de`);
  await page.getByLabel("Triple").fill("Dreibettzimmer");
  await page.getByLabel("Under the roof").fill("Unter dem Dach, mit Blick auf den See.");
  await page.getByLabel("Flexible").fill("Flexibler Tarif");
  await page.getByLabel("Language of the originals").selectOption("en");
  await press("Save");
  await notice(page, "Saved.");
  await shoot(page, "site-desk-translations");

  await page.goto(`${desk}/hotel/mails`);
  await page.getByLabel("Keys and door codes").fill("The key is in the box by the door.");
  await page.locator(".letter", { hasText: "The key is in the box" }).waitFor();
  await press("Save");
  await notice(page, "Saved.");
  await shoot(page, "site-desk-mails");

  await page.goto(`${desk}/hotel/website`);
  await page.getByLabel("Logo file").setInputFiles(await picture(page, "Lac", 300, 120, "transparent"));
  await press("Upload");
  await notice(page, "The logo was saved.");
  // Too light for text: axe checks the shades that the pages use.
  await page.getByLabel("Use our own colour").check();
  await page.getByLabel("Colour of buttons").fill("#ff5c8a");
  await press("Save");
  await page.getByRole("button", { name: "Show prices" }).waitFor();
  await shoot(page, "site-desk-website");
  return `${await page.locator("#link").inputValue()} ${await page.locator("#widget").inputValue()}`;
}

export async function site() {
  const desk = await browser();
  const code = await setUp(desk.page, await manager(desk.page));
  await desk.context.close();

  const { context, page } = await browser({ locale: "de-DE", viewport: { width: 390, height: 844 } }, `${PROFILE}-guest`);
  // The colour was the last change.
  const colours = await (await fetch(`${SERVER_URL}/colours/ff5c8a.css`)).text();
  for (let tries = 0; ; tries++) {
    await page.goto(SERVER_URL);
    if ((await page.locator("style").textContent()).endsWith(colours)) break;
    assert(tries < 300, "the site never took the colour");
    await page.waitForTimeout(100);
  }
  await paintsSoon(page, `${SERVER_URL}/`);
  assert.match(await page.locator(".hotel-hero img").first().getAttribute("src"), /\/400\.jpg$/);
  assert.equal(await page.title(), "Inn by the Lake");
  await page.getByText("Mehr zum Zimmer").click();
  const room = await page.locator(".room-facts").innerText();
  for (const text of ["Dreibettzimmer", "24\u00a0m² · 1 Kingsize-Bett · 2 Einzelbetten", "mit Blick auf den See", "Balkon · TV"]) assert(room.includes(text), room);
  await page.getByRole("button", { name: "Alle Fotos (2)" }).click();
  assert.equal(await page.getByRole("dialog").getByRole("img").count(), 2);
  await accessible(page, "site-photos");
  await page.getByRole("button", { name: "Schließen" }).click();
  await shoot(page, "site-home");
  // On a phone, the calendar's bar stays at the top only as long as there are days below it.
  await page.setViewportSize({ width: 390, height: 664 });
  await page.locator("#calendar").evaluate((calendar) => {
    calendar.open = true;
    calendar.lastElementChild.scrollIntoView({ behavior: "instant" });
  });
  const [bar, help] = [await page.locator("#calendar .pages").boundingBox(), await page.locator("#calendar > p").boundingBox()];
  assert(bar.y + bar.height <= help.y, "the calendar's bar covers its help");

  const other = createServer((_, response) => {
    response.writeHead(200, { "Content-Type": "text/html", "Content-Security-Policy": `default-src 'self'; script-src ${SERVER_URL}` });
    response.end(`<!doctype html><html lang="de"><title>Annecy</title><main><h1>Annecy</h1>${code}</main>`);
  }).unref();
  await new Promise((listening) => other.listen(0, "127.0.0.1", listening));
  const elsewhere = `http://localhost:${other.address().port}/`;
  await page.goto(elsewhere);
  await page.getByRole("link", { name: "Book now" }).click();
  await arrive(page, /^\/hotels\/htl_/);
  await page.goto(elsewhere);
  await page.locator("[name=check_in]").fill(inDays(30));
  await page.locator("[name=guests]").fill("3");
  await shoot(page, "site-widget");
  await page.getByRole("button", { name: "Preise anzeigen" }).click();
  await arrive(page, /^\/hotels\/htl_/);
  assert.equal(await page.locator("#check_out").inputValue(), inDays(31));
  await page.locator("button[name=offer]").first().click();
  await arrive(page, /\/checkout/);
  await page.getByText("Dreibettzimmer, Flexibler Tarif").waitFor();
  await page.locator("#f-name").fill("Gerda Gast");
  await page.locator("#f-email").fill("gerda@guest.example");
  await card(page, "4242 4242 4242 4242");
  await arrive(page, /\/bookings\/rsv_[^/]*$/);
  await page.locator(":focus > h1", { hasText: "bestätigt" }).waitFor();
  assert.match(await page.locator("main").innerText(), /3 Gäste/);
  await shoot(page, "site-booking");
  const logo = await page.locator(".mark img").getAttribute("src");
  assert((await download(page, "Bestätigung")).bytes.includes("/XObject << /Logo"), "the confirmation has no logo");
  await mailed("gerda@guest.example", logo);
  await context.close();
}
