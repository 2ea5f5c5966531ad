// A booking that updates in place: on its page, and in the panel that links with `data-panel` open beside another page. The server
// renders whole pages, as it does without this script. After each change, `booking-changed` is dispatched on the body.
(() => {
  "use strict";
  const [main, panel] = ["main", "panel"].map((id) => document.getElementById(id));
  if (!panel) return;
  const body = panel.querySelector(".panel-body"), pageLink = panel.querySelector("[data-page]");
  const isBookingPage = Boolean(main.querySelector("#booking"));
  // A booking, and those of its forms that the dialog shows. The card form loads the bank's script.
  const BOOKING = /^\/desk\/\w+\/bookings\/\w+$/;
  const FORM = /^\/desk\/\w+\/bookings\/\w+\/(move|change|price|rooms\/\w+|guest|company|portal|departure|cancel|invoice|message)$/;
  const all = (root, selector) => [...root.querySelectorAll(selector)];
  const scroller = (root) => (root === panel ? body : document.scrollingElement);
  const rootOf = (element) => (body.contains(element) ? panel : element.closest("#booking, .outcome")?.closest("main, #panel"));
  // The link that has opened the panel, and the number of the last request.
  let opener, latest = 0;
  // The articles that were clicked while a form was under way, each with its room.
  const waiting = [];
  let closesAfter = false;

  // Identifies a control across renderings.
  const keyOf = (control) => control.id || control.getAttribute("href")
    || [control.form?.getAttribute("action").split("?")[0], control.name, control.value, control.textContent].join();
  const find = (root, key) => all(root, "[id], a, button, input, summary").find((control) => keyOf(control) === key);
  const initial = (field) => (field.options ? (field.querySelector("[selected]") ?? field.options[0])?.value : field.defaultValue);

  function showTab(root, hash) {
    const links = all(root, ".anchor-tabs > a");
    if (links.some((link) => link.hash === hash)) for (const link of links) link.ariaCurrent = link.hash === hash ? "true" : null;
  }

  // Returns a function that gives a new rendering the input, focus and scroll position of this one. The form that was `sent` starts afresh.
  function remember(root, sent) {
    // Closing a dialog returns the focus to its menu. One that was opened during the request is opened again.
    const dialog = root.querySelector("dialog[open]"), unsent = dialog?.contains(sent ?? null) ? null : dialog?.id;
    for (const one of [dialog, dialogs.frame]) one?.close();
    const active = document.activeElement;
    // If the control is gone, the focus stays as near to it as possible.
    const near = root.contains(active) ? [active, active.closest("section[id]"), root.querySelector("#booking")] : [];
    const places = near.filter(Boolean).map((element) => [keyOf(element), element.getBoundingClientRect().top]);
    const fields = all(root, ":is(input, select, textarea)[id]").filter((field) => field.form !== sent || "keep" in field.dataset);
    const typed = fields.map((field) => [field.id, initial(field), field.value]).filter(([, before, value]) => value !== before);
    // An article changes the proposed payment, but not the amount that the same payer has handed over.
    const paysTo = (sent?.matches(".articles") && root.querySelector(".take-payment")?.getAttribute("action")) ?? false;
    const unfolded = all(root, "details[open]").filter((details) => !details.closest("dialog")).map((details) => keyOf(details.firstElementChild));
    const tab = root.querySelector(".anchor-tabs > [aria-current]")?.hash, { scrollTop } = scroller(root);
    const { scrollTop: linesTop, childElementCount: count } = root.querySelector("#bill-lines") ?? {};
    return () => {
      showTab(root, tab);
      for (const key of unfolded) find(root, key)?.parentElement.setAttribute("open", "");
      for (const [id, before, value] of typed) {
        const field = find(root, id);
        if (field && (initial(field) === before || field.closest(".take-payment")?.getAttribute("action") === paysTo)) field.value = value;
      }
      const lines = root.querySelector("#bill-lines");
      if (lines) lines.scrollTop = sent && lines.childElementCount > count ? lines.scrollHeight : linesTop;
      scroller(root).scrollTo({ top: scrollTop, behavior: "instant" });
      for (const [key, top] of places) {
        const element = find(root, key);
        if (!element?.checkVisibility()) continue;
        if (element.tabIndex < 0) element.tabIndex = -1;
        element.focus({ preventScroll: true });
        // A second click must find the same button, also if a warning has appeared above it.
        scroller(root).scrollBy({ top: element.getBoundingClientRect().top - top, behavior: "instant" });
        break;
      }
      if (unsent) find(root, unsent)?.setAttribute("open", "");
    };
  }

  let timer;
  function report(root, notices) {
    const outcome = root.querySelector(".outcome");
    outcome.replaceChildren(...notices);
    if (root === panel) return;
    outcome.classList.add("is-recent");
    clearTimeout(timer);
    if (!outcome.querySelector(".failed, .heed")) timer = setTimeout(() => outcome.classList.remove("is-recent"), 6000);
  }

  function fail(root, textContent) {
    const dialog = document.querySelector("dialog.action[open]");
    if (dialog) return dialogs.fail(dialog, textContent);
    report(root, [Object.assign(document.createElement("p"), { className: "notice failed", textContent })]);
    announce(root.querySelector(".outcome > *"), document.activeElement);
  }

  function close() {
    const hadFocus = panel.contains(document.activeElement);
    panel.hidden = true;
    document.body.classList.remove("has-panel");
    for (const part of [body, panel.querySelector(".outcome")]) part.replaceChildren();
    // The page may have replaced the link since.
    const link = opener.isConnected ? opener : all(main, "a").find((other) => other.pathname === opener.pathname);
    if (hadFocus) link?.focus({ preventScroll: true });
  }

  function fillPanel(content, url) {
    const heading = content.querySelector("h1"), title = Object.assign(document.createElement("h2"), { id: "panel-title" });
    title.append(...heading.childNodes);
    heading.replaceWith(title);
    content.querySelector(".outcome")?.remove();
    body.replaceChildren(...content.childNodes);
    pageLink.href = url;
    panel.hidden = false;
    document.body.classList.add("has-panel");
    window.htmx?.process(body);
  }

  // Shows the booking in the `main` of a response.
  function show(root, content, url, { sent, isNew, hash }) {
    const booking = content.querySelector("#booking"), restore = isNew ? null : remember(root, sent);
    report(root, all(content, ":scope > .notice[role=status]"));
    // The other parameters are those of one action.
    url.search = new URLSearchParams([...url.searchParams].filter(([name]) => name === "payer"));
    if (root === main) {
      for (const notice of all(main, ":scope > .notice[role=status]")) notice.remove();
      main.querySelector("#booking").replaceWith(booking);
      history.replaceState(null, "", url + location.hash);
    } else {
      fillPanel(content, url);
    }
    if (restore) {
      restore();
    } else {
      body.scrollTop = 0;
      panel.focus({ preventScroll: true });
      showTab(root, hash);
      if (hash) find(root, hash.slice(1))?.scrollIntoView({ block: "nearest" });
    }
    const message = root.querySelector(".outcome > *"), refused = root.querySelector("dialog[open]");
    const same = message?.matches(".failed") && sent && find(root, sent.closest("dialog")?.id)?.closest("dialog");
    if (refused) return dialogs.open(refused);
    if (same) return showRefusal(same, sent, message);
    // The invoice is printed next.
    const next = (sent?.querySelector("[value=with-invoice]") && all(root, "#invoices li > div > a").at(-1)) || document.activeElement;
    // An article is often clicked again.
    if (message && !(sent?.matches(".articles") && message.matches(":not(.failed, .heed)"))) announce(message, next);
    root.querySelector("#booking [role=alert]")?.focus();
  }

  // A refusal that came as a message goes into the new rendering of the dialog, with the input that was sent.
  function showRefusal(dialog, sent, message) {
    for (const field of all(sent, "[id][name]")) find(dialog, field.id).value = field.value;
    dialogs.open(dialog);
    dialogs.fail(dialog, message.textContent);
    message.remove();
  }

  // Shows a form that is a page. If an action has led there, the booking behind it has changed.
  function showForm(root, page, hasChanged) {
    const send = (address, sent, button) => root.ariaBusy || load(root, address, { sent, button });
    dialogs.showPage(page, send);
    const reload = () => root.querySelector("#booking") === stale && load(root, root === panel ? pageLink.href : location.href);
    const stale = root.querySelector("#booking");
    if (hasChanged) dialogs.frame.addEventListener("close", reload, { once: true });
  }

  // `options` has the form that is `sent` with its `button`, or else whether the panel `isNew`, and the `hash` to show.
  async function load(root, address, options = {}) {
    const number = ++latest, { sent, button } = options;
    const fields = sent && new URLSearchParams(new FormData(sent, button));
    root.ariaBusy = "true";
    let isDone = false;
    try {
      const response = await fetch(address, sent && { method: "POST", body: fields }), url = new URL(response.url);
      const page = await dialogs.parse(response), content = page.querySelector("main");
      if (sent && response.redirected) document.body.dispatchEvent(new CustomEvent("booking-changed"));
      if (number !== latest) return;
      // Nothing was done, because it needs a new sign-in. The notice of that is shown once, so the browser has to get it itself.
      if (sent && url.searchParams.has("again")) { sent.dataset.plain = ""; return sent.requestSubmit(button); }
      if (content.querySelector("#booking")) show(root, content, url, options);
      else if (page.getElementById("panel") && FORM.test(url.pathname)) showForm(root, page, sent && response.redirected);
      else if (!sent || response.redirected) return location.assign(url);
      else fail(root, all(content, "h1, h1 ~ p").map((part) => part.textContent).join(" · "));
      isDone = response.ok && !root.querySelector(".outcome .failed, [role=alert], dialog[open] [aria-invalid]");
    } catch {
      if (number !== latest) return;
      if (options.isNew) return location.assign(address);
      // The form stays with its idempotency key, so a payment or a charge that is sent again counts once.
      fail(root, panel.dataset.noAnswer);
    }
    abandon();
    postWaiting(root, isDone);
  }

  // Each article is sent from the new rendering, which has a new idempotency key. After a failure, the clerk is told of the rest.
  function postWaiting(root, mayPost) {
    const closes = closesAfter && mayPost;
    closesAfter = closes && waiting.length > 0;
    if (!waiting.length) return closes && close();
    const { key, stay } = waiting[0], button = mayPost && find(root, key);
    if (!button) {
      closesAfter = false;
      const reasons = all(root, ".outcome > *");
      fail(root, `${panel.dataset.notPosted} ${waiting.splice(0).map((one) => one.name).join(", ")}`);
      return root.querySelector(".outcome").prepend(...reasons);
    }
    waiting.shift();
    const room = button.form.elements.stay ?? {}, chosen = room.value;
    room.value = stay;
    button.form.requestSubmit(button);
    room.value = chosen;
  }

  // No request that is under way will be shown.
  function abandon() {
    latest += 1;
    panel.ariaBusy = null;
    if (isBookingPage) main.ariaBusy = null;
  }

  document.addEventListener("submit", (event) => {
    const form = event.target, root = rootOf(form);
    if (!root || event.defaultPrevented || "plain" in form.dataset) return;
    event.preventDefault();
    if (form.getAttribute("method") === "get") {
      dialogs.leave(event.submitter);
      // After the request that is under way, whose answer would be lost.
      const open = () => (root.ariaBusy ? setTimeout(open, 50) : load(root, `${form.getAttribute("action")}?${new URLSearchParams(new FormData(form))}`));
      return open();
    }
    if (root.ariaBusy) {
      // Two clicks on an article are two of it, however fast the answer is. Any other form is sent once.
      const button = event.submitter;
      if (form.matches(".articles")) waiting.push({ key: keyOf(button), name: button.firstChild.textContent, stay: form.elements.stay?.value });
      return;
    }
    // Fields named `action` and `method` hide these properties of a form.
    load(root, form.getAttribute("action"), { sent: form, button: event.submitter });
  });

  document.addEventListener("click", (event) => {
    const link = event.target.closest("a[href]");
    if (!link || event.defaultPrevented || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    const root = rootOf(link);
    if (link.matches(".anchor-tabs > a")) {
      showTab(root, link.hash);
      if (root === main) history.replaceState(null, "", link.hash);
    } else if (root === panel ? BOOKING.test(link.pathname) : root && link.pathname === location.pathname) {
      load(root, link.href);
    } else if ("panel" in link.dataset && matchMedia("(min-width: 64rem)").matches) {
      opener = link;
      load(panel, link.href, { isNew: true, hash: link.hash });
    } else return;
    event.preventDefault();
  });

  const dismiss = () => {
    closesAfter = waiting.length > 0;
    if (!closesAfter) { abandon(); close(); }
  };
  addEventListener("beforeunload", (event) => { if (waiting.length) event.preventDefault(); });
  panel.querySelector("[data-close]").addEventListener("click", dismiss);
  document.addEventListener("keydown", (event) => {
    if (event.key === "Escape" && !panel.hidden && !event.target.closest(".bar") && !document.querySelector("dialog[open], :popover-open")) dismiss();
  });
  document.body.addEventListener("chart-changed", () => {
    if (panel.querySelector("#booking") && !panel.ariaBusy) load(panel, pageLink.href);
  });
  document.addEventListener("change", ({ target }) => {
    if (target.matches("#money select[name=invoice]")) target.form.elements.amount.value = target.selectedOptions[0].dataset.amount;
  });
  // Back can restore a page that was left during a request.
  addEventListener("pageshow", (event) => event.persisted && abandon());
  addEventListener("hashchange", () => showTab(main, location.hash));
  showTab(main, location.hash);
})();
