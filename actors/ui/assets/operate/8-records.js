// Lists that are read when they are opened: failed refunds, findings, audit log, clients.

/** A section that reads its pages from the API. `entry` makes a row of cells for an item. `filter` is a form with parameters. */
function list(title, path, headings, entry, empty, filter) {
  const body = h("tbody");
  const more = button("Show more", doing(() => load(next)), "second");
  const status = h("p", { className: "soft", role: "status" });
  let next = null;
  let filtered = "";
  more.hidden = true;
  async function load(cursor) {
    status.textContent = "Loading …";
    try {
      const found = await call("GET", `${path}${path.includes("?") ? "&" : "?"}limit=25${filtered}${cursor ? `&cursor=${encodeURIComponent(cursor)}` : ""}`);
      if (!cursor) body.replaceChildren();
      body.append(...found.items.map((item) => h("tr", {}, entry(item, () => load(null)).map((content) => h("td", {}, ...[content].flat())))));
      next = found.next_cursor ?? null;
      more.hidden = !next;
      status.textContent = body.children.length ? "" : !filtered ? empty : next ? "No entry matches so far." : "No entry matches.";
      if (found.unreachable) status.textContent = `The list is incomplete, because these shards are down: ${found.unreachable.join(", ")}.`;
    } catch (error) {
      status.textContent = error.message;
      if (error.problem?.type === "/problems/stale-sign-in") status.append(" ", h("a", { href: "/sign-in?again=1&next=/operate" }, "Sign in again"));
    }
    table.hidden = !body.children.length;
  }
  const table = h("table", {}, h("caption", { className: "unseen" }, title), h("thead", {}, h("tr", {}, headings.map((heading) => h("th", { scope: "col" }, heading)))), body);
  table.hidden = true;
  const details = h("details", { className: "list" }, h("summary", {}, h("h2", {}, title)), filter, h("div", { className: "table", tabIndex: 0, role: "region", ariaLabel: title }, table), status, more);
  details.addEventListener("toggle", () => details.open && load(null));
  filter?.addEventListener("submit", (event) => {
    event.preventDefault();
    const given = [...new FormData(filter)].filter(([, value]) => value.trim());
    filtered = given.map(([name, value]) => `&${name}=${encodeURIComponent(value.trim())}`).join("");
    body.replaceChildren();
    more.hidden = true;
    load(null);
  });
  return details;
}

function findingRow(finding, again) {
  const id = finding.payment_id;
  const act = (path, body) => doing(async () => { await call("POST", path, body); await again(); });
  const note = h("input", { required: true, maxLength: 200, ariaLabel: `What was done about ${id}`, placeholder: "What was done" });
  const resolve = (event) => { event.preventDefault(); act(`findings/${id}/resolve`, { note: note.value })(); };
  const refund = doing(async () => {
    if (!window.confirm(`Refund the payment of booking ${finding.booking_number}? This cannot be undone.`)) return;
    const now = await call("GET", `findings/${id}`);
    if (now.kind !== "booking_lost" || now.outcome) {
      notify("Somebody has settled this meanwhile, so nothing was refunded.", "failed");
      return again();
    }
    const made = await call("POST", `payments/${id}/refunds`, {});
    notify(made.status === "failed" ? "The bank has refused the refund. It is listed under Failed refunds." : "The refund is sent.", made.status === "failed" ? "failed" : "");
    await again();
  });
  const action = (text, onclick) => h("button", { type: "button", className: "button compact second", ariaLabel: `${text}: ${id}`, onclick }, text);
  const lines = (...texts) => texts.filter(Boolean).map((text) => h("div", {}, text));
  const waits = finding.needs_staff && !finding.outcome;
  const mayMail = finding.guest_affected && finding.guest_email && !finding.mailed_at && (waits || (finding.outcome && finding.outcome !== "resolved"));
  return [time(finding.found_at),
    lines(h("span", { className: "code" }, id), finding.amount && amount(finding), finding.refunded && `${amount(finding.refunded)} refunded`),
    lines(finding.hotel_name ?? finding.hotel_id, finding.check_in && `${finding.check_in} to ${finding.check_out}`, finding.booking_number),
    lines(finding.guest_name, finding.guest_email, finding.mailed_at && "Emailed", mayMail && action("Email guest", act(`findings/${id}/mail`))),
    words(finding.kind),
    waits ? lines(h("form", { className: "row", onsubmit: resolve }, note, h("button", { className: "button compact" }, "Resolve")), finding.kind === "booking_lost" && finding.amount && action("Refund", refund))
      : finding.note ?? finding.outcome ?? "being repaired"];
}

