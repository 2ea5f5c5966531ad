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
from rows import GUESTS_MAX
from waiting import STUCK_SECS, Failure

# A day of the play takes seconds, so five minutes have the requests and the bookings of months.
CREDITS = 10_000_000
PAGE_SIZE = 1000
PRICES = {terms: number for number, terms in enumerate(hotel.RATE_PLANS, start=1)}
"""The number of each rate plan's price and offer."""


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

    def invite_code(self) -> str:
        return str(self._control("invite", {})["code"])

    def set_down(self, is_down: bool) -> None:
        self._control("settings", {"down": is_down})

    def calendar(self, room_type: str, first: date, last: date) -> Any:
        return self._control("calendar", {"roomId": self.rooms[room_type], "from": str(first), "to": str(last)})

    def enter(self, account: Account) -> bool:
        """Makes, changes or cancels the booking. Returns whether that is new: a portal repeats nothing after a restore."""
        booking, stay, reference = account.booking, account.stay, account.booking.reference
        if self._revisions.get(reference) == account.revision:
            return False
        first_name, last_name = booking.name.split(" ", 1)
        room = {
            "roomId": self.rooms[stay.room_type],
            "offerId": PRICES[booking.terms],
            "status": "cancelled" if account.status == "cancelled" else "confirmed",
            "arrival": str(stay.check_in),
            "departure": str(stay.check_out),
            "numAdult": stay.adults,
            "numChild": len(stay.children),
            "firstName": first_name,
            "lastName": last_name,
            "email": booking.email,
            "price": (booking.agreed_price or 0) * len(stay.nights) / 100,
            "commission": booking.stated_commission * len(stay.nights) / 100,
            "infoItems": [{"code": "BOOKINGCOMBANKTRANS", "text": ""}] if booking.is_paid_elsewhere else [],
        }
        if reference in self._ids:
            self._control("modify", room | {"id": self._ids[reference]})
        else:
            booked = self._control("book", {"channel": "booking", "reference": reference, "rooms": [room]})
            self._ids[reference] = booked["ids"][0]
        self._revisions[reference] = account.revision
        return True

    def _control(self, name: str, body: object) -> Any:
        response = self._http.post(f"/control/{name}", json=body)
        if not response.is_success:
            raise Failure(f"Beds24 refuses `{name}`: {response.text[:300]}")
        return response.json()


@contextmanager
def serve(binary: Path) -> Iterator[str]:
    """Yields the URL of a stand-in."""
    with subprocess.Popen([binary], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True) as process:
        try:
            assert process.stdout
            yield process.stdout.readline().strip()
        finally:
            process.terminate()
