"""Each night's comparisons. One states the same facts twice: from the ledger, and from the server or the bank."""

from abc import ABC, abstractmethod
from collections import Counter
from collections.abc import Callable, Iterable
from dataclasses import replace
from datetime import date

from auberge.models import HotelStay, Invoice

import hotel
from installation import Installation
from ledger import Account, Ledger
from rows import DAY
from vat import Charge

Facts = dict[tuple[str, str], object]
"""By subject, which is usually a booking's reference, and aspect. A fact that is left out equals 0 and `False`."""


class Comparison(ABC):
    name: str

    @abstractmethod
    def expected(self, ledger: Ledger) -> Facts: ...

    @abstractmethod
    def observed(self, site: Installation, ledger: Ledger) -> Facts:
        """Uses the ledger only to choose the dates and bookings to read."""

    @abstractmethod
    def mistake(self, account: Account) -> Account:
        """A wrong entry in the ledger that this comparison has to find."""

    def can_show_mistake(self, account: Account, today: date) -> bool:
        """Whether an account that has changed today is a case for `mistake`."""
        return True


def with_wrong_fee(account: Account) -> Account:
    return replace(account, posted=(*account.posted, Charge("fee", date.min, 1)))


def is_live(account: Account) -> bool:
    return account.status not in ("held", "expired", "cancelled", "no_show")


def written(issued: Iterable[Invoice]) -> list[Invoice]:
    """The invoices that the desk has written for a guest, and their credit notes. A simplified one has no buyer."""
    own = [one for one in issued if one.by and one.buyer and not one.company_id]
    return [one for one in own if one.cancels_id in (None, *(invoice.id for invoice in own))]


LISTS_OF_ROOMS: dict[str, Callable[[Account, date], bool]] = {
    "arrival": lambda one, today: is_live(one) and one.stay.check_in == today,
    "departure": lambda one, today: is_live(one) and one.departure == today,
    "in house": lambda one, _: one.status == "checked_in",
    "overnight": lambda one, today: is_live(one) and one.stay.check_in <= today < one.departure,
    "overdue arrival": lambda one, today: one.status == "confirmed" and one.stay.check_in < today,
    "overdue departure": lambda one, today: one.status == "checked_in" and one.departure < today,
}
LISTS_OF_BOOKINGS: dict[str, Callable[[Account, date], bool]] = {
    "option": lambda one, _: one.status == "held",
    "deposit": lambda one, _: one.unpaid_deposit > 0,
    "overdue deposit": lambda one, today: one.unpaid_deposit > 0 and (one.booking.deposit_due_on or today) < today,
    "payment requested": lambda one, _: one.is_payment_requested,
    "open balance": lambda one, _: one.status not in ("held", "confirmed", "checked_in") and one.balance > 0,
    "owed to guest": lambda one, _: -one.balance > (one.paid_by_card if one.has_ended and one.timer else 0),
    "dispute": lambda one, _: one.disputed > 0,
    "portal amount": lambda one, _: one.has_portal_question,
    "virtual card": lambda one, today: one.due_from_virtual_card > 0 and one.virtual_card_from <= today,
    "missing invoice": lambda one, today: one.lacks_invoice and one.status_date < today,
}


def listed(ledger: Ledger, name: str) -> list[Account]:
    if name in LISTS_OF_BOOKINGS:
        return [account for account in ledger.accounts.values() if LISTS_OF_BOOKINGS[name](account, ledger.today)]
    return [room for room in _all_rooms(ledger) if LISTS_OF_ROOMS[name](room, ledger.today)]


def rooms_taken(ledger: Ledger) -> Counter[tuple[str, date]]:
    """Held, requested, sold or blocked."""
    booked = Counter((room.stay.room_type, night) for room in _all_rooms(ledger) for night in room.prices)
    booked.update((one.stay.room_type, night) for one in ledger.requests.values() for night in one.stay.nights)
    return booked + ledger.blocked()


def _all_rooms(ledger: Ledger) -> Iterable[Account]:
    return (room for account in ledger.accounts.values() for room in account.each_room)