const findingHeadings = ["Found", "Payment", "Stay", "Guest", "Difference", "Actions"];
const findings = () => list("Discrepancies with the bank", "findings?open=true", findingHeadings, findingRow, "The bank, payments and reservations agree.");
const affectedGuests = () => Object.assign(list("Guests affected by data loss", "findings?guest_affected=true", findingHeadings, findingRow, "No paid booking or payment was lost."), { id: "affected-guests" });

function showAffectedGuests() {
  location.hash = "follow-up";
  // The event comes too late for scrolling.
  window.onhashchange();
  Object.assign(document.getElementById("affected-guests"), { open: true }).scrollIntoView();
}

/** The `amount` of a record, which is in minor units of its `currency`. */
function amount({ amount: number, currency }) {
  const format = new Intl.NumberFormat("en", { style: "currency", currency });
  return format.format(number / 10 ** format.resolvedOptions().maximumFractionDigits);
}

const refunds = () => list("Failed refunds", "payments?needs_attention=true", ["Paid", "Payment", "Refund", "Actions"], (payment, again) => {
  const failed = payment.refunds.filter((refund) => refund.status === "failed" && !refund.retry_id && !refund.withdrawn);
  // The hotel took this money itself, and pays it back itself.
  const byHotel = payment.payment_method !== "card";
  const retry = (refund) => doing(async () => {
    const next = await call("POST", `payments/${payment.id}/refunds/${refund.id}/retry`);
    notify(next.status === "failed" ? "The bank has refused the refund again. The hotel has to pay the guest in another way." : "The refund is sent again.", next.status === "failed" ? "failed" : "");
    await again();
  });
  return [time(payment.succeeded_at ?? payment.created_at), h("span", { className: "code" }, payment.id),
    failed.length ? failed.map((refund) => h("div", {}, amount(refund))) : words(payment.attention.join(", ")),
    failed.map((refund) => byHotel ? h("div", {}, "The front desk pays it out.")
      : h("button", { type: "button", className: "button compact", ariaLabel: `Retry the refund of ${amount(refund)}`, onclick: retry(refund) }, "Retry"))];
}, "No failed refunds.");

const audit = () => list("Audit log", "cluster/audit", ["When", "Who", "What", "Details"],
  (entry) => [time(entry.at), h("span", { className: "code" }, entry.by), [h("b", {}, entry.verb), ` ${entry.subject}`], entry.detail],
  "Nothing has been changed yet.");

const clients = () => list("Clients", "clients", ["Name", "Client id", "Scopes", "State"], (client, again) => {
  const revoke = async () => {
    if (!window.confirm(`Revoke ${client.name}? Its tokens become invalid, and this cannot be undone.`)) return;
    await call("DELETE", `clients/${client.client_id}`);
    await again();
  };
  return [client.name, h("span", { className: "code" }, client.client_id), client.scope.replaceAll(" ", ", "),
    client.revoked_at ? pill("revoked", "bad") : mayManage() ? h("button", { type: "button", className: "button compact danger", ariaLabel: `Revoke ${client.name}`, onclick: doing(revoke) }, "Revoke") : ""];
}, "There are no clients.");

const accounts = () => list("Accounts", "users", ["Name", "Email", "Role", "Administrator"], (user, again) => {
  const hotels = user.hotel_ids.includes("*") ? "staff of all hotels" : user.hotel_ids.length ? `staff of ${count(user.hotel_ids.length, "hotel")}` : "guest";
  const change = async () => {
    const question = user.administrator ? `Revoke the administrator role of ${user.email}?` : `Make ${user.email} an administrator? They may then operate the whole system.`;
    if (!window.confirm(question)) return;
    await call("PUT", "users/roles", { email: user.email, administrator: !user.administrator, hotel_ids: user.hotel_ids });
    await again();
  };
  const text = user.administrator ? "Revoke" : "Grant";
  return [[user.name, h("small", { className: "soft code" }, user.id)], user.email, user.administrator ? "administrator" : hotels,
    mayManage() ? h("button", { type: "button", className: `button compact ${user.administrator ? "danger" : "second"}`, ariaLabel: `${text} the administrator role: ${user.email}`, onclick: doing(change) }, text) : ""];
}, "Nobody has an account yet.");
