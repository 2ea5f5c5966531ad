// Mails, refunds and other calls to the bank that wait or have failed, and the reviews that wait for a decision.

const outboxStates = { parked: ["failed", "bad"], retrying: ["tried again", "heed"], waiting: ["waits", ""] };

/** What a row does, whom it reaches, how it stands, and what can be done about it. */
function outboxEntry(row, again) {
  const { group, row: number, state, failed_attempts: failed, next_attempt_at: next, why } = row;
  const [text, tone] = outboxStates[state];
  return [
    [h("b", {}, words(row.name)), h("small", { className: "soft" }, `${group}, row ${number}`)],
    ...(row.kind === "mail" ? [row.recipient ?? ""] : []), h("span", { className: "code" }, row.subject ?? ""),
    [pill(text, tone), failed > 0 && h("small", {}, count(failed, "attempt"), next && [", next at ", time(next)])],
    why ? sentence(why) : "",
    state === "parked" && mayManage() ? h("span", { className: "row" }, release(group, number, "retry", "Try again", again), release(group, number, "skip", "Drop", again)) : "",
  ];
}

const mails = () => list("Mails", "cluster/outbox?kind=mail", ["Mail", "To", "About", "State", "Last error", "Actions"], outboxEntry, "No queued or failed emails.");
const bankCalls = () => list("Refunds and other calls to the bank", "cluster/outbox?kind=bank", ["Call", "About", "State", "Last error", "Actions"], outboxEntry, "No queued or failed bank calls.");

/** A link to the reviews that wait for a decision, for those who may decide. The page behind it needs an account. */
function reviewsToCheck() {
  const place = h("p", { hidden: true });
  if (!page.dataset.csrf) return place;
  call("GET", "reviews/pending?limit=100").then(({ items, next_cursor: more }) => {
    const number = more ? "More than 100 reviews are waiting" : items.length ? `${count(items.length, "review")} ${items.length === 1 ? "is waiting" : "are waiting"}` : "No reviews are waiting";
    place.append(h("a", { href: "/desk/reviews" }, `${number} for a decision`));
    place.hidden = false;
  }).catch(() => { /* The account decides on no reviews, or they cannot be read now. */ });
  return place;
}
