"""Compares the front desk's Today page, as a manager's browser gets it."""

from dataclasses import replace

import hotel
from comparisons import Comparison, Facts, listed, rooms_taken
from installation import Installation
from ledger import Account, Ledger
from rows import DAY

# The ids of the page's sections, and the ledger's lists.
SECTIONS = {
    "disputes": "dispute",
    "requested": "payment requested",
    "deposits": "overdue deposit",
    "overdue": "overdue arrival",
    "arrivals": "arrival",
    "overstayed": "overdue departure",
    "departures": "departure",
    "in-house": "overnight",
}
# "tasks" contains other sections. The ledger knows neither numbered rooms nor the lines of an invoice. The other lists are compared with
# the night audit, which has all their rows.
SKIPPED = ("tasks", "no-room", "moves", "outdated", "balances", "cards", "portal-amounts", "uninvoiced")
FREE_ROOMS_NIGHTS = 7


class TodayPage(Comparison):
    name = "the Today page"

    def expected(self, ledger: Ledger) -> Facts:
        lists = {section: listed(ledger, name) for section, name in SECTIONS.items()}
        facts: Facts = {
            ("the hotel", "#arrivals"): sum(one.status == "confirmed" for one in lists["arrivals"]),
            ("the hotel", "#departures"): sum(
                one.status == "checked_in" for one in lists["departures"] + lists["overstayed"]
            ),
            ("the hotel", "#in-house"): sum(one.stay.guests for one in lists["in-house"]),
            ("the hotel", "guests who are owed money"): len(listed(ledger, "owed to guest")),
        }
        # The page does not repeat the arrivals further down, unless they have left again.
        arrivals = lists["arrivals"] + lists["overdue"]
        arriving = {(one.booking.reference, one.booking.name) for one in arrivals if one.status != "checked_out"}
        for section in ("departures", "in-house"):
            lists[section] = [
                one for one in lists[section] if (one.booking.reference, one.booking.name) not in arriving
            ]
        # The debt of a booking that has ended is among the open balances.
        lists["requested"] = [one for one in lists["requested"] if not one.has_ended]
        accounts = ledger.accounts.values()
        lists["no-shows"] = [one for one in accounts if (one.status, one.status_date) == ("no_show", ledger.today)]
        for section, rows in lists.items():
            facts |= {(one.booking.reference, f"{section}, {one.booking.name}"): True for one in rows}

        taken, nights = rooms_taken(ledger), [ledger.today + night * DAY for night in range(FREE_ROOMS_NIGHTS)]
        for code, rooms in ledger.rooms.items():
            facts[hotel.room_type_name(code), "free rooms"] = [str(rooms - taken[code, night]) for night in nights]
        return facts

    def observed(self, site: Installation, ledger: Ledger) -> Facts:
        page = site.manager.open(f"/desk/{site.id}").root
        facts: Facts = {}
        for link in page.having("ul", "class", "sums")[0].find("a"):
            if link.attributes["href"] != "#tasks":
                facts["the hotel", link.attributes["href"]] = int(link.text.split()[0])
        for section in page.find("section"):
            if section.attributes.get("id") in SKIPPED:
                continue
            # This list shows only its first rows. The night audit has all.
            if section.attributes.get("id") == "owed":
                facts["the hotel", "guests who are owed money"] = int(section.having("span", "class", "count")[0].text)
                continue
            for guest in section.having("div", "class", "who"):
                link = next(guest.find("a"))
                reference = site.reference(link.attributes["href"].split("/")[-1].split("?")[0])
                facts[reference, f"{section.attributes['id']}, {link.text}"] = True
        for row in next(page.having("section", "class", "free")[0].find("tbody")).find("tr"):
            facts[next(row.find("th")).text, "free rooms"] = [cell.text for cell in row.find("td")]
        return facts

    def mistake(self, account: Account) -> Account:
        return replace(account, booking=replace(account.booking, name="Somebody Else"))
