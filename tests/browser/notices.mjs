// After an action, its message is in view and has the focus: on a phone, with and without JavaScript.
import assert from "node:assert/strict";
import { accessible, arrive, browser } from "./browser.mjs";
import { administrator, manager } from "./selling.mjs";
import { card, choose, inDays, who } from "./steps.mjs";

const { PROFILE, SERVER_URL } = process.env;
const viewport = { width: 390, height: 664 };

// Waits until `element` is on the screen. Without JavaScript, a page cannot wait for this itself.
async function inView(element) {
  let box;
  for (let tries = 0; tries < 100; tries++) {
    box = await element.boundingBox();
    if (box.y >= 0 && box.y + Math.min(box.height, 120) <= viewport.height + 1) return;
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
  assert.fail(`“${await element.textContent()}” is at ${box.y}`);
}

// The message with this text has the focus and is on the screen, also after the page's scripts have run.
async function seen(page, text) {
  await page.getByText(text).first().waitFor();
  await page.waitForLoadState();
  const message = page.locator(":focus", { hasText: text });
  await message.waitFor({ timeout: 10_000 });
  await inView(message);
}

// The error of a field is its description, so the field has the focus.
async function seenAtField(page, id) {
  await page.locator(`#${id}[aria-invalid]:focus`).waitFor();
  await inView(page.locator(`#${id}-note`));
}

// The checkout has what `who` has typed into an earlier one, and its address has none of it.
async function hasTyped(page) {
  await page.waitForLoadState();
  const typed = await Promise.all(["name", "email", "requests"].map((name) => page.locator(`#f-${name}`).inputValue()));
  assert.deepEqual(typed, ["Łucja Żółć", "late@guest.example", "A quiet room, please."]);
  assert.deepEqual([...new URL(page.url()).searchParams.keys()], ["offer"]);
}

async function guest(page, hasScripts, hotel, api, day) {
  const stay = (from, nights) => `check_in=${inDays(day + from)}&check_out=${inDays(day + from + nights)}`;
  const toCheckout = async (query) => {
    await page.goto(`${SERVER_URL}/hotels/${hotel}?${query}#rooms`);
    await page.locator("button[name=offer]").first().click();
    await arrive(page, /\/checkout/);
  };
  const pay = async (number, testCard) => {
    if (hasScripts) return card(page, number);
    await page.locator("#f-payment_method").selectOption(testCard);
    await page.locator(".pay-line .button").click();
  };

  // A refused search, whose form leads to the middle of the page.
  await page.goto(`${SERVER_URL}/hotels/${hotel}?${stay(0, 2)}`);
  await page.locator("#check_out").fill(inDays(day + 1));
  if (hasScripts) {
    await page.getByText("the minimum stay is 2 nights").waitFor();
    assert.equal(
      await page.locator(":focus").getAttribute("id"),
      "check_out",
      "prices that update in place leave the focus",
    );
  }
  await page.locator("button[name=refresh]").click();
  await page.waitForURL(/refresh=/);
  await seen(page, "the minimum stay is 2 nights");
  if (hasScripts) await accessible(page, "unavailable");
  await page.locator(`#prices button[value="${stay(0, 2)}"]`).click();
  await page.locator("button[name=offer]").first().waitFor();

  // The error of a field, and then the last room goes to somebody else.
  await toCheckout(stay(0, 2));
  await who(page, "late@guest");
  await pay("4242 4242 4242 4242", "pm_card_visa");
  await seenAtField(page, "f-email");
  const {
    items: [{ offer }],
  } = await api("GET", `/v1/hotels/${hotel}/offers?${stay(0, 2)}`);
  await api("POST", "/v1/reservations", { offer, guest: { name: "Fay Faster", email: "fay@guest.example" } });
  await who(page, "late@guest.example");
  await pay("4242 4242 4242 4242", "pm_card_visa");
  await seen(page, /sold out.*Nothing was charged/);

  // The failure of a form: a declined card.
  await toCheckout(stay(5, 2));
  if (hasScripts) await hasTyped(page);
  await who(page, "late@guest.example");
  await pay("4000 0000 0000 0002", "pm_card_visa_chargeDeclined");
  await seen(page, /declined the card.*Nothing was charged/);

  if (!hasScripts) return;
  // The form of a booking that was made is forgotten. That of the next one is kept during a visit to the sign-in's page.
  await toCheckout(stay(8, 2));
  await page.waitForLoadState();
  assert.equal(await page.locator("#f-requests").inputValue(), "");
  await who(page, "late@guest.example");
  await page.getByRole("link", { name: "Sign in" }).click();
  await arrive(page, /\/sign-in/);
  await page.goto(SERVER_URL + new URL(page.url()).searchParams.get("next"));
  await hasTyped(page);

  // The field that was tapped decides which date the calendar asks for.
  await page.goto(`${SERVER_URL}/hotels/${hotel}?${stay(10, 2)}`);
  await page.locator("#check_out").click();
  await page.getByText("Now select your check-out date").waitFor();
  await page.locator("#check_in").click();
  await page.getByText("Select your check-in date.").waitFor();
  await page.locator("#check_out").click();
  await page.getByText("Now select your check-out date").waitFor();
  await page.locator(`#day-${inDays(day + 14)}`).click();
  await page.locator(".price", { hasText: "€400.00" }).waitFor();
  assert.equal(await page.locator("#check_in").inputValue(), inDays(day + 10));
}

async function clerk(page, hasScripts, hotel, day) {
  const press = (name) => page.getByRole("button", { name, exact: true }).first().click();
  const desk = `${SERVER_URL}/desk/${hotel}`;

  // A form at the desk, and the confirmation after its redirect.
  await page.goto(`${desk}/new?check_in=${inDays(day)}&nights=2`);
  await page.locator("#f-name").fill("Carla Caller");
  await page.locator("#f-email").fill("carla@guest");
  await page.locator("label.pay:has([value=later])").click();
  await press("Book");
  // This long form has a summary of its errors. Its script goes on to the first of them.
  await (hasScripts ? seenAtField(page, "f-email") : seen(page, "Please check the marked fields"));
  await page.locator("#f-email").fill("");
  await press("Book");
  await seen(page, "The booking for Carla Caller is confirmed.");

  // With scripts, a booking changes in place.
  await press("Paid in cash");
  await seen(page, "recorded as paid");
  if (hasScripts) {
    await page.keyboard.press("Tab");
    assert.equal(await page.locator("#money :focus, #money:focus").count(), 1, "Tab leads back to the card");
  }

  // A refused dialog is shown again. Without scripts, its preview is a page.
  const discount = await choose(page.locator("#folio"), "Give a discount");
  await discount.getByLabel("Reason").fill("Noise");
  for (const amount of ["much", "20"]) {
    await discount.getByLabel("Discount").fill(amount);
    if (!hasScripts) await press("Preview");
    await press("Post the discount");
    if (amount === "20") break;
    await seenAtField(page, "f-amount-discount");
    assert.equal(await discount.getByLabel("Reason").inputValue(), "Noise");
  }
  await seen(page, "Posted to the folio. Bill total €180.00");

  // The tab of an action stays.
  await page.getByRole("link", { name: "Emails" }).click();
  await choose(page.locator("#mails"), "Change language");
  await press("Save");
  await seen(page, "language was changed");
  assert(await page.locator("#mails").isVisible());

  // A preview, and the save of a form at the end of a long page.
  await page.goto(`${desk}/rates?from=${inDays(day + 3)}`);
  await page.getByLabel("Price, Flexible").first().fill("140");
  await press("Preview");
  await seen(page, "would change");
  await press("Save the change");
  await page.locator("main > .notice[role=status]:focus").waitFor();
  await inView(page.locator(":focus"));
}

export async function notices() {
  const staff = await browser({ viewport });
  const flexible = {
    name: "Flexible",
    amount: 10000,
    cancellation: { free_until_hours: 24, fee_percent: 100 },
    restrictions: [{ min_stay: 2 }],
  };
  const hotel = await manager(staff.page, {
    room_types: [{ name: "Double", sleeps: 2, rooms: 1, rate_plans: [flexible] }],
  });
  const api = await administrator(staff.page);
  await clerk(staff.page, true, hotel, 120);
  const cookies = await staff.context.cookies();
  await staff.context.close();

  for (const [hasScripts, day] of [
    [true, 30],
    [false, 60],
  ]) {
    // Without scripts, Playwright cannot wait for the end of a smooth scroll.
    const { context, page } = await browser(
      { viewport, javaScriptEnabled: hasScripts, reducedMotion: hasScripts ? null : "reduce" },
      `${PROFILE}-${day}`,
    );
    await guest(page, hasScripts, hotel, api, day);
    if (!hasScripts) {
      await context.addCookies(cookies);
      await clerk(page, false, hotel, 150);
    }
    await context.close();
  }
}
