"""The hotel's account at the stand-in for Beds24 (`tests/beds24`), where the portals book."""

import subprocess
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from datetime import date
from pathlib import Path
from typing import Any

import httpx

import hotel
from ledger import Account
from rows import DAY, GUESTS_MAX
from waiting import STUCK_SECS, Failure

# A day of the play takes seconds, so five minutes have the requests and the bookings of months.
CREDITS = 10_000_000
PAGE_SIZE = 1000
PRICES = {terms: number for number, terms in enumerate(hotel.RATE_PLANS, start=1)}
"""The number of each rate plan's price and offer."""
OLD_STAY = "old-stay"
"""It had ended before the hotel was connected, so it must never become a reservation."""
STATUSES = {"requested": "request", "cancelled": "cancelled"}
# Subtypes of payments.
CHANNEL_COLLECT, STRIPE, VIRTUAL_CARD = 202, 203, 206


class Beds24:
    def __init__(self, url: str, rooms: Mapping[str, int], references: set[str]) -> None:
        self.api_url, self._http = f"{url}/v2", httpx.Client(base_url=url, timeout=STUCK_SECS)
        self.references = references
        """The bookings that are made here."""
        self._ids: dict[str, int] = {}
        self._revisions: dict[str, int] = {}

        self._control("settings", {"creditLimit": CREDITS, "pageSize": PAGE_SIZE})
        rules = [
            {"id": number, "offer": number, "name": terms.name, "priceFor": {"type": "maxCapacity"}}
            for terms, number in PRICES.items()
        ]
        room_types = [
            {"name": hotel.room_type_name(code), "qty": count, "maxPeople": GUESTS_MAX, "priceRules": rules}
            for code, count in rooms.items()
        ]
        created = self._control("property", {"name": "Hotel do Ano", "currency": "EUR", "roomTypes": room_types})
        self.property_id: int = created["id"]
        self.rooms: dict[str, int] = {code: room["id"] for code, room in zip(rooms, created["roomTypes"], strict=True)}
        # By the real date, because the hotel connects before its clock is moved.
        left_on = date.today() - 30 * DAY
        old = {
            "roomId": min(self.rooms.values()),
            "arrival": str(left_on - DAY),
            "departure": str(left_on),
            "price": 90,
        }
        self._old_id = self._control("book", {"channel": "booking", "reference": OLD_STAY, "rooms": [old]})["ids"][0]

    def edit_old_stay(self, note: str) -> None:
        self._control("modify", {"id": self._old_id, "comments": note})

    def end_access_tokens(self) -> None:
        """The server has to renew its own, and gets another refresh token with it."""
        self._control("revoke", {})

    def invite_code(self) -> str:
        return str(self._control("invite", {})["code"])

    def set_down(self, is_down: bool) -> None:
        self._control("settings", {"down": is_down})

    def calendar(self, room_type: str, first: date, last: date) -> Any:
        return self._control("calendar", {"roomId": self.rooms[room_type], "from": str(first), "to": str(last)})

    def enter(self, account: Account) -> bool:
        """Makes, changes or cancels the booking or the request. Returns whether that is new: a portal repeats nothing after a restore."""
        booking, stay, reference = account.booking, account.stay, account.booking.reference
        if self._revisions.get(reference) == account.revision or account.awaits_message:
            return False
        is_cancelled = account.status == "cancelled"
        is_by_host = is_cancelled and booking.case in ("cancelled by the host", "declined request")
        first_name, last_name = booking.name.split(" ", 1)
        room = {
            "roomId": self.rooms[stay.room_type],
            "offerId": PRICES[booking.terms],
            "status": STATUSES.get(account.status, "confirmed"),
            "subStatus": "cancelledByHost" if is_by_host else "none",
            "arrival": str(stay.check_in),
            "departure": str(stay.check_out),
            "numAdult": stay.adults,
            "numChild": len(stay.children),
            "firstName": first_name,
            "lastName": last_name,
            "email": booking.email,
            # A price that remains on a cancelled booking would be its fee.
            "price": 0 if is_cancelled else account.stated_price / 100,
            "commission": booking.stated_commission * len(stay.nights) / 100,
            "infoItems": _info_items(account),
            "invoiceItems": [] if is_cancelled else _payments(account),
        }
        if reference in self._ids:
            self._control("modify", room | {"id": self._ids[reference]})
        else:
            # The desk's entry may have taken the last room.
            order = {"channel": "booking", "reference": reference, "force": booking.case == "entered by hand"}
            booked = self._control("book", order | {"rooms": [room]})
            self._ids[reference] = booked["ids"][0]
        self._revisions[reference] = account.revision
        return True

    def _control(self, name: str, body: object) -> Any:
        response = self._http.post(f"/control/{name}", json=body)
        if not response.is_success:
            raise Failure(f"Beds24 refuses `{name}`: {response.text[:300]}")
        return response.json()


def _info_items(account: Account) -> list[dict[str, str]]:
    match account.booking.case:
        case "virtual card":
            return [{"code": "BOOKINGCOMVIRTCARD", "text": str(account.virtual_card_from)}]
        case "not understood":
            return [{"code": "DOORCOLLECT"}]
        case _:
            return [{"code": "BOOKINGCOMBANKTRANS"}] if account.booking.is_paid_elsewhere else []


def _payments(account: Account) -> list[dict[str, object]]:
    match account.booking.case:
        case "part collected by the portal":
            subtype, amount = CHANNEL_COLLECT, hotel.PORTAL_DEPOSIT
        case "part paid at Beds24":
            subtype, amount = STRIPE, hotel.PORTAL_DEPOSIT
        case "virtual card":
            subtype, amount = VIRTUAL_CARD, account.stated_price
        case _:
            return []
    return [{"type": "payment", "subType": subtype, "amount": amount / 100}]


@contextmanager
def serve(binary: Path) -> Iterator[str]:
    """Yields the URL of a stand-in."""
    with subprocess.Popen([binary], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True) as process:
        try:
            assert process.stdout
            yield process.stdout.readline().strip()
        finally:
            process.terminate()
