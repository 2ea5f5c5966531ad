// Enhancements only: all pages work without this script.
(() => {
  "use strict";
  document.documentElement.classList.add("js");
  const all = (selector, root = document) => [...root.querySelectorAll(selector)];
  const language = document.documentElement.lang;

  // Back and reload would send a form again, or fail. This makes its answer a page that is opened with GET.
  if ("posted" in document.body.dataset) {
    const from = document.referrer.startsWith(location.origin) && new URL(document.referrer);
    history.replaceState(null, "", from && from.pathname === location.pathname ? from : location.href);
  }
  // A payment form that the browser restores from memory may have been paid since.
  if (document.querySelector("form[data-pay]")) addEventListener("pageshow", (event) => event.persisted && location.reload());

  // The first page of a visit contains its style sheet, and the next ones link to it. The file is cached at the first sign of use.
  for (const { dataset: { file } } of all("style[data-file]")) {
    new Promise((resolve) => ["pointerover", "keydown", "scroll"].forEach((type) => addEventListener(type, resolve, { once: true })))
      .then(() => fetch(file, { keepalive: true, priority: "low" })).then((response) => response.blob()).catch(() => {});
  }

  // A node of a cluster refuses connections while it starts again with new settings. A click waits for it, for up to a minute.
  for (const notice of all("[data-restart]")) {
    let latest;
    const isUp = () => fetch(location.pathname, { cache: "no-store" }).then(({ status }) => status < 500, () => false);
    document.addEventListener("click", async (event) => {
      const control = event.target.closest("a[href]:not([target]), form button:not([type=button])");
      if (!control || !event.isTrusted || event.ctrlKey || event.metaKey) return;
      event.preventDefault();
      latest = event;
      for (let tries = 0; tries < 60 && !await isUp(); tries++) {
        notice.hidden = false;
        await new Promise((resolve) => setTimeout(resolve, 1000));
      }
      notice.hidden = true;
      if (latest === event) control.click();
    });
  }

  // Addresses of searches have no empty ages of children.
  for (const form of all("form:has(.ages)")) {
    form.addEventListener("formdata", ({ formData }) => {
      const ages = formData.getAll("age").filter(Boolean);
      formData.delete("age");
      for (const age of ages) formData.append("age", age);
    });
  }

  // City completion: a list box under the field, for keyboard and pointer.
  for (const input of all("[data-complete]")) {
    const list = Object.assign(document.createElement("ul"), { className: "options", id: input.id + "-options", hidden: true });
    list.setAttribute("role", "listbox");
    list.setAttribute("aria-label", input.dataset.label);
    input.parentElement.append(list);
    for (const [name, value] of [["role", "combobox"], ["aria-autocomplete", "list"], ["aria-expanded", "false"], ["aria-controls", list.id]]) input.setAttribute(name, value);
    let timer, requested = "", active = -1, request;
    const options = () => [...list.children];
    const close = () => { list.hidden = true; active = -1; input.setAttribute("aria-expanded", "false"); input.removeAttribute("aria-activedescendant"); };
    const mark = (index) => {
      active = index;
      options().forEach((option, at) => option.setAttribute("aria-selected", String(at === index)));
      if (options()[index]) { input.setAttribute("aria-activedescendant", options()[index].id); options()[index].scrollIntoView({ block: "nearest" }); }
    };
    // Names can be ambiguous, so the id of the chosen destination is submitted while its text is unchanged.
    let chosen = { value: input.defaultValue, id: input.dataset.id };
    input.form.addEventListener("formdata", ({ formData }) => { if (chosen.id && chosen.value === input.value) formData.set(input.name, chosen.id); });
    const choose = (option) => { chosen = { ...option.dataset }; input.value = chosen.value; requested = input.value; close(); };
    const complete = async () => {
      const text = input.value.trim();
      if (text === requested) return;
      requested = text;
      if (text.length < 2) return close();
      request?.abort();
      request = new AbortController();
      try {
        const response = await fetch(input.dataset.complete + "?q=" + encodeURIComponent(text), { signal: request.signal });
        if (!response.ok || requested !== text) return;
        list.innerHTML = await response.text();
        const any = list.children.length > 0 && document.activeElement === input;
        list.hidden = !any;
        active = -1;
        input.setAttribute("aria-expanded", String(any));
      } catch { /* Aborted or offline: the form works without completion. */ }
    };
    input.addEventListener("input", () => { clearTimeout(timer); timer = setTimeout(complete, 120); });
    input.addEventListener("keydown", (event) => {
      if (list.hidden) return;
      const count = options().length;
      if (event.key === "ArrowDown") { event.preventDefault(); mark((active + 1) % count); }
      else if (event.key === "ArrowUp") { event.preventDefault(); mark((active - 1 + count) % count); }
      else if (event.key === "Enter" && active >= 0) { event.preventDefault(); choose(options()[active]); }
      else if (event.key === "Escape") { event.preventDefault(); close(); }
    });
    list.addEventListener("pointerdown", (event) => { const option = event.target.closest("li"); if (option) { event.preventDefault(); choose(option); } });
    input.addEventListener("blur", () => setTimeout(close, 100));
  }

  // Keeps the check-out date after the check-in date.
  for (const arrive of all("input[name=check_in]")) {
    const leave = arrive.form?.elements.check_out;
    if (!leave) continue;
    const next = (day, count) => { const date = new Date(day + "T00:00:00Z"); date.setUTCDate(date.getUTCDate() + count); return date.toISOString().slice(0, 10); };
    arrive.addEventListener("change", () => {
      if (!arrive.value) return;
      leave.min = next(arrive.value, 1);
      if (!leave.value || leave.value <= arrive.value) leave.value = next(arrive.value, 2);
    });
  }

  // Dates are typed, or picked as a range in a calendar, which `open` shows in place of the browser's.
  const onDateFields = (form, open) => {
    for (const field of [form.elements.check_in, form.elements.check_out]) {
      let before;
      field.addEventListener("focus", () => { before = field.value; });
      field.addEventListener("pointerdown", (event) => event.pointerType === "mouse" || event.preventDefault());
      field.addEventListener("click", (event) => { event.preventDefault(); open(field); });
      field.addEventListener("keydown", (event) => {
        // After typing, Enter sends the form.
        if (event.key !== " " && !(event.key === "ArrowDown" && event.altKey) && !(event.key === "Enter" && field.value === before)) return;
        event.preventDefault();
        open(field, true);
      });
    }
  };
  const setStay = ({ elements: { check_in: arrive, check_out: leave } }, from, to) => {
    [arrive.value, leave.value, leave.min] = [from, to, from];
    leave.dispatchEvent(new Event("change", { bubbles: true }));
  };
  // The days of a calendar are one stop for Tab: this day, or else the selected or the first one. Returns that day.
  const daysOf = (calendar) => all("td > :not(:disabled)", calendar);
  const tabStop = (calendar, day) => {
    const days = daysOf(calendar);
    if (!days.includes(day)) day = days.find((one) => one.matches(".selected > *")) ?? days[0];
    for (const table of all("table", calendar)) table.role = "grid";
    for (const one of days) { one.tabIndex = one === day ? 0 : -1; one.parentElement.ariaSelected = one.matches(".selected > *"); }
    return day;
  };
  // The keys of ARIA's date picker. A step beyond the days that are shown turns the month, and then goes to `wanted`.
  let wanted;
  const onDayKeys = (calendar) => calendar.addEventListener("keydown", (event) => {
    const { target, key } = event, days = daysOf(calendar), column = target.parentElement.cellIndex;
    if (!days.includes(target) || event.altKey || event.metaKey) return;
    const right = document.dir === "rtl" ? -1 : 1, date = new Date(target.id.slice("day-".length));
    const length = (later) => new Date(date.getUTCFullYear(), date.getUTCMonth() + later + 1, 0).getDate(), number = date.getUTCDate();
    const step = { ArrowRight: right, ArrowLeft: -right, ArrowDown: 7, ArrowUp: -7, Home: -column, End: 6 - column,
      PageDown: length(0) - Math.max(0, number - length(1)), PageUp: -Math.max(number, length(-1)) }[key];
    if (step === undefined) return;
    event.preventDefault();
    const day = days[days.indexOf(target) + step], turn = calendar.querySelector(step < 0 ? "#earlier:enabled" : "#later:enabled");
    if (day || !turn) return tabStop(calendar, day ?? days.at(step < 0 ? 0 : -1)).focus();
    date.setUTCDate(number + step);
    wanted = `day-${date.toISOString().slice(0, 10)}`;
    turn.click();
  });
  // After a calendar was drawn anew, focuses the successor of the element with this id.
  const refocus = (calendar, id) => {
    const same = document.getElementById(wanted ?? id), day = tabStop(calendar, same);
    wanted = undefined;
    (same && !same.disabled ? same : day)?.focus();
  };
  // Marks the days between the check-in date and the pointer or the focus.
  const previewRange = (calendar) => ["pointerover", "focusin"].forEach((type) => calendar.addEventListener(type, ({ target }) => {
    const days = all("td:has(*)", calendar), selected = days.filter((day) => day.matches(".selected"));
    const from = days.indexOf(selected[0]), to = days.indexOf(target.closest("button:enabled:not([value^=arrival])")?.parentElement);
    days.forEach((day, at) => day.classList.toggle("within", selected.length === 1 && at > from && at <= to));
  }));

  // A hotel's calendar has prices. The server draws it, because the rules for arrivals and departures are there.
  const prices = document.querySelector("details#calendar");
  if (prices) {
    const form = prices.closest("form"), close = () => { prices.open = false; prices.firstElementChild.focus(); };
    onDateFields(form, (field, isByKey) => {
      // The calendar asks for the date of the field that was pressed.
      const again = document.getElementById("calendar-again"), source = field.closest("[hx-get]"), { check_in: arrive } = form.elements;
      if (field === arrive) again?.click();
      else if (!again && arrive.value) window.htmx?.ajax("GET", source.getAttribute("hx-get"), { source, values: { set: `arrival=${arrive.value}` } });
      prices.open = true;
      prices.scrollIntoView({ block: "nearest" });
      if (isByKey) refocus(prices);
    });
    for (const prepare of [previewRange, onDayKeys, tabStop]) prepare(prices);
    prices.addEventListener("keydown", ({ key }) => key === "Escape" && close());
    prices.addEventListener("click", (event) => {
      const stay = new URLSearchParams(event.target.closest("button")?.value);
      if (!stay.has("check_out") || !window.htmx) return;
      event.preventDefault();
      close();
      setStay(form, stay.get("check_in"), stay.get("check_out"));
    });
    let focused;
    form.addEventListener("htmx:beforeSwap", () => { focused = prices.querySelector(":focus:not(summary)")?.id; });
    form.addEventListener("htmx:afterSwap", ({ target }) => {
      if (target.id !== "prices") return;
      // Screen readers announce the next step with the selected day.
      prices.querySelector(".selected > *")?.setAttribute("aria-describedby", "calendar-hint");
      if (focused) refocus(prices, focused);
      else tabStop(prices);
    });
  }

  // After prices have changed in place, Back and reload show the same ones.
  document.addEventListener("htmx:afterSettle", ({ detail: { xhr, requestConfig: { verb } } }) => {
    if (verb === "get" && document.querySelector("#prices")) history.replaceState(null, "", xhr.responseURL);
  });

  // Before a hotel is chosen, the calendar has no prices.
  for (const { dataset: texts, parentElement: form } of all("[data-range]")) {
    const { check_in: arrive, check_out: leave } = form.elements;
    const make = (tag, properties, ...children) => { const element = Object.assign(document.createElement(tag), properties); element.append(...children); return element; };
    const words = (date, options) => date.toLocaleDateString(language, { timeZone: "UTC", numberingSystem: "latn", ...options });
    const iso = (date) => date.toISOString().slice(0, 10);
    const dialog = make("dialog", { className: "calendar", onclick: ({ target, offsetX: x, offsetY: y }) => {
      if (target === dialog && (x < 0 || y < 0 || x > dialog.offsetWidth || y > dialog.offsetHeight)) dialog.close();
    } });
    // The field also accepts a date that is past here, but not yet at a hotel further west.
    const now = new Date(), earliest = [arrive.min, iso(new Date(now - now.getTimezoneOffset() * 60_000))].sort()[1];
    let year, month, from;
    const day = (number, later = 0) => new Date(Date.UTC(year, month + later, number));
    const pick = (date) => {
      if (!from || date <= from) { from = date; return draw(`day-${date}`); }
      setStay(form, from, date);
      dialog.close();
    };
    const cell = (date) => {
      const value = iso(date), isSelected = from ? value === from : value >= arrive.value && value <= leave.value;
      const button = make("button", { id: `day-${value}`, value, disabled: value < earliest || value > arrive.max, ariaLabel: words(date, { dateStyle: "full" }), onclick: () => pick(value) }, date.getUTCDate());
      return make("td", { className: isSelected ? "selected" : "" }, button);
    };
    const table = (later) => {
      const blanks = (day(1, later).getUTCDay() + 7 - (new Intl.Locale(navigator.language).getWeekInfo?.().firstDay ?? 1)) % 7;
      const week = (row, show) => make("tr", {}, ...Array.from({ length: 7 }, (_, at) => show(day(row * 7 + at + 1 - blanks, later))));
      const weeks = Array.from({ length: Math.ceil((blanks + day(0, later + 1).getUTCDate()) / 7) },
        (_, row) => week(row, (date) => (date.getUTCMonth() === day(1, later).getUTCMonth() ? cell(date) : make("td", {}))));
      return make("table", {}, make("caption", {}, words(day(1, later), { month: "long", year: "numeric" })),
        week(0, (date) => make("th", { scope: "col" }, words(date, { weekday: ["ar", "pt-PT"].includes(language) ? "narrow" : "short" }))), ...weeks);
    };
    const draw = (focused) => {
      const turn = (name, by, disabled) => make("button", { id: name, className: "button second compact", disabled, onclick: () => { month += by; draw(name); } }, texts[name]);
      dialog.ariaLabel = (from ? leave : arrive).labels[0].textContent;
      dialog.replaceChildren(
        make("div", { className: "pages" }, make("h2", { className: "third" }, dialog.ariaLabel), make("button", { className: "linklike", onclick: () => dialog.close() }, texts.close)),
        make("div", { className: "pages" }, turn("earlier", -1, iso(day(1)) <= earliest), turn("later", 1, iso(day(1, 2)) > arrive.max)),
        make("div", { className: "months" }, table(0), table(1)));
      if (focused) refocus(dialog, focused);
    };
    previewRange(dialog);
    onDayKeys(dialog);
    onDateFields(form, (field) => {
      const shown = new Date(arrive.value || earliest);
      [year, month, from] = [shown.getUTCFullYear(), shown.getUTCMonth(), field === leave && arrive.value];
      draw();
      document.body.append(dialog);
      dialog.showModal();
      refocus(dialog);
    });
  }

  // A gallery opens at the photo that was pressed, also in browsers that do not know `commandfor`.
  document.addEventListener("click", (event) => {
    const button = event.target.closest(":is(.gallery, .viewer) [commandfor]");
    if (!button) return;
    event.preventDefault();
    const viewer = document.getElementById(button.getAttribute("commandfor"));
    if (viewer.open) return viewer.close();
    viewer.showModal();
    all("figure", viewer)[button.value].scrollIntoView();
  });

  // Filters are applied on change.
  for (const form of all("form[data-auto]")) {
    form.addEventListener("change", () => form.requestSubmit());
    // Leaves empty fields out of the URL.
    form.addEventListener("formdata", ({ formData }) => { for (const [name, value] of [...formData]) if (value === "") formData.delete(name); });
  }
  if (!matchMedia("(max-width: 62rem)").matches) all("details[data-open-wide]").forEach((details) => { details.open = true; });

  // Countdown in minutes, and in seconds during the last two minutes.
  for (const box of all("[data-left]")) {
    // The browser's clock may be wrong, and so it only measures the time since the page was loaded.
    const until = Date.now() + Number(box.dataset.left), label = box.querySelector("span"), running = box.dataset.running;
    // `12 minutes` in the language of the page, with the digits of its other numbers.
    const time = (number, unit) => new Intl.NumberFormat(language, { style: "unit", unit, unitDisplay: "long", numberingSystem: "latn" }).format(number).replace(language === "ja" ? " " : "", "");
    const tick = () => {
      const left = Math.floor((until - Date.now()) / 1000);
      // Another tab may have paid for a hold, so only the server knows how it has ended.
      if (left <= 0 && box.dataset.left > 2000 && !document.querySelector("[name=offer]")) return setTimeout(() => location.reload(), 2000);
      if (left <= 0) { label.textContent = box.dataset.expired; return; }
      const rest = left >= 120 ? time(Math.ceil(left / 60), "minute") : time(left, "second");
      label.textContent = running.replace("{time}", rest);
      setTimeout(tick, left > 121 ? 5000 : 1000);
    };
    tick();
  }

  const needsNoCard = (event) => event.submitter?.name === "by_transfer";

  // The bank's own card field, in a frame of the bank (Stripe Elements): card details never reach this page. The bank's script is
  // deferred and has run by now, unless it could not be loaded.
  const bankElement = (form, box, element, busy) => {
    const wrong = box.querySelector("[data-wrong]");
    const fail = (text) => { wrong.textContent = text; wrong.hidden = false; };
    if (!window.Stripe) { form.addEventListener("submit", (event) => needsNoCard(event) || event.preventDefault()); return fail(box.dataset.notLoaded); }
    const select = form.querySelector("select[name=payment_method]");
    if (select) select.disabled = true;
    const token = select ? Object.assign(document.createElement("input"), { type: "hidden", name: "payment_method" }) : form.querySelector("input[name=payment_method]");
    if (select) form.append(token);
    const text = getComputedStyle(element);
    const bank = Stripe(box.dataset.key, { locale: language });
    const card = bank.elements().create("card", { hidePostalCode: true, style: { base: { color: text.color, fontFamily: "Inter, system-ui, sans-serif", fontSize: text.fontSize } } });
    card.mount(element);
    card.on("change", () => { wrong.hidden = true; });
    form.addEventListener("submit", async (event) => {
      if (token.value || needsNoCard(event)) return;
      event.preventDefault();
      if (!form.reportValidity()) return;
      busy(true);
      try {
        // Visa requires the cardholder's name and email address for 3-D Secure. An address that Stripe rejects must not stop the payment.
        const [name, email] = ["name", "email"].map((key) => form.dataset[key] || form.elements[key]?.value.trim() || undefined);
        const create = (billing_details) => bank.createPaymentMethod({ type: "card", card, billing_details });
        let { paymentMethod, error } = await create({ name, email });
        if (error?.code === "email_invalid") ({ paymentMethod, error } = await create({ name }));
        if (error?.code === "testmode_charges_only") { busy(false); return fail(box.dataset.account); }
        if (error || !paymentMethod) { busy(false); return fail(error?.message ?? box.dataset.refused); }
        token.value = paymentMethod.id;
        form.requestSubmit();
      } catch { busy(false); fail(box.dataset.unavailable); }
    });
  };

  // Sends card details to the sandbox bank, which returns a token. Only the token is submitted with the form.
  for (const form of all("form[data-pay]")) {
    const box = form.querySelector("[data-tokenise]"), fields = box?.querySelector("[data-card]");
    const submit = form.querySelector(".pay-line .button");
    const busy = (on) => { submit.disabled = on; submit.setAttribute("aria-busy", String(on)); };
    addEventListener("pageshow", () => busy(false));
    const element = box?.querySelector("[data-element]");
    if (element) { addEventListener("DOMContentLoaded", () => bankElement(form, box, element, busy)); continue; }
    if (!fields || !box.dataset.tokenise) { form.addEventListener("submit", () => setTimeout(() => busy(true))); continue; }
    const [number, expiry, cvc] = ["#card-number", "#card-expiry", "#card-cvc"].map((id) => fields.querySelector(id));
    const wrong = fields.querySelector("[data-wrong]");
    const fail = (text, at = number) => { wrong.textContent = text; wrong.hidden = false; at.setAttribute("aria-invalid", "true"); at.focus(); };
    number.addEventListener("input", () => { number.value = number.value.replace(/\D/g, "").slice(0, 19).replace(/(.{4})(?=.)/g, "$1 "); });
    expiry.addEventListener("input", () => { const digits = expiry.value.replace(/\D/g, "").slice(0, 4); expiry.value = digits.length > 2 ? digits.slice(0, 2) + "/" + digits.slice(2) : digits; });
    let token = form.querySelector("input[name=payment_method]");
    const select = form.querySelector("select[name=payment_method]");
    if (select) { select.disabled = true; token = Object.assign(document.createElement("input"), { type: "hidden", name: "payment_method" }); form.append(token); }
    form.addEventListener("submit", async (event) => {
      if (token.value || needsNoCard(event)) return;
      event.preventDefault();
      if (!form.reportValidity()) return;
      wrong.hidden = true;
      [number, expiry, cvc].forEach((field) => field.removeAttribute("aria-invalid"));
      const [month, year] = expiry.value.split("/").map(Number), digits = number.value.replace(/\D/g, "");
      if (digits.length < 12) return fail(box.dataset.numberWrong);
      if (!(month >= 1 && month <= 12) || !year) return fail(box.dataset.expiryWrong, expiry);
      if (!/^\d{3,4}$/.test(cvc.value)) return fail(box.dataset.codeWrong, cvc);
      busy(true);
      try {
        const body = new URLSearchParams({ type: "card", "card[number]": digits, "card[exp_month]": month, "card[exp_year]": year < 100 ? 2000 + year : year, "card[cvc]": cvc.value });
        const response = await fetch(box.dataset.tokenise, { method: "POST", body, headers: { Authorization: "Bearer " + box.dataset.key } });
        const made = await response.json();
        if (!response.ok || !made.id) { busy(false); return fail((language === "en" && made.error?.message) || box.dataset.refused); }
        token.value = made.id;
        [number, expiry, cvc].forEach((field) => { field.value = ""; });
        form.requestSubmit();
      } catch { busy(false); fail(box.dataset.unavailable); }
    });
  }

  // Passkeys: the browser signs the challenge of a form, and the form sends what it returns.
  const decode = (text) => Uint8Array.from(atob(text.replace(/-/g, "+").replace(/_/g, "/")), (char) => char.charCodeAt(0));
  const encode = (buffer) => btoa(String.fromCharCode(...new Uint8Array(buffer))).replace(/\+/g, "-").replace(/\//g, "_").replace(/=+$/, "");
  const createPasskey = async ({ site, user, name, known }, challenge) => {
    const { response } = await navigator.credentials.create({ publicKey: {
      challenge, rp: { id: site, name: "Auberge" }, user: { id: new TextEncoder().encode(user), name, displayName: name },
      pubKeyCredParams: [-7, -257].map((alg) => ({ type: "public-key", alg })),
      authenticatorSelection: { residentKey: "required", userVerification: "required" },
      excludeCredentials: known.split(" ").filter(Boolean).map((id) => ({ type: "public-key", id: decode(id) })),
    } });
    return { client_data: encode(response.clientDataJSON), authenticator_data: encode(response.getAuthenticatorData()),
      public_key: encode(response.getPublicKey()), algorithm: response.getPublicKeyAlgorithm() };
  };
  const usePasskey = async ({ site }, challenge) => {
    const { rawId, response } = await navigator.credentials.get({ publicKey: { challenge, rpId: site, userVerification: "required" } });
    return { credential: encode(rawId), client_data: encode(response.clientDataJSON), authenticator_data: encode(response.authenticatorData),
      signature: encode(response.signature) };
  };
  for (const form of all("form[data-passkey]")) {
    if (!window.PublicKeyCredential) { form.hidden = true; continue; }
    const fields = form.elements, wrong = form.querySelector("[data-wrong]");
    form.addEventListener("submit", async (event) => {
      if (fields.client_data.value) return;
      event.preventDefault();
      if (!form.reportValidity()) return;
      wrong.hidden = true;
      try {
        const challenge = new TextEncoder().encode(fields.challenge.value);
        const made = await (form.dataset.passkey === "create" ? createPasskey : usePasskey)(form.dataset, challenge);
        for (const [name, value] of Object.entries(made)) fields[name].value = value;
        form.requestSubmit();
      } catch { wrong.hidden = false; }
    });
  }

  // The tab keeps what a guest has typed at checkout for an hour, because a lost room, an expired price or a sign-in leads to a new form.
  try {
    const forget = () => sessionStorage.removeItem("guest"), { until, typed } = JSON.parse(sessionStorage.getItem("guest")) ?? {};
    const kept = until > Date.now() ? typed : {};
    if (!(until > Date.now()) || location.pathname.startsWith("/bookings/")) forget();
    document.querySelector("form[action='/sign-out']")?.addEventListener("submit", forget);
    for (const { elements: [...fields], form } of all("fieldset[data-kept]")) {
      const isEdited = (field) => field.value !== (field.defaultValue ?? "");
      for (const field of fields.filter((one) => kept[one.name] && !isEdited(one))) {
        // Another hotel may not offer this time of arrival.
        if (field.options && ![...field.options].some(({ value }) => value === kept[field.name])) continue;
        field.value = kept[field.name];
        field.closest("details")?.setAttribute("open", "");
      }
      const keep = () => {
        for (const field of fields.filter((one) => one.name in kept || isEdited(one))) kept[field.name] = field.value;
        if (Object.keys(kept).length) sessionStorage.setItem("guest", JSON.stringify({ until: Date.now() + 3_600_000, typed: kept }));
      };
      for (const type of ["input", "submit"]) form.addEventListener(type, keep);
      keep();
    }
  } catch { /* The browser allows no storage. */ }

  // Other extras are another offer, with its own page. Its prices replace these, so that what was typed stays.
  for (const extras of all("[data-extras]")) {
    let request;
    extras.addEventListener("change", async () => {
      request?.abort();
      request = new AbortController();
      const own = extras.form.elements, fields = [own.offer, own.booked, ...extras.elements];
      try {
        const response = await fetch("/checkout?" + new URLSearchParams(fields.map((field) => [field.name, field.value])), { signal: request.signal });
        const page = new DOMParser().parseFromString(await response.text(), "text/html"), other = page.querySelector("[data-extras]")?.form;
        if (!response.ok) return;
        if (!other) return location.replace(response.url);
        // The card fields come or go. The server shows the form again, with what was typed and the new total.
        if (!other.querySelector(".cardbox") !== !extras.form.querySelector(".cardbox")) return extras.form.submit();
        for (const name of ["offer", "once"]) own[name].value = other.elements[name].value;
        const prices = all("[data-price]", page);
        all("[data-price]").forEach((price, at) => price.replaceChildren(...prices[at].childNodes));
        history.replaceState(null, "", response.url);
        document.querySelector("a[href^='/sign-in']")?.replaceWith(page.querySelector("a[href^='/sign-in']") ?? "");
      } catch { /* Aborted or offline: the server shows the new total before it charges. */ }
    });
  }

  for (const button of all("[data-print]")) button.addEventListener("click", () => print());
  // A message has `autofocus` (kit/messages.html), which a browser ignores if the address has a fragment.
  if (document.activeElement === document.body) document.querySelector("[autofocus]")?.focus();
  // htmx would focus it too, in a part that is updated while the user types. The quote is that of the attribute before: texts have none.
  document.addEventListener("htmx:beforeSwap", ({ detail }) => { detail.serverResponse = detail.serverResponse.replaceAll('" autofocus', '"'); });
  // An answer has the values of its request, and would undo later input in the parts that it replaces. The form is then sent again.
  // Copying that input into the answer would not do: the server drops empty rows, which changes the names of the fields.
  const editedAt = new WeakMap();
  document.addEventListener("input", ({ target }) => editedAt.set(target, performance.now()));
  document.addEventListener("htmx:beforeRequest", ({ detail }) => { detail.requestConfig.sentAt = performance.now(); });
  document.addEventListener("htmx:beforeSwap", ({ detail }) => {
    const { elt: source, verb, path, sentAt } = detail.requestConfig;
    const parts = ["hx-target", "hx-select-oob"].flatMap((name) => source.closest(`[${name}]`)?.getAttribute(name).replaceAll(":innerHTML", "") ?? []);
    const isUndone = (field) => editedAt.get(field) > sentAt && parts.some((part) => field.closest(part));
    if (verb !== "post" || !detail.shouldSwap || !all("input, select, textarea").some(isUndone)) return;
    detail.shouldSwap = false;
    // A later request may abort this one.
    queueMicrotask(() => window.htmx.ajax(verb, path, { source }).catch(() => {}));
  });
  // Leaving a form with unsaved input asks first.
  let unsaved = document.querySelector("form[data-unsaved=now]");
  document.addEventListener("input", ({ target }) => { unsaved = target.closest("form[data-unsaved]") ?? unsaved; });
  document.addEventListener("submit", ({ target }) => { if (target === unsaved) unsaved = null; });
  addEventListener("beforeunload", (event) => { if (unsaved) event.preventDefault(); });
})();
