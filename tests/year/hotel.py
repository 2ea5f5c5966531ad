"""The hotel's prices and terms: as arithmetic for the ledger, and as settings for the server. Amounts are in cents."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date, datetime, time
from typing import Any
from zoneinfo import ZoneInfo

from auberge.models import HotelCreate, Money

import vat
from rows import DAY, GUESTS_MAX

ZONE = ZoneInfo("Europe/Lisbon")
OWN_SITE = "https://www.hotel.example"
# The clock stops in the morning and in the evening. All deadlines are hours away from both.
DAY_END = time(4)
MORNING = time(9)
CHECK_IN = time(15)
EVENING = time(21)

WEEKEND_SUPPLEMENT = 2150
ADULT_SUPPLEMENT = 1475
CHILD_PRICE = 990
# Its VAT is a whole number of cents at both rates.
PARKING_PRICE = 1230
WINE_PRICE = 1450
VOUCHER_VALUE = 5000
TOURIST_TAX = 200
TOURIST_TAX_NIGHTS_MAX = 7
CARD_CHARGE_MIN = 50
PORTAL_COMMISSION_PERCENT = 15
# A part of the price that a portal collects, or that the guest pays at Beds24.
PORTAL_DEPOSIT = 3000
# The payment terms that the desk chooses for a deposit by transfer. The rest is paid at the hotel.
TRANSFER = "Transfer"
TRANSFER_PERCENT = 30
IBAN = "PT50000201231234567890154"


@dataclass(frozen=True)
class Terms:
    """A rate plan. Every room type has all three."""

    name: str
    price_percent: int
    deposit_percent: int
    rest_days_before: int | None
    """When the saved card is charged the rest."""
    free_days_before: int | None
    fee_percent: int | None
    """`None`: the first night."""

    def __repr__(self) -> str:
        return self.name


FLEXIBLE = Terms("Flexible", 100, deposit_percent=0, rest_days_before=None, free_days_before=2, fee_percent=None)
DEPOSIT = Terms("Deposit", 95, deposit_percent=30, rest_days_before=2, free_days_before=1, fee_percent=50)
SAVER = Terms("Saver", 88, deposit_percent=100, rest_days_before=None, free_days_before=None, fee_percent=100)
RATE_PLANS = (FLEXIBLE, DEPOSIT, SAVER)

PAYMENT_METHODS = [{"id": "mb_way", "name": "MB WAY"}, {"id": "voucher", "name": "Gift voucher", "kind": "voucher"}]
# By the kind of their charges.
ARTICLES = {
    "extra": {"name": "Wine", "amount": WINE_PRICE, "tax": {"id": "others"}},
    "voucher": {"name": "Gift voucher", "amount": VOUCHER_VALUE, "liability": "vouchers"},
    "tip": {"name": "Tip", "amount": 100, "liability": "tips"},
}


@dataclass(frozen=True)
class Stay:
    room_type: str
    check_in: date
    check_out: date
    adults: int
    children: tuple[int, ...]
    """Their ages, all below that of the tourist tax."""

    def __repr__(self) -> str:
        return f"{self.check_in} to {self.check_out}, type {self.room_type}, {self.adults} + {list(self.children)}"

    @property
    def nights(self) -> list[date]:
        return [self.check_in + night * DAY for night in range((self.check_out - self.check_in).days)]

    @property
    def guests(self) -> int:
        return self.adults + len(self.children)

    def days_before(self, days: int) -> datetime:
        return datetime.combine(self.check_in - days * DAY, CHECK_IN)


def share(amount: int, percent: int) -> int:
    """Rounded half up."""
    return (amount * percent + 50) // 100


def base_price(room_type: str) -> int:
    """For one adult on a weekday."""
    return 7000 + 1130 * (ord(room_type[0]) % 8)


def price(stay: Stay, terms: Terms, night: date) -> int:
    weekend = WEEKEND_SUPPLEMENT if night.weekday() in (4, 5) else 0
    party = ADULT_SUPPLEMENT * (stay.adults - 1) + CHILD_PRICE * sum(age >= 2 for age in stay.children)
    return share(base_price(stay.room_type) + weekend + party, terms.price_percent)


def euros(cents: int) -> Money:
    return Money(amount=cents, currency="EUR")


def settings(rooms: Mapping[str, int], has_invoices: bool) -> HotelCreate:
    return HotelCreate.model_validate(
        {
            "reference": "year",
            "name": "Hotel do Ano",
            "address": "Rua Augusta 1",
            "postcode": "1100-048",
            "city": "Lisbon",
            "country": "PT",
            "acknowledged_uncertified": ["cash", "invoices"] if has_invoices else ["cash"],
            "latitude": 38.71,
            "longitude": -9.14,
            "time_zone": ZONE.key,
            "currency": "EUR",
            "email": "desk@hotel.example",
            "website_origins": [OWN_SITE],
            "vat_id": "PT501964843",
            "check_in_time": f"{CHECK_IN:%H:%M}",
            "day_end_time": f"{DAY_END:%H:%M}",
            "taxes": taxes(date.max),
            "tourist_taxes": [
                {
                    "name": "City tax",
                    "amount": TOURIST_TAX,
                    "due": "at_hotel",
                    "exempt_below_age": 13,
                    "max_nights": TOURIST_TAX_NIGHTS_MAX,
                }
            ],
            "extras": [{"name": "Parking", "amount": PARKING_PRICE, "per": "night", "tax": {"id": "others"}}],
            "seasons": [{"name": "Weekend", "weekdays": ["friday", "saturday"]}],
            "cancellation_policies": [
                {"name": terms.name, "cancellation": _cancellation(terms)} for terms in RATE_PLANS
            ],
            "payment_terms": [
                *({"name": terms.name, "payment": _payment(terms)} for terms in RATE_PLANS),
                {"name": TRANSFER, "payment": {"due": "deposit", "percent": TRANSFER_PERCENT}},
            ],
            "room_types": [
                {"name": room_type_name(code), "rooms": count, "sleeps": GUESTS_MAX, "rate_plans": _rate_plans(code)}
                for code, count in rooms.items()
            ],
        }
    )


def taxes(new_from: date) -> list[dict[str, object]]:
    found: list[dict[str, object]] = []
    for id_, part, (old, new) in (("nights", "all", vat.OF_NIGHTS), ("others", "other", vat.OF_OTHERS)):
        tax = {"id": id_, "name": "VAT", "percent": old, "included": True, "applies_to": part}
        successor = tax | {"id": f"new-{id_}", "percent": new, "valid_from": str(new_from)}
        found += [tax] if new_from == date.max else [tax | {"valid_until": str(new_from - DAY)}, successor]
    return found


def room_type_name(code: str) -> str:
    return f"Type {code}"


def _rate_plans(room_type: str) -> list[dict[str, Any]]:
    base = base_price(room_type)
    prices = {
        "amount": base,
        "adult_amounts": {str(adults): base + ADULT_SUPPLEMENT * (adults - 1) for adults in range(1, GUESTS_MAX + 1)},
        "child_amounts": [{"below_age": 2, "amount": 0}, {"below_age": 13, "amount": CHILD_PRICE}],
        "seasonal_amounts": [{"season_name": "Weekend", "amount": base + WEEKEND_SUPPLEMENT}],
    }
    plans = []
    for terms in RATE_PLANS:
        derived = {"derived_from": {"rate_plan_name": FLEXIBLE.name, "percent": terms.price_percent - 100}}
        plan = {"name": terms.name, "cancellation_policy": terms.name, "payment_terms_name": terms.name}
        plans.append(plan | (prices if terms is FLEXIBLE else derived))
    return plans


def _cancellation(terms: Terms) -> dict[str, Any]:
    fee = {"fee_nights": 1} if terms.fee_percent is None else {"fee_percent": terms.fee_percent}
    return fee if terms.free_days_before is None else fee | {"free_until_hours": 24 * terms.free_days_before}


def _payment(terms: Terms) -> dict[str, Any]:
    deposit = {"due": "deposit", "percent": terms.deposit_percent, "charge_days_before": terms.rest_days_before}
    return {0: {"due": "guarantee"}, 100: {"due": "now"}}.get(terms.deposit_percent, deposit)
