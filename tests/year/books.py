"""Compares the books, by the rules in openapi/guides/books.md, and keeps a hash of each closed day. Debits are positive."""

import hashlib
import json
from collections import Counter, defaultdict
from datetime import date
from typing import Any

import vat
from comparisons import Comparison, Facts, with_wrong_fee
from installation import Installation
from ledger import Account, Ledger
from rows import DAY
from vat import Charge
from waiting import Failure

# All discounts of the play are on nights.
OF_KIND = {
    "room_night": "revenue:rooms",
    "discount": "revenue:rooms",
    "fee": "revenue:fees",
    "extra": "revenue:extras",
    "incidental": "revenue:other",
    "tax": "tax:tourist",
    "tip": "liabilities:tips",
    "voucher": "liabilities:vouchers",
}
OF_METHOD = {
    "cash": "cash",
    "card_terminal": "terminal",
    "bank_transfer": "transfers",
    "mb_way": "clearing:method:mb_way",
    "voucher": "liabilities:vouchers",
    "moved_credit": "moved_credit",
}
CHANNEL_CLEARING = "clearing:channel_manager"
MONEY = (*OF_METHOD.values(), "card_clearing", "disputes", CHANNEL_CLEARING)


class Books(Comparison):
    """The ledgers and the accounts of money tonight, and the sums of all entries until last night."""

    name = "the books"

    def __init__(self) -> None:
        self.hashes: dict[date, str] = {}
        """Of each closed day, from the first night after its close."""
        self._balances: dict[date, Counter[str]] = {}
        """The expected ones at the end of each day."""
        self._sums: Counter[str] = Counter()
        """Of the closed days, without the entries that round VAT to that of invoices."""
        self.accounts: Counter[str] = Counter()
        """With those entries, and by the journal's own names."""
        self._unbalanced: list[str] = []

    def forget(self, day: date) -> None:
        """The day was open in a restored backup, so it can get payments of the next one from the bank."""
        self._balances.pop(day, None)

    def expected(self, ledger: Ledger) -> Facts:
        facts: Facts = {("the hotel", "open day"): ledger.today}
        sums: Counter[str] = Counter()
        for reference, account in ledger.accounts.items():
            own, deposits = _balances(account, ledger)
            sums.update(own)
            facts |= {(reference, f"deposit at {rate} %"): -amount for rate, amount in deposits.items() if amount}
            if own["guests"]:
                facts[reference, "guests"] = own["guests"]
        for company, one in ledger.receivables.items():
            paid, written_off = -one.sum_of("payment", "refund"), -one.sum_of("write_off")
            sums.update(
                {"transfers": paid, f"write_offs:{one.expense}": written_off, company.name: -paid - written_off}
            )
        for sale in ledger.sales:
            for charge in sale.charges:
                _credit(sums, charge)
                sums[OF_METHOD[sale.method]] += charge.gross
        sums.update({"cash_differences": ledger.cash_missing, "liabilities:tips": ledger.tips_paid_out})
        sums["cash"] -= ledger.cash_missing + ledger.tips_paid_out
        # Later calls of a night have a planted mistake.
        self._balances.setdefault(ledger.today, sums)
        facts |= {(name, "balance tonight"): sums[name] for name in MONEY}
        facts["the bank", "balance"], facts["the cash book", "balance"] = sums["card_clearing"], sums["cash"]
        return facts | self._closed(ledger, self._balances.get(ledger.today - DAY, Counter()))

    def observed(self, site: Installation, ledger: Ledger) -> Facts:
        facts: Facts = {("the hotel", "open day"): self.read_closed_days(site)}
        for one in site.books.items("ledgers/guests", {"limit": 100}):
            facts[site.reference(one["reservation_id"]), "guests"] = one["balance"]["amount"]
        for one in site.books.items("ledgers/deposits", {"limit": 100}):
            for part in one["accounts"]:
                rate = part.get("tax_percent") or 0
                facts[site.reference(one["reservation_id"]), f"deposit at {rate:g} %"] = part["amount"]
        accounts = site.books.get("trial-balance").json()["accounts"]
        for name in MONEY:
            facts[name, "balance tonight"] = sum(one["amount"] for one in accounts if one["account"] == name)
        facts["the bank", "balance"] = site.bank.balance()
        facts["the cash book", "balance"] = site.cashier.get("cash-book").json()["closing_balance"]["amount"]
        facts["the journal", "entries that do not balance"] = self._unbalanced
        return facts | self._closed(ledger, self._sums)

    def mistake(self, account: Account) -> Account:
        return with_wrong_fee(account)

    def read_closed_days(self, site: Installation) -> date:
        """Adds up those that are new. Returns the open day."""
        books = site.books.get("books").json()
        day = max(self.hashes) + DAY if self.hashes else date.fromisoformat(books["first_day"])
        while day < date.fromisoformat(books["open_day"]):
            entries, self.hashes[day] = read_day(site, day)
            for entry in entries:
                if sum(posting["amount"] for posting in entry["postings"]):
                    self._unbalanced.append(entry["id"])
                for posting in entry["postings"]:
                    self.accounts[posting["account"]] += posting["amount"]
                    self._sums[_name(site, posting)] += posting["amount"] * (entry["kind"] != "rounding")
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
    """The entries of a closed day, and a hash of them, the money in its report and the server's own hash."""
    period: dict[str, object] = {"from": day, "to": day}
    entries = list(site.books.items("journal", period))
    report = site.books.get("reports/summary", period).json()["period"]
    # A late no-show corrects the rooms, guests and room revenue of its night.
    report = [report[name] for name in ("taxes", "tourist_taxes", "payments")]
    seals = site.books.get("books", period).json()["closed_days"]
    if [seal["entry_count"] for seal in seals] != [len(entries)]:
        raise Failure(f"{day} has {len(entries)} entries, and is closed as {seals}")
    return entries, hashlib.sha256(json.dumps([entries, report, seals], sort_keys=True).encode()).hexdigest()


