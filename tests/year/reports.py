"""Compares the reports of the nights, and the VAT of the invoices with that of the journal."""

from collections import Counter
from dataclasses import replace
from datetime import date

import vat
from comparisons import Comparison, Facts
from installation import Installation
from ledger import Account, Ledger
from rows import DAY

# More than a stay can be entered late.
REPORTED_NIGHTS = 9


class _OfVat(Comparison):
    def mistake(self, account: Account) -> Account:
        return replace(account, vat={night: tax + 1 for night, tax in account.vat.items()})

    def can_show_mistake(self, account: Account, today: date) -> bool:
        return account.status == "checked_in" and today in account.prices


class NightReports(_OfVat):
    """The latest nights, and all of them at the end. A late no-show or walk-in corrects nights that are closed."""

    name = "the reports"

    def expected(self, ledger: Ledger) -> Facts:
        sums: Counter[tuple[date, str]] = Counter()
        for account in (one for one in ledger.accounts.values() if one.status != "held"):
            for room in account.each_room:
                sums.update((night, "rooms sold") for night in room.prices)
                sums.update({(night, "guests"): room.stay.guests for night in room.prices})
            for line in account.lines:
                if line.kind in ("room_night", "discount", "fee"):
                    sums[line.day, "fee revenue" if line.kind == "fee" else "room revenue"] += line.gross - line.vat
        first = self._first(ledger)
        return {(str(day), name): amount for (day, name), amount in sums.items() if first <= day <= ledger.today}

    def observed(self, site: Installation, ledger: Ledger) -> Facts:
        facts: Facts = {}
        for day in site.accountant.reports.get_performance(site.id, from_=self._first(ledger), to=ledger.today):
            revenue = {"room revenue": day.room_revenue.amount, "fee revenue": day.fee_revenue.amount}
            figures = revenue | {"rooms sold": day.rooms_sold, "guests": day.guest_nights}
            facts |= {(str(day.date), name): figure for name, figure in figures.items()}
        return facts

    def _first(self, ledger: Ledger) -> date:
        return (ledger.first_day if ledger.today == ledger.last_day else ledger.today) - REPORTED_NIGHTS * DAY


class InvoiceVat(_OfVat):
    """After a closing. The valid invoices have the ledger's amounts at each rate, and round its VAT once. That VAT is the journal's,
    apart from the charges that only one of the two has: sales, charges that wait for their invoice, and nights of the old system."""

    name = "the VAT of the invoices"

    def __init__(self, closings: set[date]) -> None:
        self._closings = closings

    def expected(self, ledger: Ledger) -> Facts:
        if ledger.today not in self._closings:
            return {}
        invoiced = {company.name: own.invoiced for company, own in ledger.receivables.items()}
        entered = [charge for sale in ledger.sales for charge in sale.charges]
        for reference, account in ledger.accounts.items():
            entered += (line for line in account.lines if ledger.first_day <= line.day <= ledger.today)
            if self._is_invoiced(account, ledger):
                invoiced[reference] = account.guest_lines
        facts: Facts = {}
        rest = vat.by_rate(entered)[1]
        for payer, charges in invoiced.items():
            gross, own = vat.by_rate(charges)
            facts |= {(payer, f"invoiced at {rate} %"): amount for rate, amount in gross.items() if rate}
            rest.subtract(own)
        return facts | {(f"{rate} %", "in the journal, less the invoices"): amount for rate, amount in rest.items()}

    def observed(self, site: Installation, ledger: Ledger) -> Facts:
        if ledger.today not in self._closings:
            return {}
        sums: Counter[tuple[str, str]] = Counter()
        rest, unfinished = Counter[str](), set()
        for one in site.books.get("trial-balance").json()["accounts"]:
            if one["account"].startswith("tax:vat:"):
                rest[one["account"].removeprefix("tax:vat:")] -= one["amount"]
        issued = site.accountant.invoices.list(site.id, limit=100)
        for invoice in (one for one in issued if one.kind == "invoice" and not one.credit_note_id):
            payer = (
                site.company_name(invoice.company_id) if invoice.company_id else site.reference(invoice.reservation_id)
            )
            is_unfinished = payer in ledger.accounts and not self._is_invoiced(ledger.accounts[payer], ledger)
            unfinished |= {payer} if is_unfinished else set()
            for part in (part for part in invoice.vat if part.percent):
                rate, gross = round(part.percent or 0), part.net_amount + part.amount
                sums[invoice.number, f"error at {rate} %"] = abs(part.amount) - vat.included(abs(gross), rate)
                sums[payer, f"invoiced at {rate} %"] += 0 if is_unfinished else gross
                rest[str(rate)] -= part.amount
        # The ledger does not know which charges of these guests are invoiced, so it counts none of them.
        for folio in site.pool.map(lambda reference: site.desk.folios.get(site.ids[reference]), unfinished):
            for line in (one for one in folio.lines if one.invoice_id and one.payer.kind != "company"):
                rest.update({f"{tax.percent:g}": tax.amount for tax in line.taxes if tax.percent})
        return dict(sums) | {
            (f"{rate} %", "in the journal, less the invoices"): amount for rate, amount in rest.items()
        }

    def can_show_mistake(self, account: Account, today: date) -> bool:
        return today in self._closings and super().can_show_mistake(account, today)

    def _is_invoiced(self, account: Account, ledger: Ledger) -> bool:
        """With all charges of its guest."""
        if account.booking.channel == "import":
            return account.has_ended and bool(account.invoices) and not account.lacks_invoice
        return account.has_ended and account.booking.reference not in ledger.changed