class DayLists(Comparison):
    name = "the day's lists"

    def expected(self, ledger: Ledger) -> Facts:
        facts: Facts = {}
        for name in ("arrival", "departure", "in house", "overdue arrival", "payment requested", "option"):
            for one in listed(ledger, name):
                balance = ledger.accounts[one.booking.reference].balance
                facts[one.booking.reference, f"{name}, {one.booking.name}"] = (one.status, one.stay.guests, balance)
        for one in listed(ledger, "deposit"):
            facts[one.booking.reference, "deposit"] = (one.unpaid_deposit, one.booking.deposit_due_on)
        return facts

    def observed(self, site: Installation, ledger: Ledger) -> Facts:
        api = site.desk
        lists: dict[str, Iterable[HotelStay]] = {
            "arrival": api.front_desk.list_arrivals(site.id, date=ledger.today),
            "departure": api.front_desk.list_departures(site.id, date=ledger.today),
            "in house": api.front_desk.list_in_house(site.id, date=ledger.today),
            "overdue arrival": api.front_desk.list_overdue_arrivals(site.id, date=ledger.today),
        }
        # The ledger has the same words for a room as for a booking.
        statuses = {"expected": "confirmed", "in_house": "checked_in", "departed": "checked_out"}
        facts: Facts = {}
        for name, stays in lists.items():
            for stay in stays:
                status, balance = statuses.get(stay.status), stay.balance and stay.balance.amount
                facts[site.reference(stay.reservation_id), f"{name}, {stay.guest_name}"] = (
                    status,
                    stay.guests,
                    balance,
                )
        waiting = {
            "payment requested": api.front_desk.list_payment_requests(site.id),
            "option": api.front_desk.list_options(site.id),
        }
        for name, reservations in waiting.items():
            for one in reservations:
                facts[site.reference(one.id), f"{name}, {one.guest.name}"] = (
                    one.status,
                    one.guests,
                    one.balance.amount,
                )
        for one in api.front_desk.list_deposits(site.id):
            deposit = one.payment.deposit
            facts[site.reference(one.id), "deposit"] = (deposit.amount, deposit.due_on) if deposit else "listed"
        return facts

    def mistake(self, account: Account) -> Account:
        return replace(account, status="cancelled")


class NightAudit(Comparison):
    name = "the night audit"

    def expected(self, ledger: Ledger) -> Facts:
        overdue = ("overdue arrival", "overdue departure", "overdue deposit")
        names = (
            *overdue,
            "payment requested",
            "open balance",
            "owed to guest",
            "dispute",
            "portal amount",
            "virtual card",
            *["missing invoice"] * ledger.has_invoices,
        )
        tasks: Facts = {(one.booking.reference, name): True for name in names for one in listed(ledger, name)}
        return tasks | {("the hotel", "business date"): ledger.today}

    def observed(self, site: Installation, ledger: Ledger) -> Facts:
        audit = site.desk.front_desk.get_night_audit(site.id)
        # The ledger does not assign rooms, and does not know the lines of an invoice.
        tasks = [task for task in audit.tasks if task.kind not in ("no_room", "outdated_invoice")]
        facts: Facts = {(site.reference(task.reservation_id), task.kind.replace("_", " ")): True for task in tasks}
        return facts | {("the hotel", "business date"): audit.date, ("the hotel", "overbooked"): audit.overbookings}

    def mistake(self, account: Account) -> Account:
        return replace(account, is_payment_requested=not account.is_payment_requested)


class Inventory(Comparison):
    name = "the inventory"

    def expected(self, ledger: Ledger) -> Facts:
        blocked = ledger.blocked()
        return {
            (hotel.room_type_name(code), f"taken, blocked and left on {night}"): (
                taken,
                blocked[code, night],
                ledger.rooms[code] - taken,
            )
            for (code, night), taken in rooms_taken(ledger).items()
            if night >= ledger.today
        }

    def observed(self, site: Installation, ledger: Ledger) -> Facts:
        check_outs = (account.stay.check_out for account in (ledger.accounts | ledger.requests).values())
        last = max(ledger.today, *check_outs, *(night for _, night in ledger.blocked())) + 2 * DAY
        names = {room_type.id: room_type.name for room_type in site.room_types.values()}
        return {
            (names[calendar.room_type_id], f"taken, blocked and left on {night.date}"): (
                night.taken,
                night.blocked,
                night.rooms_left,
            )
            for calendar in site.revenue_manager.calendars.get_for_hotel(site.id, from_=ledger.today, to=last)
            for night in calendar.nights
            if night.taken or night.blocked
        }

    def mistake(self, account: Account) -> Account:
        return replace(account, prices={})


