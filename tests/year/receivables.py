"""The ledger's accounts of companies: their invoices, transfers and write-offs. Amounts are in cents."""

from dataclasses import dataclass, replace
from datetime import date

from parties import Company
from steps import WriteOffKind

SHORT_PAYMENT_STEP = 1000


@dataclass(frozen=True)
class Bill:
    """The work of one closing for one company. An amount of 0 needs no request."""

    company: Company
    day: date
    invoice: int
    transfer: int
    settles: tuple[date, ...]
    """The dates of the invoices that the transfer names."""
    write_offs: tuple[tuple[date, WriteOffKind, int], ...] = ()
    """Each with the date of its invoice."""


@dataclass(frozen=True)
class Receivable:
    company: Company
    invoices: tuple[tuple[date, int], ...] = ()
    transfers: tuple[tuple[date, int], ...] = ()
    write_offs: tuple[tuple[date, WriteOffKind, int], ...] = ()

    @property
    def invoiced(self) -> int:
        return sum(total for _, total in self.invoices)

    @property
    def transferred(self) -> int:
        return sum(amount for _, amount in self.transfers)

    @property
    def written_off(self) -> int:
        return sum(amount for _, _, amount in self.write_offs)

    @property
    def open_items(self) -> dict[date, int]:
        """By the date of the invoice. Transfers settle the oldest first."""
        paid, found = self.transferred + self.written_off, {}
        for day, total in self.invoices:
            if total > paid:
                found[day] = total - paid
            paid = max(paid - total, 0)
        return found

    @property
    def entries(self) -> list[tuple[date, str, int]]:
        """As on a statement."""
        invoices = [(day, "invoice", total) for day, total in self.invoices]
        payments = [(day, "payment", -amount) for day, amount in self.transfers]
        write_offs = [(day, "write_off", -amount) for day, _, amount in self.write_offs]
        return sorted(invoices + payments + write_offs, key=lambda entry: entry[0])

    def ages(self, today: date) -> list[int]:
        """The open amounts that are not due, and overdue by up to 30, 60, 90 and more days."""
        ages = [0] * 5
        for day, amount in self.open_items.items():
            overdue = (today - day).days - self.company.payment_days
            ages[sum(overdue > limit for limit in (0, 30, 60, 90))] += amount
        return ages

    def after_closing(self, day: date, charges: int, is_last: bool) -> tuple["Receivable", Bill]:
        """`charges` are all until that day. If invoiced ones were reversed since, the next invoice is so much lower.
        The last closing writes off whatever stays open."""
        total = max(charges - self.invoiced, 0)
        after = replace(self, invoices=(*self.invoices, (day, total))) if total else self
        open_items = after.open_items
        transfer = sum(open_items.values())
        if self.company.habit == "late" and not self.open_items:
            transfer = 0
        elif self.company.habit == "short":
            transfer -= transfer % SHORT_PAYMENT_STEP
        if transfer:
            after = replace(after, transfers=(*self.transfers, (day, transfer)))
        kind: WriteOffKind = "bank_fee" if self.company.habit == "short" else "bad_debt"
        write_offs = tuple((issued_on, kind, left) for issued_on, left in after.open_items.items() if is_last)
        after = replace(after, write_offs=tuple((day, kind, left) for _, _, left in write_offs))
        return after, Bill(self.company, day, total, transfer, tuple(open_items), write_offs)
