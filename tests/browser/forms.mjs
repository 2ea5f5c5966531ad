// Fills in the forms of the hotel's settings, by the names of their fields.

// A text is typed or chosen, and `true` or `false` ticks a box. Rows are added and details opened as a user would.
export async function fill(page, fields) {
  await page.waitForLoadState();
  for (const [name, value] of Object.entries(fields)) {
    const field = page.locator(`[name="${name}"]`).first();
    const list = name.match(/^(.*)\.\d+\./)?.[1];
    if (list && !(await field.count())) {
      await page.locator(`#f-${list.replaceAll(".", "-")}-add`).click();
    }
    const closed = page.locator("details:not([open])", { has: field });
    if (await closed.count()) await closed.locator("> summary").click();
    if (typeof value === "boolean") await field.setChecked(value);
    else if (await field.evaluate((element) => element.tagName === "SELECT")) await field.selectOption(value);
    else await field.fill(value);
  }
}

export async function save(page, fields = {}) {
  await fill(page, fields);
  await Promise.all([page.waitForEvent("load"), page.locator("form.settings .actions button").click()]);
}