class Folios(Comparison):
    """Of the bookings that changed today. Of the imported past, a sample is enough."""

    name = "the folios"

    def expected(self, ledger: Ledger) -> Facts:
        facts: Facts = {}
        for one in self._chosen(ledger):
            charges: Counter[str] = Counter()
            for line in one.lines:
                aspect = {"room_night": f"room_night {line.day}", "tip": "incidental"}.get(line.kind, line.kind)
                charges.update({aspect: line.gross, f"VAT at {line.percent} % in {aspect}": line.vat})
            sums = dict(charges) | {
                "of the company": one.company_charges,
                "charges of the room's guest": (one.charges - one.company_charges) * one.booking.has_own_bill,
                "payments of the room's guest": -one.paid * one.booking.has_own_bill,
                "payment": -one.paid_by_card - one.paid_at_desk,
                "write_off": -one.written_off,
                "chargeback": one.charged_back,
                "paid_elsewhere": -one.paid_elsewhere - one.paid_at_channel,
                "balance": one.balance,
                "due on account": one.on_account,
            }
            facts |= {(one.booking.reference, aspect): amount for aspect, amount in sums.items()}
        return facts

    def observed(self, site: Installation, ledger: Ledger) -> Facts:
        references = [account.booking.reference for account in self._chosen(ledger)]
        folios = site.pool.map(lambda reference: site.desk.folios.get(site.ids[reference]), references)
        sums: Counter[tuple[str, str]] = Counter()
        for reference, folio in zip(references, folios, strict=True):
            for line in folio.lines:
                aspect = {"room_night": f"room_night {line.date}", "refund": "payment"}.get(line.kind, line.kind)
                sums[reference, aspect] += line.amount
                sums[reference, "of the company"] += line.amount * (line.payer.kind == "company")
                if line.payer.kind == "guest":
                    sums[reference, f"{'payments' if aspect == 'payment' else 'charges'} of the room's guest"] += (
                        line.amount
                    )
                for tax in (tax for tax in line.taxes if tax.percent):
                    sums[reference, f"VAT at {tax.percent:g} % in {aspect}"] += tax.amount
            sums[reference, "balance"] = folio.balance.amount
            sums[reference, "due on account"] = folio.due_on_account.amount
        return dict(sums)

    def mistake(self, account: Account) -> Account:
        return with_wrong_fee(account)

    def _chosen(self, ledger: Ledger) -> list[Account]:
        changed = [ledger.accounts[reference] for reference in sorted(ledger.changed)]
        # An option has no folio.
        changed = [one for one in changed if one.status not in ("held", "expired")]
        is_past = [one.revision == 1 and one.status not in ("confirmed", "checked_in") for one in changed]
        return [one for index, one in enumerate(changed) if not is_past[index] or index % 25 == 0]


class Invoices(Comparison):
    name = "the invoices"

    def expected(self, ledger: Ledger) -> Facts:
        return {(one.booking.reference, "totals and days to pay"): one.invoices for one in self._chosen(ledger)}

    def observed(self, site: Installation, ledger: Ledger) -> Facts:
        def read(reference: str) -> object:
            issued = site.accountant.invoices.list_for_reservation(site.ids[reference])
            invoices = sorted(written(issued), key=lambda one: one.issued_on)
            return tuple((one.total.amount, (one.due_on - one.issued_on).days) for one in invoices)

        references = [account.booking.reference for account in self._chosen(ledger)]
        found = zip(references, site.pool.map(read, references), strict=True)
        return {(reference, "totals and days to pay"): invoices for reference, invoices in found}

    def mistake(self, account: Account) -> Account:
        return replace(account, invoices=tuple((total + 1, days) for total, days in account.invoices))

    def can_show_mistake(self, account: Account, today: date) -> bool:
        return bool(account.invoices)

    def _chosen(self, ledger: Ledger) -> list[Account]:
        return [ledger.accounts[reference] for reference in ledger.changed if ledger.accounts[reference].invoices]


class BankStatement(Comparison):
    """Charges and refunds apart, so that a second charge is found even if it was refunded."""

    name = "the bank"

    def expected(self, ledger: Ledger) -> Facts:
        facts: Facts = {}
        for reference, one in ledger.accounts.items():
            if one.booking.card:
                facts |= {(reference, "charged"): one.card_charges, (reference, "refunded"): one.card_refunds}
        return facts

    def observed(self, site: Installation, ledger: Ledger) -> Facts:
        sums: Counter[tuple[str, str]] = Counter()
        for charge in site.bank.charges().values():
            sums[site.reference(charge.reservation_id), "charged"] += charge.amount
            sums[site.reference(charge.reservation_id), "refunded"] += charge.refunded
        for reference, amount in site.paid_again.items():
            sums.subtract({(reference, "charged"): amount, (reference, "refunded"): amount})
        for finding in site.accountant.findings.list(open=True):
            sums[site.reference(finding.reservation_id), f"open findings of the kind {finding.kind}"] += 1
        return dict(sums)

    def mistake(self, account: Account) -> Account:
        return replace(account, card_charges=account.card_charges + 1, card_refunds=account.card_refunds + 1)

    def can_show_mistake(self, account: Account, today: date) -> bool:
        return account.booking.card is not None
