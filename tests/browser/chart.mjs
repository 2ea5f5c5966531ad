// A part of the week: the tape chart by mouse, keyboard and finger. Anton has room 1, and Mona room 2.
import assert from "node:assert/strict";
import { notice, shoot } from "./browser.mjs";

export const bar = (page, name) => page.locator("a.stay", { hasText: name });

export async function chart(page) {
  const dialog = page.getByRole("dialog");
  const row = (number) => page.locator("tr[data-room]").nth(number - 1);
  const isIn = (name, number) => bar(page.locator(".tape:not([aria-busy]) tr[data-room]").nth(number - 1), name).waitFor();
  const press = (name) => page.getByRole("button", { name, exact: true }).click();
  const keys = async (name, key) => { await bar(page, name).press(key); await page.keyboard.press("Enter"); };
  const way = async (name, number) => {
    const [from, to] = [await bar(page, name).boundingBox(), await row(number).boundingBox()];
    return [from, to].map(({ y }) => ({ x: from.x + 20, y: y + 12 }));
  };
  await page.evaluate(() => { window.lastRow = [...document.querySelectorAll("tr[data-room]")].at(-1); });

  const [from, to] = await way("Mona", 4);
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, to.y, { steps: 4 });
  await page.mouse.up();
  await isIn("Mona", 4);
  await press("Undo");
  await isIn("Mona", 2);

  for (const [key, number] of [["ArrowUp", 1], ["ArrowDown", 2]]) {
    await keys("Mona", key);
    await dialog.getByText("Anton Arriving").waitFor();
    if (number === 1) await shoot(page, "desk-move");
    await press("Swap rooms");
    await isIn("Mona", number);
    await isIn("Anton", 3 - number);
  }

  const screen = await page.context().newCDPSession(page);
  const touch = (type, ...touchPoints) => screen.send("Input.dispatchTouchEvent", { type, touchPoints });
  const [held, dropped] = await way("Mona", 3);
  await touch("touchStart", held);
  await page.locator(".lifted").waitFor();
  await touch("touchMove", dropped);
  await touch("touchEnd");
  await isIn("Mona", 3);

  await keys("Mona", "Shift+ArrowRight");
  await dialog.getByText("+ €100.00").waitFor();
  await shoot(page, "desk-change");
  await press("Change the stay");
  await notice(page, "The stay has been changed.");

  await row(6).locator("td").last().click();
  await dialog.getByLabel("Agreed price").fill("85");
  await dialog.getByText("€85.00 instead of €100.00").waitFor();
  await dialog.getByLabel("Name", { exact: true }).fill("Nora New");
  await shoot(page, "desk-chart-new");
  await press("Book");
  await isIn("Nora", 6);
  await press("Close");
  // On a phone, a bar of one night with a balance still shows its name.
  const size = page.viewportSize();
  await page.setViewportSize({ width: 390, height: 844 });
  assert(await bar(page, "Nora").evaluate((one) => one.scrollWidth <= one.clientWidth), "the name is cut off");
  await page.setViewportSize(size);
  assert(await page.evaluate(() => window.lastRow?.isConnected), "the chart was left, or an unchanged row was replaced");
}
