"""Compares the event feed: an integrator who only follows it must end up with the ledger's state."""

from collections import Counter
from dataclasses import replace

from auberge.models import Event, EventPayment, EventRefund, EventReservation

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
        self._voided: set[str] = set()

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
        self._last_id = event.id
        match getattr(event.data, "object", None):
            case EventReservation() as about:
                reference, state = site.reference(about.id), (about.status, about.check_in, about.guests)
                self._latest[reference, "latest state"] = (*state, about.balance.amount)
                if event.type in ONCE:
                    self._sums[reference, event.type] += 1
            case EventPayment() as payment if event.type == "payment.succeeded":
                self._add(site, payment.reservation_id, payment.amount or 0)
            case EventPayment(status="voided") as payment if payment.id not in self._voided:
                self._voided.add(payment.id)
                self._add(site, payment.reservation_id, -(payment.amount or 0))
            case EventRefund() as refund if event.type == "refund.succeeded":
                self._add(site, refund.reservation_id, -refund.amount)

    def _add(self, site: Installation, reservation_id: str, amount: int) -> None:
        self._sums[site.reference(reservation_id), "payments less refunds"] += amount
