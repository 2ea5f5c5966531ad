"""Compares the books, by the rules in openapi/guides/books.md, and keeps a hash of each closed day. Debits are positive."""

import hashlib
import json
from collections import Counter
from dataclasses import replace
from datetime import date
from typing import Any

from comparisons import Comparison, Facts
from installation import Installation
from ledger import Account, Ledger
from rows import DAY
from waiting import Failure

# Revenue counts with its VAT here, so that it is exact. The final audit has each account.
NIGHTS = "nights and fees, with VAT"
OTHERS = "parking and incidentals, with VAT"
TOURIST_TAX = "tourist tax"
GROUPS = {
    "revenue:rooms": NIGHTS,
    "revenue:fees": NIGHTS,
    "tax:vat:6": NIGHTS,
    "revenue:extras:parking": OTHERS,
    "revenue:other": OTHERS,
    "tax:vat:23": OTHERS,
    # They add up to zero. The amounts have a comparison of their own.
    "agents": "commission",
}
OF_METHOD = {"cash": "cash", "card_terminal": "terminal", "bank_transfer": "bank"}
LEDGERS = ("deposits", "guests")


class Books(Comparison):
    """The ledgers and card clearing of tonight, and the sums of all entries until last night."""

    name = "the books"

    def __init__(self) -> None:
        self.hashes: dict[date, str] = {}
        """Of each closed day, from the first night after its close."""
        self._balances: dict[date, Counter[str]] = {}
        """The expected ones at the end of each day."""
        self._sums: Counter[str] = Counter()
        self.accounts: Counter[str] = Counter()
        """The sums of the closed days, without the entries that round VAT to that of invoices."""
        self._unbalanced: list[str] = []

    def forget(self, day: date) -> None:
        """The day was open in a restored backup, so it can get payments of the next one from the bank."""
        self._balances.pop(day, None)

    def expected(self, ledger: Ledger) -> Facts:
        facts: Facts = {("the hotel", "open day"): ledger.today}
        sums: Counter[str] = Counter()
        for reference, account in ledger.accounts.items():
            own = _balances(account, ledger)
            sums.update(own)
            facts |= {(reference, name): own[name] for name in LEDGERS if own.get(name)}
        for one in ledger.receivables.values():
            sums.update(bank=one.transferred, companies=-one.transferred - one.written_off)
            for _, kind, amount in one.write_offs:
                sums[f"write_offs:{kind}"] += amount
        sums.update(cash=-ledger.cash_missing, cash_differences=ledger.cash_missing)
        # Later calls of a night have a planted mistake.
        self._balances.setdefault(ledger.today, sums)
        facts["the hotel", "card clearing tonight"] = facts["the bank", "balance"] = sums["card_clearing"]
        return facts | self._closed(ledger, self._balances.get(ledger.today - DAY, Counter()))

    def observed(self, site: Installation, ledger: Ledger) -> Facts:
        facts: Facts = {("the hotel", "open day"): self.read_closed_days(site)}
        for name in LEDGERS:
            for one in site.books.items(f"ledgers/{name}", {"limit": 100}):
                facts[site.reference(one["reservation_id"]), name] = one["balance"]["amount"]
        accounts = site.books.get("trial-balance").json()["accounts"]
        clearing = sum(one["amount"] for one in accounts if one["account"] == "card_clearing")
        facts["the hotel", "card clearing tonight"], facts["the bank", "balance"] = clearing, site.bank.balance()
        facts["the journal", "entries that do not balance"] = self._unbalanced
        return facts | self._closed(ledger, self._sums)

    def mistake(self, account: Account) -> Account:
        return replace(account, fees=account.fees + 1)

    def read_closed_days(self, site: Installation) -> date:
        """Adds up those that are new. Returns the open day."""
        books = site.books.get("books").json()
        day = max(self.hashes) + DAY if self.hashes else date.fromisoformat(books["first_day"])
        while day < date.fromisoformat(books["open_day"]):
            entries, self.hashes[day] = read_day(site, day)
            for entry in entries:
                if sum(posting["amount"] for posting in entry["postings"]):
                    self._unbalanced.append(entry["id"])
                for posting in entry["postings"] if entry["kind"] != "rounding" else []:
                    name = posting["account"]
                    group = TOURIST_TAX if name.startswith("tax:tourist:") else GROUPS.get(name, name)
                    self._sums[group] += posting["amount"]
                    self.accounts[name] += posting["amount"]
            day += DAY
        return date.fromisoformat(books["open_day"])

    def differences_at_end(self, last_day: date) -> list[str]:
        """Once that day is closed and read. No night follows that would compare it."""
        expected = self._balances[last_day]
        names = sorted(name for name in {*expected, *self._sums} if expected[name] != self._sums[name])
        return [f"{name}: expected {expected[name]}, the journal has {self._sums[name]}" for name in names]

    def _closed(self, ledger: Ledger, sums: Counter[str]) -> Facts:
        if ledger.today - DAY not in self._balances:
            return {}
        return {(name, "balance of the closed days"): amount for name, amount in sums.items()}


def read_day(site: Installation, day: date) -> tuple[list[Any], str]:
    """The entries of a closed day, and a hash of them, its report and the server's own hash."""
    period: dict[str, object] = {"from": day, "to": day}
    entries = list(site.books.items("journal", period))
    report = site.books.get("reports/summary", period).json()["period"]
    seals = site.books.get("books", period).json()["closed_days"]
    if [seal["entry_count"] for seal in seals] != [len(entries)]:
        raise Failure(f"{day} has {len(entries)} entries, and is closed as {seals}")
    return entries, hashlib.sha256(json.dumps([entries, report, seals], sort_keys=True).encode()).hexdigest()


def _balances(account: Account, ledger: Ledger) -> dict[str, int]:
    """A booking's part of each account tonight."""
    if account.status == "held":
        return {}
    due, is_imported = account.until(ledger.today), account.booking.channel == "import"
    of_company, deposit = due.company_charges(), account.paid if account.status == "confirmed" else 0
    sums = {
        NIGHTS: account.discounts - sum(room.rooms + room.fees for room in due.each_room),
        OTHERS: -sum(room.extras + room.incidentals for room in due.each_room),
        TOURIST_TAX: -sum(room.tourist_tax for room in due.each_room),
        "deposits": -deposit,
        "guests": due.charges - of_company - account.paid - account.written_off + deposit,
        "companies": of_company,
        "card_clearing": account.paid_by_card - account.disputed - account.charged_back,
        "disputes": account.disputed,
        "opening" if is_imported else "portals": account.paid_elsewhere,
    }
    for method, amount in account.desk_payments:
        sums[OF_METHOD[method]] = sums.get(OF_METHOD[method], 0) + amount
    for kind, amount in account.write_offs:
        sums[f"write_offs:{kind}"] = sums.get(f"write_offs:{kind}", 0) + amount
    if is_imported:
        # These nights are the revenue of the old system.
        before = account.until(ledger.first_day - DAY)
        sums[NIGHTS] += before.rooms
        sums[TOURIST_TAX] += before.tourist_tax
        sums["opening"] -= before.rooms + before.tourist_tax
    return sums