def _name(site: Installation, posting: Any) -> str:
    """Each company has an account of its own here, and all extras have one."""
    if posting["account"] == "companies":
        return site.company_name(posting["company_id"])
    groups = ("revenue:extras", "tax:tourist")
    return next((group for group in groups if posting["account"].startswith(group)), str(posting["account"]))


def _credit(sums: Counter[str], charge: Charge) -> None:
    sums[OF_KIND[charge.kind]] -= charge.gross - charge.vat
    sums[f"tax:vat:{charge.percent}"] -= charge.vat


def _deposits(account: Account, today: date) -> Counter[int]:
    """The money for later nights, by rate. It covers the stay first and then the charges that are due at the hotel, each by date.
    The amount that a portal collects comes before it, and is no deposit."""
    deposits: Counter[int] = Counter()
    days = defaultdict(list)
    for line in account.guest_lines if account.paid else []:
        days[line.kind in ("tax", "incidental", "tip"), line.day].append(line)
    earlier = 0
    for (_, day), lines in sorted(days.items()):
        gross = dict(sorted(vat.by_rate(lines)[0].items()))
        for money, sign in ((account.paid, 1), (account.collected, -1)) if day > today else ():
            shares = vat.allocate(min(max(money - earlier, 0), sum(gross.values())), list(gross.values()))
            deposits.update({rate: sign * share for rate, share in zip(gross, shares, strict=True)})
        earlier += sum(gross.values())
    return deposits


def _balances(account: Account, ledger: Ledger) -> tuple[Counter[str], Counter[int]]:
    """A booking's part of each account tonight, and its deposits by rate."""
    sums, deposits, company = Counter[str](), _deposits(account, ledger.today), account.booking.company
    due = [line for line in account.lines if line.day <= ledger.today]
    for line in due:
        sums[company.name if company and account.is_of_company(line) else "guests"] += line.gross
        if line.day < ledger.first_day:
            # It is the revenue of the old system.
            sums["opening"] -= line.gross
        else:
            _credit(sums, line)
    sums.update(deposits=-deposits.total(), guests=deposits.total() - account.paid + account.collected)
    for party, (collected, commission) in account.items.items():
        # A portal owes its amount night by night, and earns its commission on the day of arrival.
        owed = min(collected, sum(line.gross for line in due if line.kind in ("room_night", "fee")))
        earned = commission if account.has_ended or account.stay.check_in <= ledger.today else 0
        sums.update({party.name: owed - earned, "guests": -owed, "commission": earned})
    sums.update(
        card_clearing=account.paid_by_card - account.disputed - account.charged_back,
        disputes=account.disputed,
        opening=account.paid_elsewhere + account.paid_back - account.collected,
        transfers=-account.paid_back,
    )
    sums[CHANNEL_CLEARING] += account.paid_at_channel
    for method, amount in account.desk_payments:
        sums[OF_METHOD[method]] += amount
    for kind, amount in account.write_offs:
        sums.update({f"write_offs:{kind}": amount, "guests": -amount})
    return sums, deposits
