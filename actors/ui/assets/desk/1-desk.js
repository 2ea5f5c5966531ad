// Enhancements only: the front desk works without this script. The desk's scripts are one module, and share the first two names.

// Gives the message of an action the focus. From there, Tab leads through the buttons of the messages to `next`.
function announce(message, next) {
  message.tabIndex = -1;
  message.focus({ preventScroll: true });
  const box = message.parentElement;
  box.onkeydown = (event) => {
    const edge = event.shiftKey ? message : ([...box.querySelectorAll("a, button")].at(-1) ?? message);
    if (event.key !== "Tab" || event.target !== edge || !next?.isConnected) return;
    event.preventDefault();
    next.focus();
  };
}

// The dialogs of actions (booking/controls.html). Most are in the page. One more shows any form that is a page of its own.
const dialogs = (() => {
  const frame = document.getElementById("dialog");

  // A menu gives way to what its entry opens, and its button gets the focus back afterwards.
  function leave(entry) {
    const menu = entry.closest(".action-menu");
    if (menu?.matches(":popover-open")) menu.hidePopover();
    (menu?.previousElementSibling ?? entry).focus({ preventScroll: true });
  }

  function focusIn(dialog) {
    const fields = [...dialog.querySelectorAll("input, select, textarea")].filter((field) => field.checkVisibility());
    (dialog.querySelector("[autofocus], [role=alert]") ?? fields[0] ?? dialog.querySelector("button")).focus();
  }

  function open(dialog, entry = document.querySelector(`[commandfor="${dialog.id}"][command=show-modal]`)) {
    // The server opens that of a refused form, but cannot make it modal.
    dialog.removeAttribute("open");
    leave(entry);
    dialog.showModal();
    focusIn(dialog);
    preview(dialog);
  }

  function preview(dialog) {
    window.htmx?.process(dialog);
    dialog.querySelector("[hx-post].preview")?.dispatchEvent(new Event("dialog-opened"));
  }

  // Shows the form of a page. `send` gets the address, the form and the button of its next request.
  let send;
  function showPage(page, sender) {
    const parts = page.querySelectorAll("main > .notice[role=status], main > h1 ~ *");
    frame.querySelector("h2").textContent = page.querySelector("h1").textContent;
    frame.lastElementChild.replaceChildren(...parts);
    send = sender;
    if (!frame.open) frame.showModal();
    focusIn(frame);
    frame.querySelector(".choice:has(:checked)")?.scrollIntoView({ block: "nearest" });
    preview(frame);
  }

  // Shows a failure above the form, which keeps its input.
  function fail(dialog, textContent) {
    const alert = Object.assign(document.createElement("p"), { className: "notice failed", role: "alert", tabIndex: -1, textContent });
    dialog.querySelector("[role=alert]")?.remove();
    dialog.lastElementChild.prepend(alert);
    alert.focus();
  }

  async function parse(answer) {
    const page = new DOMParser().parseFromString(await answer.text(), "text/html");
    for (const part of page.querySelectorAll("noscript")) part.remove();
    return page;
  }

  document.addEventListener("click", (event) => {
    const button = event.target.closest("[commandfor]"), dialog = button && document.getElementById(button.getAttribute("commandfor"));
    if (!dialog) return;
    event.preventDefault();
    if (dialog.open) return dialog.close();
    // The entry in the menu of a row ticks the lines of that row.
    if (button.value) for (const line of dialog.querySelectorAll("[name=lines]")) line.checked = button.value.split(",").includes(line.value);
    open(dialog, button);
  });

  // Until the preview of the latest input arrives, the older one is hidden and the button waits. The server checks this too.
  let isStale = false;
  const hold = (target, waits) => {
    const form = target.closest("form"), result = form?.querySelector("[hx-post].preview");
    if (!result || !window.htmx) return;
    result.classList.toggle("is-stale", waits);
    [...form.querySelectorAll("button")].at(-1).disabled = waits;
  };
  document.addEventListener("input", ({ target }) => { isStale = true; hold(target, true); });
  document.addEventListener("htmx:beforeRequest", ({ target }) => { isStale = false; hold(target, true); });
  document.addEventListener("htmx:afterRequest", ({ target, detail }) => {
    // Only the digest of an older result stays, so that the server refuses the form.
    if (!detail.successful && target.matches(".preview")) for (const line of target.querySelectorAll("p")) line.remove();
    hold(target, isStale);
  });

  frame?.addEventListener("submit", (event) => {
    if (event.submitter?.matches("[data-leave]") || "plain" in event.target.dataset) return;
    event.preventDefault();
    send(event.target.getAttribute("action"), event.target, event.submitter);
  });
  frame?.addEventListener("click", (event) => {
    const link = event.target.closest("a[href*='/change?']");
    if (link) { event.preventDefault(); send(link.href); }
  });
  frame?.addEventListener("close", () => frame.open || frame.lastElementChild.replaceChildren());
  addEventListener("load", () => { for (const refused of document.querySelectorAll("dialog.action[open]:not(:modal)")) open(refused); });
  return { frame, leave, open, showPage, fail, parse };
})();

