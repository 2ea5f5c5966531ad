"""A booking and the steps of its life. `stories` writes them, `ledger` accounts for them, and `operations` sends them."""

from dataclasses import dataclass
from typing import Literal

from hotel import Stay, Terms

Channel = Literal["website", "partner", "portal", "desk", "import"]


@dataclass(frozen=True)
class Booking:
    reference: str
    """`row-17` for line 17 of the file."""
    channel: Channel
    terms: Terms
    name: str
    email: str
    card: str | None
    """A test card, for the website and the partner."""
    agreed_price: int | None
    """The price of a night in place of the hotel's own."""
    is_paid_elsewhere: bool
    """At the portal, or in the old system."""
    has_parking: bool


DECLINED_LATER = "pm_card_chargeCustomerFail"


@dataclass(frozen=True)
class Book:
    stay: Stay


@dataclass(frozen=True)
class Import:
    stay: Stay
    status: str


@dataclass(frozen=True)
class Change:
    """Through the channel of the booking."""

    stay: Stay


@dataclass(frozen=True)
class Cancel:
    pass


@dataclass(frozen=True)
class NoShow:
    pass


@dataclass(frozen=True)
class WaiveFees:
    pass


@dataclass(frozen=True)
class CheckIn:
    pass


@dataclass(frozen=True)
class Post:
    description: str
    amount: int


@dataclass(frozen=True)
class CheckOutUnbilled:
    """The desk overlooks the night that the guest has stayed on, and must be refused."""


@dataclass(frozen=True)
class Extend:
    """The desk adds the night that the guest has stayed on."""


@dataclass(frozen=True)
class CheckOut:
    waives_fee: bool
    """Of an early departure."""


@dataclass(frozen=True)
class Invoice:
    """For all charges that are on no invoice yet."""

    payment_days: int | None


@dataclass(frozen=True)
class Pay:
    """The whole balance."""

    method: Literal["cash", "card_terminal", "bank_transfer", "saved_card"]


@dataclass(frozen=True)
class Overcharge:
    """The desk tries the saved card for far more than the guest has agreed to, and must be refused."""


Step = (
    Book
    | Import
    | Change
    | Cancel
    | NoShow
    | WaiveFees
    | CheckIn
    | Post
    | CheckOutUnbilled
    | Extend
    | CheckOut
    | Invoice
    | Pay
    | Overcharge
)
