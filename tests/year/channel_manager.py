"""Compares the calendar at Beds24: the portals must sell the ledger's free rooms at the hotel's prices."""

from dataclasses import replace

import hotel
from beds24 import PRICES
from comparisons import Comparison, Facts, rooms_taken
from installation import Installation
from ledger import Account, Ledger
from rows import DAY, GUESTS_MAX

SENT_NIGHTS = 500


class ChannelManager(Comparison):
    name = "the channel manager"

    def expected(self, ledger: Ledger) -> Facts:
        facts: Facts = {}
        taken = rooms_taken(ledger)
        for code, rooms in ledger.rooms.items():
            full = hotel.Stay(code, ledger.today, ledger.today + SENT_NIGHTS * DAY, GUESTS_MAX, ())
            for night in full.nights:
                prices = [hotel.price(full, terms, night) for terms in PRICES]
                facts[hotel.room_type_name(code), f"rooms and prices on {night}"] = (rooms - taken[code, night], prices)
        return facts

    def observed(self, site: Installation, ledger: Ledger) -> Facts:
        waiting = site.receptionist.items("channel-messages", {"status": "needs_staff"})
        facts: Facts = {("the inbox", "messages for staff"): list(waiting)}
        for code in ledger.rooms:
            for day in site.beds24.calendar(code, ledger.today, ledger.today + (SENT_NIGHTS - 1) * DAY):
                prices = [round(100 * day.get(f"price{number}", 0)) for number in PRICES.values()]
                facts[hotel.room_type_name(code), f"rooms and prices on {day['date']}"] = (day["numAvail"], prices)
        return facts

    def mistake(self, account: Account) -> Account:
        return replace(account, prices={})
