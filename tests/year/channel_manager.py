"""Compares the calendar at Beds24: the portals must sell the ledger's free rooms at the hotel's prices."""

from collections import Counter
from dataclasses import replace
from datetime import date

import hotel
from beds24 import PRICES
from channels import problems
from comparisons import Comparison, Facts, rooms_taken
from installation import Installation
from ledger import Account, Ledger
from parties import BOOKING_COM
from rows import DAY, GUESTS_MAX

SENT_NIGHTS = 500


class ChannelManager(Comparison):
    name = "the channel manager"

    def expected(self, ledger: Ledger) -> Facts:
        facts: Facts = {(reference, "message for staff"): ["requested"] for reference in ledger.requests}
        # Beds24 offers no more than its own bookings leave, and does not learn of the rooms that the desk releases.
        taken = rooms_taken(ledger) | _taken_at_beds24(ledger)
        for code, rooms in ledger.rooms.items():
            full = hotel.Stay(code, ledger.today, ledger.today + SENT_NIGHTS * DAY, GUESTS_MAX, ())
            for night in full.nights:
                prices = [hotel.price(full, terms, night) for terms in PRICES]
                facts[hotel.room_type_name(code), f"rooms and prices on {night}"] = (rooms - taken[code, night], prices)
        return facts

    def observed(self, site: Installation, ledger: Ledger) -> Facts:
        waiting = site.receptionist.items("channel-messages", {"status": "needs_staff"})
        facts: Facts = {(one["external_id"], "message for staff"): problems(one) for one in waiting}
        for code in ledger.rooms:
            for day in site.beds24.calendar(code, ledger.today, ledger.today + (SENT_NIGHTS - 1) * DAY):
                prices = [round(100 * day.get(f"price{number}", 0)) for number in PRICES.values()]
                facts[hotel.room_type_name(code), f"rooms and prices on {day['date']}"] = (day["numAvail"], prices)
        return facts

    def mistake(self, account: Account) -> Account:
        return replace(account, prices={})


def _taken_at_beds24(ledger: Ledger) -> Counter[tuple[str, date]]:
    return Counter(
        (one.stay.room_type, one.stay.check_in + night * DAY)
        for one in (ledger.accounts | ledger.requests).values()
        if one.booking.portal is BOOKING_COM and one.status != "cancelled" and not one.awaits_message
        for night in range(one.stated_nights)
    )
