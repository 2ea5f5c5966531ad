// The security log. Its entries have ids only, so the addresses of accounts are looked up for display.

const securityKinds = {
  "sign_in.succeeded": "Sign-in", "sign_in.failed": "Failed sign-in", "second_factor.failed": "Wrong code",
  "second_factor.added": "Authenticator app added", "second_factor.removed": "Authenticator app removed", "recovery_code.used": "Recovery code used",
  "passkey.added": "Passkey added", "passkey.removed": "Passkey removed", "password.changed": "Password changed",
  "password.reset": "Password reset", "email.change_requested": "Email change requested", "email.changed": "Email changed",
  "account.closed": "Account closed", "role.granted": "Role granted", "role.revoked": "Role revoked",
  "invitation.created": "Invitation created", "invitation.revoked": "Invitation revoked", "consent.granted": "App access granted",
  "consent.withdrawn": "App access withdrawn", "client.created": "Client created", "client.updated": "Client updated",
  "client.secret_rotated": "Client secret rotated", "client.revoked": "Client revoked", "backup.created": "Backup created",
  "settings.changed": "Settings changed", "recovery_file.downloaded": "Recovery file downloaded",
  "backup.downloaded": "Backup downloaded", "personal_data.exported": "Personal data exported", "personal_data.erased": "Personal data erased",
  "refund.created": "Refund", "card.charged": "Saved card charged",
  "credit.granted": "Credit granted", "bank_details.changed": "Bank details changed", "stripe_account.changed": "Stripe account changed", "second_factor.reset": "Factors reset",
  "channel_connection.changed": "Channel manager connected or disconnected",
  "dispute.decided": "Dispute decided", "payment.voided": "Payment voided", "credit.moved": "Credit moved", "write_off.created": "Write-off", "sale.reversed": "Sale reversed",
  "refund.settled": "Refund paid another way", "hotel.exported": "Hotel exported",
  "backup.deleted": "Backup deleted", "signing_key.rotated": "Signing keys rotated", "signing_key.withdrawn": "Signing key withdrawn",
  "webhook_endpoint.created": "Webhook endpoint created", "webhook_endpoint.updated": "Webhook endpoint updated", "webhook_endpoint.secret_rotated": "Webhook secret rotated",
  "template.changed": "Template changed", "settings.tested": "Settings tested", "inbox.read": "Inbox read", "staff_name.changed": "Staff name changed",
  "clock.confirmed": "Clock confirmed", "store.taken_over": "Take-over", "emergency_mail.changed": "Daily emergency list changed",
  "settings.relaxed": "Prices cut or limits relaxed", "client.taken_over": "Client taken over",
  "guest_texts.changed": "Hotel details or texts changed", "mails.sent": "Email to many recipients", "mails.limited": "Limit of emails reached",
  "cash.paid_out": "Cash paid out", "cash.short": "Cash missing at a count", "price.lowered": "Price lowered", "guest_email.changed": "Address of a paid booking changed",
  "portal.collected": "Amount collected by a portal entered", "portal.commission": "Portal commission entered",
  "charges.billed": "Unpaid charges moved to a company", "charges.removed": "Unpaid charges removed",
  "uncertified_cash.acknowledged": "Cash turned on without certification", "uncertified_invoices.acknowledged": "Invoices turned on without certification",
  "contacts.read": "Contact details read", "identity_documents.read": "Identity documents read",
  "upgrade.begun": "Upgrade begun", "upgrade.cancelled": "Upgrade called off", "upgrade.completed": "Upgrade completed",
};

/** The email address of each account that was shown, as a promise. A closed account has none. */
const addressesOfAccounts = new Map();

/** The id of a user, client or service, and above it the address of a user. */
function party(id) {
  if (!id) return "";
  const place = h("div", {}, h("small", { className: "code" }, id));
  if (!id.startsWith("usr_")) return place;
  if (!addressesOfAccounts.has(id)) addressesOfAccounts.set(id, call("GET", `users/${id}`).then((user) => user.email, () => null));
  addressesOfAccounts.get(id).then((email) => email && place.prepend(h("div", {}, h("bdi", {}, email))));
  return place;
}

function securityEntry(entry) {
  const { kind, occurrences, role } = entry;
  const name = securityKinds[kind] ?? kind;
  const ids = [entry.client_id, entry.hotel_id, entry.reservation_id, entry.payment_id, entry.refund_id, entry.backup_id].filter(Boolean);
  return [time(entry.created_at), party(entry.actor),
    [kind.endsWith(".failed") ? pill(name, "bad") : h("b", {}, name), occurrences > 1 ? h("small", {}, count(occurrences, kind === "mails.sent" ? "recipient" : "attempt")) : ""],
    kind === "sign_in.failed" && !entry.user_id ? "Unknown address" : party(entry.user_id),
    [role ? h("div", {}, words(role)) : "", entry.person_count ? h("div", {}, entry.person_count === 1 ? "1 person" : `${entry.person_count} people`) : "",
      entry.to_release ? h("div", {}, `${entry.from_release} to ${entry.to_release}`) : "", ...ids.map((id) => h("small", { className: "code" }, id))]];
}

function securityLog() {
  const field = (label, input) => h("div", { className: "field" }, h("label", { htmlFor: input.id }, label), input);
  const kinds = Object.entries(securityKinds).map(([value, name]) => h("option", { value }, name));
  const filter = h("form", { className: "log-filter", role: "search", ariaLabel: "Filter the security log" },
    field("Action", h("select", { id: "security-kind", name: "kind" }, h("option", { value: "" }, "All actions"), kinds)),
    field("Actor id", h("input", { id: "security-actor", name: "actor", maxLength: 68, placeholder: "usr_… or cli_…" })),
    field("Account id", h("input", { id: "security-user", name: "user_id", pattern: "\\s*usr_[0-9a-z]{26}\\s*", title: "usr_ and 26 characters", placeholder: "usr_…" })),
    h("button", { className: "button compact second" }, "Filter"));
  return list("Security log", "security-log", ["When", "Actor", "Action", "Account", "Details"], securityEntry, "The security log is empty.", filter);
}