(() => {
  "use strict";
  // G and then a letter opens the page with that access key; / leads to the search, and ? to the list of these keys.
  const pages = [...document.querySelectorAll(".bar nav [accesskey]")];
  for (const page of pages) {
    const entry = document.querySelector("[data-shortcuts]").appendChild(document.createElement("li"));
    entry.appendChild(document.createElement("kbd")).textContent = page.accessKey.toUpperCase();
    entry.append(` ${page.textContent}`);
  }
  let previous = "";
  document.addEventListener("keydown", (event) => {
    if (!pages.length || event.ctrlKey || event.metaKey || event.altKey || event.target.closest("input, select, textarea, dialog")) return;
    if (previous === "g") pages.find((page) => page.accessKey === event.key.toLowerCase())?.click();
    if (event.key === "/") { event.preventDefault(); document.getElementById("seek")?.focus(); }
    if (event.key === "?") { const help = document.getElementById("shortcuts"); help.open = true; help.firstElementChild.focus(); }
    previous = event.key.toLowerCase();
  });
  // The arrow keys go from entry to entry of a list.
  document.addEventListener("keydown", (event) => {
    const [step, entries] = [{ ArrowDown: 1, ArrowUp: -1 }[event.key], ":is(.guests, .day-rows) > li"];
    const entry = event.target.closest(entries);
    if (!step || !entry || event.target.closest("dialog")) return;
    const rows = [...document.querySelectorAll(entries)].filter((row) => !row.closest("details:not([open])"));
    const next = rows[rows.indexOf(entry) + step]?.querySelector("a, button");
    if (next) { event.preventDefault(); next.focus(); }
  });
  // Nights of the calendar are chosen with the pointer: the first one, then the last one.
  const rates = document.querySelector("[data-rates]");
  if (rates) {
    const [first, last] = ["f-first", "f-last"].map((id) => document.getElementById(id));
    const days = [...rates.querySelectorAll("[data-day]")].map((day) => day.dataset.day);
    const cells = [...rates.querySelectorAll(".edited td")];
    const mark = () => cells.forEach((cell) => { const day = days[cell.cellIndex - 1]; cell.classList.toggle("chosen", day >= first.value && day <= last.value); });
    let open = false;
    rates.addEventListener("click", (event) => {
      const cell = event.target.closest(".edited td");
      if (!cell) return;
      const day = days[cell.cellIndex - 1];
      if (open && day >= first.value) { last.value = day; open = false; } else { first.value = last.value = day; open = true; }
      mark();
    });
    for (const field of [first, last]) field.addEventListener("change", mark);
    mark();
  }
  // On a phone, these are rows that scroll.
  document.fonts.ready.then(() => {
    for (const current of document.querySelectorAll(":is(.menu, nav.books-tabs) > [aria-current]")) {
      const { left, width } = current.getBoundingClientRect();
      current.parentElement.scrollLeft += left - (innerWidth - width) / 2;
    }
  });
  // Without TLS there is no clipboard; the selected text can still be copied by hand.
  for (const button of document.querySelectorAll("[data-copy]")) {
    const field = document.getElementById(button.dataset.copy);
    button.hidden = false;
    button.addEventListener("click", () => {
      field.select();
      navigator.clipboard?.writeText(field.value).then(() => { button.textContent = document.body.dataset.copied; }, () => {});
    });
  }
  // A menu closes when something else is clicked or focused, and with Escape.
  for (const menu of document.querySelectorAll(".bar details")) {
    // On a phone, closing moves the entries below, and so must wait until the click has ended.
    for (const name of ["click", "keyup"]) document.addEventListener(name, (event) => { if (!menu.contains(event.target)) menu.open = false; });
    menu.addEventListener("keydown", (event) => {
      if (event.key !== "Escape" || !menu.open) return;
      event.stopPropagation();
      menu.open = false;
      menu.firstElementChild.focus();
    });
  }
})();
