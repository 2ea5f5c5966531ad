"""The ledger's accounts of companies, agents and portals: invoices, settlements, transfers and write-offs. Amounts are in cents."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date
from typing import Literal

from parties import Company
from steps import WriteOffKind
from vat import Charge

SHORT_PAYMENT_STEP = 1000
SETTLED_BOOKINGS_MAX = 1000

Item = tuple[int, int]
"""Of a booking: the amount that a portal has collected, and the commission."""
Kind = Literal["invoice", "settlement", "payment", "refund", "write_off"]


@dataclass(frozen=True)
class Posting:
    number: int
    day: date
    kind: Kind
    amount: int
    """Positive if it raises the company's debt."""
    settles: tuple[int, ...] = ()
    """The numbers of the open items for which it is."""
    references: tuple[str, ...] = ()
    """The bookings of a settlement."""


@dataclass
class Receivable:
    company: Company
    postings: list[Posting] = field(default_factory=list)
    invoiced: list[Charge] = field(default_factory=list)
    settled: dict[str, Item] = field(default_factory=dict)
    """By reference."""

    @property
    def expense(self) -> WriteOffKind:
        return "bank_fee" if self.company.habit == "short" else "bad_debt"

    def sum_of(self, *kinds: Kind) -> int:
        return sum(one.amount for one in self.postings if one.kind in kinds)

    @property
    def open_items(self) -> dict[Posting, int]:
        """Credit settles the oldest debts first, and none is left after a closing."""
        credit, found = -sum(min(one.amount, 0) for one in self.postings), {}
        for one in self.postings:
            if one.amount > credit:
                found[one] = one.amount - credit
            credit = max(credit - max(one.amount, 0), 0)
        return found

    def ages(self, today: date) -> list[int]:
        """The open amounts that are not due, and overdue by up to 30, 60, 90 and more days."""
        ages = [0] * 5
        for one, amount in self.open_items.items():
            overdue = (today - one.day).days - self.company.payment_days * (one.kind == "invoice")
            ages[sum(overdue > limit for limit in (0, 30, 60, 90))] += amount
        return ages

    def close(self, day: date, charges: list[Charge], items: Mapping[str, Item], is_last: bool) -> list[Posting]:
        """Returns the new postings. `charges` are all until that day, and `items` are those of all bookings that have ended. If
        invoiced charges were reversed since, the next invoice is so much lower. The last closing writes off whatever stays open."""
        since, had_debts = len(self.postings), bool(self.open_items)
        if (total := sum(one.gross for one in charges) - self.sum_of("invoice")) > 0:
            self._post(day, "invoice", total)
            self.invoiced = charges
        self._settle(day, items)
        balance = sum(one.amount for one in self.postings)
        if balance < 0:
            # The hotel pays the commission.
            is_alone = balance == self.postings[-1].amount and len(self.postings) == since + 1
            self._post(day, "refund", -balance, settles=(since + 1,) * is_alone)
        elif self.company.habit != "late" or had_debts:
            transfer = balance - balance % SHORT_PAYMENT_STEP * (self.company.habit == "short")
            if transfer:
                self._post(day, "payment", -transfer, settles=tuple(one.number for one in self.open_items))
        for one, left in self.open_items.items() if is_last else ():
            self._post(day, "write_off", -left, settles=(one.number,))
        return self.postings[since:]

    def _settle(self, day: date, items: Mapping[str, Item]) -> None:
        """A booking that has changed since its settlement is in the next one with the difference."""
        changed = [reference for reference, item in items.items() if item != self.settled.get(reference, (0, 0))]
        for first in range(0, len(changed), SETTLED_BOOKINGS_MAX):
            references, before = tuple(changed[first : first + SETTLED_BOOKINGS_MAX]), self._settled_total()
            self.settled |= {reference: items[reference] for reference in references}
            self._post(day, "settlement", self._settled_total() - before, references=references)

    def _settled_total(self) -> int:
        return sum(collected - commission for collected, commission in self.settled.values())

    def _post(
        self, day: date, kind: Kind, amount: int, settles: tuple[int, ...] = (), references: tuple[str, ...] = ()
    ) -> None:
        self.postings.append(Posting(len(self.postings) + 1, day, kind, amount, settles, references))
