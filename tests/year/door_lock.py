"""Runs the lock of the guide, as its text has it, and compares its doors with the tape chart."""

from collections import Counter
from dataclasses import replace
from datetime import date, datetime, time
from pathlib import Path
from typing import Any

import hotel
from comparisons import Comparison, Facts
from installation import Installation
from ledger import Account, Ledger
from rows import DAY
from waiting import Failure

GUIDE = Path(__file__).parents[2] / "openapi/guides/door-locks.md"
PLANNED_MOVE = "planned room move"


class DoorLock(Comparison):
    name = "the door lock"

    def __init__(self, site: Installation) -> None:
        program: dict[str, Any] = {"__name__": "lock"}
        exec(GUIDE.read_text().split("<<'END'\n")[1].split("\nEND\n")[0], program)
        self._lock = program["Lock"](site.id, lambda path, query: site.lock.get(path, query).json())

    def expected(self, ledger: Ledger) -> Facts:
        return {
            (reference, "open doors"): sum(
                room.status == "checked_in" and ledger.today < room.departure for room in one.each_room
            )
            for reference, one in ledger.accounts.items()
        }

    def observed(self, site: Installation, ledger: Ledger) -> Facts:
        self._lock.follow()
        night = datetime.combine(ledger.today, time(23), hotel.ZONE)
        bars = {bar["stay_id"]: bar for bar in _chart(site, ledger.today)["bars"] if bar["status"] == "in_house"}
        facts: Facts = {}
        counts: Counter[tuple[str, str]] = Counter()
        for stay_id in bars.keys() | self._lock.stays.keys():
            bar, stay = bars.get(stay_id, {}), self._lock.stays.get(stay_id, {})
            reference = site.reference((bar or stay)["reservation_id"])
            doors = [door["room_id"] for door in self._lock.opens(stay_id, night)]
            counts[reference, "open doors"] += len(doors)
            if doors != ([bar.get("room_id")] if bar else []):
                facts[reference, "doors that differ from the chart"] = (doors, bar.get("room_id"))
            # After a planned move, only the event of its day has told the lock.
            if bar and stay.get("room_id") != bar.get("room_id"):
                facts[reference, "room of the last event"] = (stay.get("room_id"), bar.get("room_id"))
        return facts | dict(counts)

    def mistake(self, account: Account) -> Account:
        return replace(account, status="confirmed")

    def can_show_mistake(self, account: Account, today: date) -> bool:
        return account.status == "checked_in" and today < account.departure


def plan_move(site: Installation, today: date) -> bool:
    """Gives guests whose last night is tomorrow another room of their type for it. Returns whether there were any."""
    tomorrow = today + DAY
    chart = _chart(site, tomorrow, tomorrow + DAY)
    taken = {bar.get("room_id") for bar in chart["bars"]}
    free = {room["room_type_id"]: room["id"] for room in chart["numbered_rooms"] if room["id"] not in taken}
    tonight = {(bar["stay_id"], bar.get("room_id")) for bar in _chart(site, today)["bars"]}
    for bar in chart["bars"]:
        stays_on = bar["status"] == "in_house" and (bar["stay_id"], bar.get("room_id")) in tonight
        if stays_on and bar["to"] == str(tomorrow) and (room_id := free.get(bar["room_type_id"])):
            path = f"/v1/reservations/{bar['reservation_id']}/stays/{bar['stay_id']}/room"
            site.clerk.insist("PUT", path, {"room_id": room_id, "from": str(tomorrow)})
            return True
    return False


def check_room_kept(site: Installation, id_: str) -> None:
    """The night that was added to a stay is in the guest's room, unless somebody else has that."""
    *_, last, added = site.desk.reservations.get(id_).stays[0].nights
    if added.room_id != last.room_id and all(
        bar.get("room_id") != last.room_id for bar in _chart(site, added.date)["bars"]
    ):
        raise Failure(f"the guest has lost room {site.doors.get(last.room_id or '')}, which is free on {added.date}")


def _chart(site: Installation, first: date, last: date | None = None) -> Any:
    return site.clerk.get("tape-chart", {"from": first, "to": last or first}).json()
