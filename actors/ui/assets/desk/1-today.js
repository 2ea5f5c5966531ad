// The buttons of Today and of housekeeping update their lists in place, and so does a change in the panel of a booking.
(() => {
  "use strict";
  const work = document.getElementById("work");
  if (!work) return;
  const result = Object.assign(document.createElement("div"), { className: "work-result" });
  result.setAttribute("aria-live", "polite");
  work.after(result);

  // The list and the position of the row of the last action.
  let list, index;

  // Returns the first control of that row, or of the row that has taken its place. It gets the focus if the lists had it.
  function replaceLists(page) {
    const focused = work.contains(document.activeElement) ? document.activeElement : null;
    const row = focused?.closest("li");
    if (focused) [list, index] = [focused.closest("section[id]")?.id, row ? [...row.parentElement.children].indexOf(row) : 0];
    for (const { id } of work.querySelectorAll("details[open]")) page.getElementById(id)?.setAttribute("open", "");
    const top = scrollY;
    work.replaceChildren(...page.getElementById("work").childNodes);
    scrollTo({ top, behavior: "instant" });
    const rows = [...(document.getElementById(list)?.querySelectorAll("li") ?? [])];
    const next = (rows[index] ?? rows.at(-1) ?? work).querySelector("a, button");
    if (focused) next?.focus({ preventScroll: true });
    return next;
  }

  function show(notices) {
    for (const old of document.querySelectorAll("main > .notice[role=status]")) old.remove();
    result.replaceChildren(...notices);
  }

  function fail(textContent) {
    show([Object.assign(document.createElement("p"), { className: "notice failed", textContent })]);
    announce(result.firstElementChild, document.activeElement);
  }

  async function load(url, body) {
    const answer = await fetch(url, body && { method: "POST", body });
    const page = await dialogs.parse(answer);
    if (!answer.ok) return fail(page.querySelector("main p")?.textContent ?? work.dataset.offline);
    if (body) show(page.querySelectorAll("main > .notice[role=status]"));
    if (page.getElementById("work")) {
      // An open panel may show the booking that has changed.
      if (body) document.body.dispatchEvent(new CustomEvent("chart-changed"));
      const next = replaceLists(page);
      return body && result.firstElementChild && announce(result.firstElementChild, next);
    }
    // The action needs a decision on the booking, or the user has to sign in.
    const link = Object.assign(document.createElement("a"), { href: answer.url });
    link.toggleAttribute("data-panel", /\/bookings\/[^/]+$/.test(link.pathname));
    work.appendChild(link).click();
    link.remove();
  }

  // One request at a time, so that an older state never replaces a newer one.
  let queue = Promise.resolve();
  function enqueue(url, body) {
    work.setAttribute("aria-busy", "true");
    const own = queue.then(() => load(url, body)).catch(() => fail(work.dataset.offline)).then(() => { if (queue === own) work.removeAttribute("aria-busy"); });
    return (queue = own);
  }

  const sending = new Set();
  async function post(event) {
    const form = event.target;
    if (form.hasAttribute("data-leaves")) return;
    event.preventDefault();
    if (sending.has(form)) return;
    sending.add(form);
    form.closest("dialog")?.close();
    // A field named "action" hides the property.
    await enqueue(form.getAttribute("action"), new URLSearchParams(new FormData(form, event.submitter)));
    sending.delete(form);
  }
  if (work.hasAttribute("data-posts")) for (const part of [work, result]) part.addEventListener("submit", post);
  const address = location.href;
  document.body.addEventListener("booking-changed", () => { result.replaceChildren(); enqueue(address); });
})();
