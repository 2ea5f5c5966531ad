"""Closes the last day. No closed day may have changed, no balance may be left, the journal must agree with the ledger, and beancount
with the folios, the invoices and the bank."""

import json
import os
import subprocess
import zipfile
from collections import Counter
from datetime import datetime
from pathlib import Path

from books import Books, read_day
from comparisons import About
from hotel import MORNING, included_vat
from installation import Installation
from ledger import Account, Ledger
from rows import DAY
from stories import Story
from waiting import Failure, wait_for

LOADER = Path(__file__).parent.parent / "third_party" / "books.py"
# All discounts of the play are on nights.
REVENUE = {
    "room_night": "revenue:rooms",
    "discount": "revenue:rooms",
    "extra": "revenue:extras:parking",
    "incidental": "revenue:other",
    "fee": "revenue:fees",
}
PAYERS = "guests and deposits"


def differences(site: Installation, ledger: Ledger, books: Books, stories: list[Story]) -> list[str]:
    # Before the close, whose invoices and charges belong to the next day.
    expected = _by_documents(site, ledger)
    found = _balances_left(site, ledger, stories)
    recorded, tomorrow = dict(books.hashes), ledger.today + DAY
    site.advance(datetime.combine(tomorrow, MORNING))
    wait_for("the last day to close", lambda: books.read_closed_days(site) == tomorrow)
    hashes = site.pool.map(lambda day: read_day(site, day)[1], recorded)
    changed = [f"{day} has changed" for day, now in zip(recorded, hashes, strict=True) if now != recorded[day]]
    print(f"{len(recorded) - len(changed)} closed days are unchanged")
    found += changed + books.differences_at_end(ledger.today)
    for name, amount in revenue_and_vat(ledger).items():
        if amount != books.accounts[name]:
            found.append(f"{name}: expected {amount}, the journal has {books.accounts[name]}")
    if python := os.environ.get("BEANCOUNT_PYTHON"):
        loaded = _by_beancount(site, books, python)
        names = sorted({*expected, *(name for name in loaded if name.startswith(("revenue:", "tax:")))})
        wrong = [name for name in names if expected[name] != loaded[name]]
        found += [f"{name}: expected {expected[name]}, beancount has {loaded[name]}" for name in wrong]
        print(f"beancount agrees on {len(names) - len(wrong)} of {len(names)} accounts")
    return found


def settled(ledger: Ledger, stories: list[Story]) -> list[Account]:
    """The bookings whose story is over. A credit that was paid elsewhere stays, because it cannot be paid back here."""
    over = (ledger.accounts[one.booking.reference] for one in stories if one.steps[-1][0].date() <= ledger.today)
    return [one for one in over if not one.timer and not (one.paid_elsewhere and one.balance < 0)]


def _balances_left(site: Installation, ledger: Ledger, stories: list[Story]) -> list[str]:
    references = {one.booking.reference for one in settled(ledger, stories)}
    found = []
    for name in ("deposits", "guests"):
        for one in site.books.items(f"ledgers/{name}", {"limit": 100}):
            if (reference := site.reference(one["reservation_id"])) in references:
                found.append(f"{reference}: {one['balance']['amount']} is left in the ledger of {name}")
    debtors = site.accountant.properties.get_receivables_report(site.id).companies
    return found + [f"{debtor.name}: its account is not settled: {debtor.ages}" for debtor in debtors]


def revenue_and_vat(ledger: Ledger) -> dict[str, About]:
    """Each account of revenue and VAT, by the ledger alone."""
    sums: Counter[str] = Counter()
    cents: Counter[str] = Counter()
    for account in (one for one in ledger.accounts.values() if one.status != "held"):
        # Earlier nights are the revenue of the old system.
        earlier = account.until(ledger.first_day - DAY).rooms
        for kind, (charged, percent) in account.until(ledger.today).taxed.items():
            gross = charged - earlier * (kind == "room_night")
            vat = included_vat(gross, percent)
            for name, amount in ((REVENUE[kind], gross - vat), (f"tax:vat:{percent}", vat)):
                sums[name] -= amount
                cents[name] += account.roundings if gross else 0
    return {name: About(amount, cents[name]) for name, amount in sums.items()}


def _by_documents(site: Installation, ledger: Ledger) -> Counter[str]:
    """The balances that follow from the folios, the invoices and the bank. The VAT of a charge is that of its valid invoice, if it has one."""
    sums = Counter(card_clearing=site.bank.balance())
    sums["companies"] -= sum(one.transferred + one.written_off for one in ledger.receivables.values())
    for invoice in site.accountant.properties.list_invoices(site.id, limit=100):
        if invoice.kind == "invoice" and not invoice.credit_note_id:
            sums.subtract({f"tax:vat:{vat.percent:g}": vat.amount for vat in invoice.vat if vat.percent})
    ids = [site.ids[reference] for reference, account in ledger.accounts.items() if _has_folio(account)]
    for lines in site.pool.map(lambda id_: site.desk.reservations.get_folio(id_).lines, ids):
        for line in lines:
            if line.date <= ledger.today:
                sums["companies" if line.payer.kind == "company" else PAYERS] += line.amount
            # Earlier nights are the revenue of the old system.
            is_entered = ledger.first_day <= line.date <= ledger.today
            if is_entered and line.kind in REVENUE:
                sums[REVENUE[line.kind]] -= line.net_amount
            for tax in line.taxes:
                if tax.percent:
                    sums[f"tax:vat:{tax.percent:g}"] -= tax.amount * (is_entered - bool(line.invoice_id))
                else:
                    sums["tax:tourist"] -= tax.amount * is_entered
    return sums


def _has_folio(account: Account) -> bool:
    """Leaves out the imported past too, which adds up to nothing."""
    is_past = account.revision == 1 and account.status not in ("confirmed", "checked_in")
    return account.status not in ("held", "expired") and not is_past


def _by_beancount(site: Installation, books: Books, python: str) -> Counter[str]:
    # The server's archive has a limited number of invoices.
    journal = site.books.get("journal", {"from": min(books.hashes), "to": max(books.hashes), "format": "beancount"})
    file = site.cluster.folder / "books.zip"
    with zipfile.ZipFile(file, "w") as archive:
        archive.writestr("journal.beancount", journal.content)
    result = subprocess.run([python, str(LOADER), str(file), "2"], capture_output=True, text=True, check=False)
    if result.returncode:
        raise Failure(f"beancount does not load the journal: {result.stderr[-2000:]}")
    sums: Counter[str] = Counter()
    for name, amount in json.loads(result.stdout)["beancount"].items():
        group = "tax:tourist" if name.startswith("tax:tourist:") else PAYERS if name in ("guests", "deposits") else name
        sums[group] += amount
    return sums
