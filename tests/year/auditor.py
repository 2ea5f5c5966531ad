"""Runs the comparisons each night, and proves that each of them can fail."""

from dataclasses import replace
from datetime import date

from books import Books
from business import Blocks, Commission, CompanyAccounts
from channel_manager import ChannelManager
from comparisons import BankStatement, Comparison, DayLists, Facts, Folios, Inventory, Invoices, NightAudit
from door_lock import DoorLock
from feed import EventFeed
from guests import ErasedGuests, GuestRegister, ReturningGuests
from installation import Installation
from ledger import Ledger
from reports import InvoiceVat, NightReports
from today import TodayPage
from waiting import attempts

TRIED_ACCOUNTS_MAX = 400_000


class Auditor:
    def __init__(self, site: Installation, patience: float, closings: set[date]) -> None:
        self._site, self._patience = site, patience
        self.books = Books()
        self._comparisons = [
            BankStatement(),
            Folios(),
            Invoices(),
            CompanyAccounts(),
            Commission(),
            Blocks(),
            ReturningGuests(),
            ErasedGuests(),
            GuestRegister(),
            DayLists(),
            NightAudit(),
            TodayPage(),
            Inventory(),
            ChannelManager(),
            EventFeed(),
            DoorLock(site),
            NightReports(),
            self.books,
            *([InvoiceVat(closings)] if site.has_invoices else []),
        ]
        self._reported: set[tuple[str, str]] = set()
        self.unproven = {comparison.name for comparison in self._comparisons}
        """The comparisons that have not yet found their planted mistake."""
        self.tried: set[str] = set()
        """The comparisons for whose mistake the play has had a case."""

    def compare(self, ledger: Ledger) -> list[str]:
        """Returns the differences, except about subjects that the same comparison has reported before."""
        found: list[str] = []
        # Before the first arrival, many mistakes would show nowhere.
        has_guests = any(account.status == "checked_in" for account in ledger.accounts.values())
        for comparison in self._comparisons:
            expected = comparison.expected(ledger)
            # The bank, Beds24 and the feed follow a moment later, so only a difference that lasts is one.
            for _ in attempts(0 if found else self._patience):
                observed = comparison.observed(self._site, ledger)
                keys = [
                    key for key in _differing(expected, observed) if (comparison.name, key[0]) not in self._reported
                ]
                if not keys:
                    break
            for key in keys:
                self._reported.add((comparison.name, key[0]))
                values = f"expected {expected.get(key, 'nothing')}, found {observed.get(key, 'nothing')}"
                found.append(f"{key[0]}: {comparison.name}, {key[1]}: {values}")
            if has_guests and comparison.name in self.unproven and (cases := _cases(comparison, ledger)):
                self.tried.add(comparison.name)
                if _finds_mistake(comparison, ledger, observed, cases):
                    self.unproven.remove(comparison.name)
        return found


def _differing(expected: Facts, observed: Facts) -> list[tuple[str, str]]:
    return sorted(
        key for key in expected.keys() | observed.keys() if (expected.get(key) or 0) != (observed.get(key) or 0)
    )


def _cases(comparison: Comparison, ledger: Ledger) -> list[str]:
    """A sample of today's bookings in which the comparison can find its mistake."""
    changed = (ledger.accounts[reference] for reference in sorted(ledger.changed))
    played = (one for one in changed if one.revision > 1 or one.booking.group)
    cases = [one.booking.reference for one in played if comparison.can_show_mistake(one, ledger.today)]
    # Each try reads all accounts.
    tries = max(TRIED_ACCOUNTS_MAX // max(len(ledger.accounts), 1), 5)
    return cases[:: max(len(cases) // tries, 1)]


def _finds_mistake(comparison: Comparison, ledger: Ledger, observed: Facts, cases: list[str]) -> bool:
    """Plants the mistake in a copy of the ledger, for one booking after the other."""
    known = set(_differing(comparison.expected(ledger), observed))
    for reference in cases:
        wrong = replace(ledger, accounts=ledger.accounts | {reference: comparison.mistake(ledger.accounts[reference])})
        if set(_differing(comparison.expected(wrong), observed)) - known:
            return True
    return False
