"""Compares the event feed: an integrator who only follows it must end up with the ledger's state."""

from collections import Counter
from dataclasses import replace

from auberge.models import Event

from comparisons import Comparison, Facts
from installation import Installation
from ledger import Account, Ledger

ONCE = ("reservation.cancelled", "reservation.no_show", "reservation.checked_in", "reservation.checked_out")


class EventFeed(Comparison):
    name = "the event feed"

    def __init__(self) -> None:
        self._cursor: str | None = None
        self._last_id = ""
        self._latest: Facts = {}
        self._sums: Counter[tuple[str, str]] = Counter()
        self._voided: set[str | None] = set()

    def expected(self, ledger: Ledger) -> Facts:
        facts: Facts = {}
        for reference, one in ledger.accounts.items():
            guests = sum(room.stay.guests for room in one.each_room)
            facts[reference, "latest state"] = (one.status, one.stay.check_in, guests, one.balance)
            facts[reference, "payments less refunds"] = one.paid_by_card + one.paid_at_desk
            facts |= {(reference, kind): 1 for kind in one.events if kind in ONCE}
        return facts

    def observed(self, site: Installation, ledger: Ledger) -> Facts:
        for page in site.follower.events.list(hotel_id=site.id, after=self._cursor, limit=100).pages():
            for event in page.items:
                self._follow(site, event)
            self._cursor = page.last_event_id
        return self._latest | dict(self._sums)

    def mistake(self, account: Account) -> Account:
        return replace(account, events=account.events[:-1])

    def _follow(self, site: Installation, event: Event) -> None:
        self._sums["the feed", "ids out of order"] += event.id <= self._last_id
        self._last_id, about = event.id, event.data.object
        if about.object == "reservation":
            reference, balance = site.reference(about.id), about.balance and about.balance.amount
            self._latest[reference, "latest state"] = (about.status, about.check_in, about.guests, balance)
            if event.type in ONCE:
                self._sums[reference, event.type] += 1
        elif event.type in ("payment.succeeded", "refund.succeeded") and about.amount:
            sign = 1 if about.object == "payment" else -1
            self._sums[site.reference(about.reservation_id), "payments less refunds"] += sign * about.amount.amount
        elif about.object == "payment" and about.status == "voided" and about.amount and about.id not in self._voided:
            self._voided.add(about.id)
            self._sums[site.reference(about.reservation_id), "payments less refunds"] -= about.amount.amount
