"""Compares the records of returning and of erased guests, and the guest register."""

from dataclasses import replace
from datetime import date

from comparisons import Comparison, Facts, written
from installation import Installation
from ledger import Account, Ledger
from rows import DAY
from steps import REGULARS

# Long enough to see most entries follow an early or a late departure.
REGISTER_DAYS = 5
ERASED_NAME = "Anonymised guest"


class ReturningGuests(Comparison):
    """The search finds one record for each regular who had business today, and that has all their bookings."""

    name = "the returning guests"

    def expected(self, ledger: Ledger) -> Facts:
        bookings = [account.booking for account in ledger.accounts.values()]
        return {
            (name, "bookings of each record"): [sorted(one.reference for one in bookings if one.name == name)]
            for name in self._chosen(ledger)
        }

    def observed(self, site: Installation, ledger: Ledger) -> Facts:
        api = site.desk
        return {
            (name, "bookings of each record"): [
                sorted(site.reference(one.id) for one in api.guests.list_reservations(site.id, guest.id, limit=100))
                for guest in api.guests.list(site.id, q=REGULARS[name])
            ]
            for name in self._chosen(ledger)
        }

    def mistake(self, account: Account) -> Account:
        return replace(account, booking=replace(account.booking, reference="another"))

    def can_show_mistake(self, account: Account, today: date) -> bool:
        return account.booking.name in REGULARS

    def _chosen(self, ledger: Ledger) -> set[str]:
        return {ledger.accounts[reference].booking.name for reference in ledger.changed} & REGULARS.keys()


class ErasedGuests(Comparison):
    """Those of today. An erasure is a change of the booking, so the other comparisons check that its figures are the same."""

    name = "the erased guests"

    def expected(self, ledger: Ledger) -> Facts:
        facts: Facts = {}
        for one in self._chosen(ledger):
            facts[one.booking.reference, "name and address"] = (ERASED_NAME, None)
            facts[one.booking.reference, "buyers of the invoices"] = [one.booking.name] * len(one.invoices)
        return facts

    def observed(self, site: Installation, ledger: Ledger) -> Facts:
        facts: Facts = {}
        for one in self._chosen(ledger):
            reference = one.booking.reference
            guest = site.desk.reservations.get(site.ids[reference]).guest
            facts[reference, "name and address"] = (guest.name, guest.email)
            invoices = site.accountant.invoices.list_for_reservation(site.ids[reference])
            buyers = [invoice.buyer and invoice.buyer.name for invoice in written(invoices)]
            facts[reference, "buyers of the invoices"] = buyers
            for text in (one.booking.name, one.booking.email, reference):
                found = site.desk.guests.list(site.id, q=text, limit=100)
                # Other guests have the same name.
                facts[reference, f"found by {text}"] = any(
                    record.id == site.erased.get(reference) or record.email == one.booking.email for record in found
                )
        return facts

    def mistake(self, account: Account) -> Account:
        return replace(account, is_erased=False)

    def can_show_mistake(self, account: Account, today: date) -> bool:
        return account.is_erased

    def _chosen(self, ledger: Ledger) -> list[Account]:
        return [ledger.accounts[reference] for reference in ledger.changed if ledger.accounts[reference].is_erased]


class GuestRegister(Comparison):
    name = "the guest register"

    def expected(self, ledger: Ledger) -> Facts:
        return {
            (reference, "entry"): (one.stay.check_in, one.departure, [one.booking.name])
            for reference, one in ledger.accounts.items()
            if one.is_registered and one.stay.check_in >= ledger.today - REGISTER_DAYS * DAY
        }

    def observed(self, site: Installation, ledger: Ledger) -> Facts:
        first, facts = ledger.today - REGISTER_DAYS * DAY, Facts()
        for entry in site.desk.front_desk.list_register(site.id, from_=first, to=ledger.today, limit=100):
            names = [f"{person.given_name} {person.family_name}" for person in entry.people]
            facts[site.reference(entry.reservation_id), "entry"] = (entry.check_in, entry.check_out, names)
        return facts

    def mistake(self, account: Account) -> Account:
        return replace(account, is_registered=not account.is_registered)
