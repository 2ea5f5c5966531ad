"""Closes the last day. No closed day may have changed, no balance may be left, the journal must agree with the ledger, and beancount
with the journal."""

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
from ledger import Ledger
from rows import DAY
from stories import Story
from waiting import Failure, wait_for

LOADER = Path(__file__).parent.parent / "third_party" / "books.py"


def differences(site: Installation, ledger: Ledger, books: Books, stories: list[Story]) -> list[str]:
    found = _balances_left(site, ledger, stories) + _portals_left(site, ledger) + site.statements.differences()
    recorded, tomorrow = dict(books.hashes), ledger.today + DAY
    site.advance(datetime.combine(tomorrow, MORNING))
    wait_for("the last day to close", lambda: books.read_closed_days(site) == tomorrow)
    hashes = site.pool.map(lambda day: read_day(site, day)[1], recorded)
    changed = [f"{day} has changed" for day, now in zip(recorded, hashes, strict=True) if now != recorded[day]]
    print(f"{len(recorded) - len(changed)} closed days are unchanged")
    found += changed + books.differences_at_end(ledger.today)
    if python := os.environ.get("BEANCOUNT_PYTHON"):
        loaded = _by_beancount(site, books, python)
        names = sorted({*books.accounts, *loaded})
        wrong = [name for name in names if books.accounts[name] != loaded[name]]
        found += [f"{name}: the journal has {books.accounts[name]}, and beancount {loaded[name]}" for name in wrong]
        print(f"beancount agrees on {len(names) - len(wrong)} of {len(names)} accounts")
    return found


def _balances_left(site: Installation, ledger: Ledger, stories: list[Story]) -> list[str]:
    """Only a booking whose story is not over may have one, and its company or portal. No account may have an open item."""
    timed = {reference for reference, account in ledger.accounts.items() if account.timer}
    going_on = [
        one.booking for one in stories if one.steps[-1][0].date() > ledger.today or one.booking.reference in timed
    ]
    parties = {party.name for booking in going_on if (party := booking.company or booking.portal)}
    excused, found = parties | {booking.reference for booking in going_on}, []
    for name in ("deposits", "guests", "companies"):
        for one in site.books.items(f"ledgers/{name}", {"limit": 100}):
            payer = (
                site.company_name(one["company_id"]) if name == "companies" else site.reference(one["reservation_id"])
            )
            if one["balance"]["amount"] and payer not in excused:
                found.append(f"{payer}: {one['balance']['amount']} is left in the ledger of {name}")
    print(
        f"all balances must be zero, except those of {len(going_on)} bookings that go on and of their {len(parties)} companies"
    )
    debtors = site.accountant.reports.get_receivables(site.id).companies
    return found + [f"{debtor.name}: its account is not settled: {debtor.ages}" for debtor in debtors]


def _portals_left(site: Installation, ledger: Ledger) -> list[str]:
    """Each portal's account is at zero after its payouts and commission. Only stays that have not ended are in no settlement."""
    found, api, today = [], site.accountant, ledger.today
    for portal, own in ledger.receivables.items():
        if portal.kind != "portal":
            continue
        id_ = site.company_id(portal)
        left = api.companies.get_statement(site.id, id_, from_=today.replace(day=1), to=today).closing_balance.amount
        unsettled = site.books.get(f"companies/{id_}/account").json()["unsettled_total"]["amount"]
        items = [one.items[portal] for one in ledger.accounts.values() if portal in one.items and not one.has_ended]
        to_come = sum(collected - commission for collected, commission in items)
        collected, commission = (sum(item[part] for item in own.settled.values()) for part in (0, 1))
        paid_out, written_off = -own.sum_of("payment", "refund"), -own.sum_of("write_off")
        print(
            f"{portal}: collected {collected}, commission {commission}, paid {paid_out}, written off {written_off}, left {left}"
        )
        if left or collected - commission != paid_out + written_off:
            found.append(f"{portal}: its account does not end at zero")
        if unsettled != to_come:
            found.append(f"{portal}: {unsettled} is in no settlement, and its stays that go on have {to_come}")
    return found


def _by_beancount(site: Installation, books: Books, python: str) -> Counter[str]:
    # The server's archive has a limited number of invoices.
    journal = site.books.get("journal.beancount", {"from": min(books.hashes), "to": max(books.hashes)})
    file = site.cluster.folder / "books.zip"
    with zipfile.ZipFile(file, "w") as archive:
        archive.writestr("journal.beancount", journal.content)
    result = subprocess.run([python, str(LOADER), str(file), "2"], capture_output=True, text=True, check=False)
    if result.returncode:
        raise Failure(f"beancount does not load the journal: {result.stderr[-2000:]}")
    return Counter(json.loads(result.stdout)["beancount"])
