"""Compares the accounts and the commission of companies, and the pick-up of blocks."""

from collections import Counter
from dataclasses import replace
from datetime import date

import hotel
from comparisons import Comparison, Facts, with_wrong_fee
from installation import Installation
from ledger import Account, Ledger
from parties import Company, Group
from receivables import Receivable
from rows import DAY


def _busy_companies(ledger: Ledger) -> set[Company]:
    """Those with a booking that changed today."""
    bookings = (ledger.accounts[reference].booking for reference in ledger.changed)
    return {company for booking in bookings if (company := booking.company or booking.portal)}


class CompanyAccounts(Comparison):
    """The open items of all companies, and the rest of those that had business today."""

    name = "the companies' accounts"

    def expected(self, ledger: Ledger) -> Facts:
        today, facts = ledger.today, Facts()
        charges, items = Counter[Company | None](), Counter[Company]()
        for one in ledger.accounts.values():
            charges[one.booking.company] += one.company_charges
            items.update({company: collected - commission for company, (collected, commission) in one.items.items()})
        for company, own in ledger.receivables.items():
            if own.open_items:
                facts[company.name, "open items by age"] = own.ages(today)
            facts[company.name, "today's invoices"] = [
                (one.amount, own.open_items.get(one, 0), company.payment_days)
                for one in own.postings
                if (one.day, one.kind) == (today, "invoice")
            ]
        for company in self._chosen(ledger):
            own, first = ledger.receivables.get(company, Receivable(company)), today.replace(day=1)
            facts |= {
                (company.name, "on no invoice"): charges[company] - own.sum_of("invoice"),
                (company.name, "in no settlement"): items[company] - own.sum_of("settlement"),
                (company.name, "open items"): [(one.number, left) for one, left in own.open_items.items()],
                (company.name, "opening balance"): sum(one.amount for one in own.postings if one.day < first),
                (company.name, "statement"): [
                    (one.day, one.kind, one.amount) for one in own.postings if one.day >= first
                ],
                (company.name, "closing balance"): sum(own.open_items.values()),
            }
        return facts

    def observed(self, site: Installation, ledger: Ledger) -> Facts:
        api, today, facts = site.accountant, ledger.today, Facts()

        def read(company: Company) -> Facts:
            account = site.books.get(f"companies/{site.company_id(company)}/account").json()
            month = api.companies.get_statement(site.id, site.company_id(company), from_=today.replace(day=1), to=today)
            return {
                (company.name, "on no invoice"): account["uninvoiced_total"]["amount"],
                (company.name, "in no settlement"): account["unsettled_total"]["amount"],
                (company.name, "open items"): [
                    (one["entry_number"], one["open"]["amount"]) for one in account["open_items"]
                ],
                (company.name, "opening balance"): month.opening_balance.amount,
                (company.name, "statement"): [(one.date, one.kind, one.amount) for one in month.account_entries],
                (company.name, "closing balance"): month.closing_balance.amount,
            }

        for found in site.pool.map(read, self._chosen(ledger)):
            facts |= found
        for debtor in api.reports.get_receivables(site.id).companies:
            ages = debtor.ages
            overdue = (ages.overdue_up_to_30_days, ages.overdue_up_to_60_days, ages.overdue_up_to_90_days)
            amounts = [one.amount for one in (ages.not_due, *overdue, ages.overdue_over_90_days)]
            facts[debtor.name, "open items by age"], facts[debtor.name, "credit"] = amounts, ages.credit.amount
        issued = list(api.invoices.list(site.id, from_=today, to=today, limit=100)) if ledger.billed else []
        for name, id_ in site.companies.items():
            facts[name, "today's invoices"] = [
                (one.total.amount, one.open.amount, (one.due_on - one.issued_on).days)
                for one in issued
                if one.company_id == id_
            ]
        return facts

    def mistake(self, account: Account) -> Account:
        return with_wrong_fee(account)

    def can_show_mistake(self, account: Account, today: date) -> bool:
        return account.booking.company_pays != "nothing"

    def _chosen(self, ledger: Ledger) -> set[Company]:
        return _busy_companies(ledger) | ledger.billed


