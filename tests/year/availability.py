"""Restricts tomorrow night for a moment, and compares the offers, or the reason why there are none, with the ledger."""

import hotel
from comparisons import rooms_taken
from installation import Installation
from ledger import Ledger
from rows import DAY

NO_OFFER = "night without an offer"


def differences(site: Installation, ledger: Ledger) -> list[str]:
    night, taken, found = ledger.today + DAY, rooms_taken(ledger), []
    query: dict[str, object] = {"check_in": night, "check_out": night + DAY, "guests": 1}
    names = {room_type.id: room_type.name for room_type in site.room_types.values()}
    busiest = max(ledger.rooms, key=lambda code: taken[code, night])

    def set_night(code: str, rooms: int | None, min_stay: int) -> None:
        update = {"from": str(night), "to": str(night), "rooms": rooms, "min_stay": min_stay}
        site.rate_editor.insist("PUT", f"room-types/{site.room_types[code].id}/calendar", update)

    # Each type has as many rooms as the ledger has taken, and one of them may have one to spare.
    for spare, min_stay, expected in ((0, 1, "sold_out"), (1, 2, "min_stay"), (1, 1, hotel.room_type_name(busiest))):
        for code in ledger.rooms:
            set_night(code, taken[code, night] + spare * (code == busiest), min_stay)
        page = site.receptionist.get("offers", query).json()
        answers = {names[offer["room_type_id"]] for offer in page["items"]}
        answers |= {page["unavailable"]["reason"]} if "unavailable" in page else set()
        if answers != {expected}:
            found.append(f"the hotel: the offers for {night}: expected {expected}, found {answers}")
    for code in ledger.rooms:
        set_night(code, None, 1)
    return found
