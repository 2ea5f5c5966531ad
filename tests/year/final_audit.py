"""Closes the last day. No closed day may have changed, and beancount must agree with the folios, the invoices and the bank."""

import json
import os
import subprocess
import zipfile
from collections import Counter
from datetime import datetime
from pathlib import Path

from books import Books, read_day
from hotel import MORNING
from installation import Installation
from ledger import Account, Ledger
from rows import DAY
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


def differences(site: Installation, ledger: Ledger, books: Books) -> list[str]:
    # Before the close, whose invoices and charges belong to the next day.
    expected = _by_documents(site, ledger)
    recorded, tomorrow = dict(books.hashes), ledger.today + DAY
    site.advance(datetime.combine(tomorrow, MORNING))
    wait_for("the last day to close", lambda: books.read_closed_days(site) == tomorrow)
    hashes = site.pool.map(lambda day: read_day(site, day)[1], recorded)
    found = [f"{day} has changed" for day, now in zip(recorded, hashes, strict=True) if now != recorded[day]]
    print(f"{len(recorded) - len(found)} closed days are unchanged")
    if python := os.environ.get("BEANCOUNT_PYTHON"):
        loaded = _by_beancount(site, books, python)
        names = sorted({*expected, *(name for name in loaded if name.startswith(("revenue:", "tax:")))})
        wrong = [name for name in names if expected[name] != loaded[name]]
        found += [f"{name}: expected {expected[name]}, beancount has {loaded[name]}" for name in wrong]
        print(f"beancount agrees on {len(names) - len(wrong)} of {len(names)} accounts")
    return found


def _by_documents(site: Installation, ledger: Ledger) -> Counter[str]:
    """The balances that follow from the folios, the invoices and the bank. The VAT of a charge is that of its valid invoice, if it has one."""
    sums = Counter(card_clearing=site.bank.balance())
    sums["companies"] -= sum(amount for one in ledger.receivables.values() for _, amount in one.transfers)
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