class Commission(Comparison):
    """For the month of last night: of the agents that had business today, and of all when that month is over."""

    name = "the commission"

    def expected(self, ledger: Ledger) -> Facts:
        chosen, (first, _), facts = self._chosen(ledger), self._month(ledger), Facts()
        sums: Counter[tuple[str, str]] = Counter()
        for reference, one in ledger.accounts.items():
            company = one.booking.company
            if company and company in chosen and one.status in ("checked_in", "checked_out"):
                net = [price - one.vat[night] for night, price in one.prices.items() if first <= night < ledger.today]
                if net:
                    # The months of a stay add up to its commission, which is rounded once.
                    earlier = sum(price - one.vat[night] for night, price in one.prices.items() if night < first)
                    percent = company.commission_percent
                    commission = hotel.share(earlier + sum(net), percent) - hotel.share(earlier, percent)
                    facts[reference, f"nights, revenue and commission of {company}"] = (len(net), sum(net), commission)
                    sums[company.name, "total"] += commission
        return facts | dict(sums)

    def observed(self, site: Installation, ledger: Ledger) -> Facts:
        api, (first, last) = site.accountant, self._month(ledger)

        def read(company: Company) -> Facts:
            report = api.companies.get_commission(site.id, site.company_id(company), from_=first, to=last)
            facts: Facts = {(company.name, "total"): report.commission.amount}
            for one in report.reservations:
                figures = (one.room_night_count, one.room_revenue.amount, one.commission.amount)
                facts[site.reference(one.reservation_id), f"nights, revenue and commission of {company}"] = figures
            return facts

        return {key: fact for found in site.pool.map(read, self._chosen(ledger)) for key, fact in found.items()}

    def mistake(self, account: Account) -> Account:
        return replace(account, vat={night: tax + 1 for night, tax in account.vat.items()})

    def can_show_mistake(self, account: Account, today: date) -> bool:
        company, has_arrived = account.booking.company, account.status in ("checked_in", "checked_out")
        return bool(company and company.commission_percent and has_arrived and today - DAY in account.prices)

    def _month(self, ledger: Ledger) -> tuple[date, date]:
        first = (ledger.today - DAY).replace(day=1)
        return first, (first + 31 * DAY).replace(day=1) - DAY

    def _chosen(self, ledger: Ledger) -> set[Company]:
        chosen = set(ledger.receivables) if ledger.today.day == 1 or ledger.billed else _busy_companies(ledger)
        return {company for company in chosen if company.commission_percent}


class Blocks(Comparison):
    """Those that were made, picked up or released today."""

    name = "the blocks"

    def expected(self, ledger: Ledger) -> Facts:
        facts: Facts = {}
        for group, picked_up in ledger.picked_up(self._chosen(ledger)).items():
            rooms, is_open = group.nights, group.is_open(ledger.today)
            facts[group.name, "released"] = not is_open
            for code, night in rooms | picked_up:
                agreed, taken = rooms[code, night], picked_up[code, night]
                figures = (agreed, taken, max(agreed - taken, 0) * is_open)
                facts[group.name, f"{hotel.room_type_name(code)} on {night}, blocked, picked up and left"] = figures
        return facts

    def observed(self, site: Installation, ledger: Ledger) -> Facts:
        names, facts = {room_type.id: room_type.name for room_type in site.room_types.values()}, Facts()
        ids = [site.blocks[group] for group in self._chosen(ledger)]
        for block in site.pool.map(lambda id_: site.desk.blocks.get(site.id, id_), ids):
            facts[block.name, "released"] = block.released_at is not None
            for night in block.nights:
                figures = (night.rooms, night.picked_up, night.rooms_left)
                facts[block.name, f"{names[night.room_type_id]} on {night.date}, blocked, picked up and left"] = figures
        return facts

    def mistake(self, account: Account) -> Account:
        return replace(account, prices={})

    def can_show_mistake(self, account: Account, today: date) -> bool:
        return bool(account.booking.group and account.prices)

    def _chosen(self, ledger: Ledger) -> list[Group]:
        changed = {ledger.accounts[reference].booking.group for reference in ledger.changed}
        return [
            group
            for group in ledger.groups
            if group in changed or ledger.today in (group.booked_on, group.last_day, group.last_day + DAY)
        ]
