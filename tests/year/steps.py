"""A booking and the steps of its life. `stories` writes them, `ledger` accounts for them, and `operations` sends them."""

from dataclasses import dataclass
from datetime import date, datetime
from typing import Literal

from hotel import PORTAL_COMMISSION_PERCENT, Stay, Terms, share
from parties import Company, Group, Pays

Channel = Literal["website", "partner", "portal", "desk", "import"]
DeskMethod = Literal["cash", "card_terminal", "bank_transfer", "mb_way", "voucher"]
WriteOffKind = Literal["bad_debt", "bank_fee", "rounding"]
PortalCase = Literal[
    "confirmed request",
    "declined request",
    "part collected by the portal",
    "part paid at Beds24",
    "virtual card",
    "cancelled by the host",
    "entered by hand",
    "not understood",
]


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
    company: Company | None
    group: Group | None
    is_listed: bool
    """On the rooming list of its group. The others of the group book an offer of the block."""
    option_until: date | None = None
    deposit_due_on: date | None = None
    """Of a deposit by transfer."""
    portal: Company | None = None
    case: PortalCase | None = None
    """Of a booking at Beds24."""
    has_own_bill: bool = False
    """The desk's form books it for a named guest, who pays all that the company does not."""

    @property
    def stated_commission(self) -> int:
        """For each night."""
        return share(self.agreed_price or 0, PORTAL_COMMISSION_PERCENT) if self.portal else 0

    @property
    def company_pays(self) -> Pays:
        return self.group.pays if self.group else self.company.pays if self.company else "nothing"


DECLINED_LATER = "pm_card_chargeCustomerFail"
REGULARS = {"Günther Köhler": "koehler", "Inês Brandão": "brandao ines"}
"""Guests who come again and again, and the words by which the desk looks for them."""


@dataclass(frozen=True)
class Book:
    stay: Stay


@dataclass(frozen=True)
class Request:
    """At a portal. It holds its room until `Book` or `Decline`, and is no booking."""

    stay: Stay


@dataclass(frozen=True)
class Decline:
    pass


@dataclass(frozen=True)
class LateMessage:
    """The portal sends a booking that the desk has entered by hand."""


@dataclass(frozen=True)
class ChargeVirtualCard:
    """At the terminal, for the portal's price."""


@dataclass(frozen=True)
class Import:
    stay: Stay
    status: str


@dataclass(frozen=True)
class AcceptOption:
    pass


@dataclass(frozen=True)
class PayDeposit:
    """Its transfer arrives."""


@dataclass(frozen=True)
class Change:
    """Through the channel of the booking."""

    stay: Stay


@dataclass(frozen=True)
class Cancel:
    pass


@dataclass(frozen=True)
class Reinstate:
    """The desk has cancelled the wrong booking."""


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
class Register:
    """The desk enters the guest into the guest register."""


@dataclass(frozen=True)
class Post:
    description: str
    amount: int
    by_door: bool = False
    """The till knows only the number of the room. For the evening of the arrival."""


@dataclass(frozen=True)
class MoveToCompany:
    """The company, which pays only the room, takes over a check."""

    check: Post


@dataclass(frozen=True)
class Tip:
    amount: int


@dataclass(frozen=True)
class CorrectCollected:
    """The portal has collected so much less than it has stated. The guest pays that at the hotel."""

    less: int


@dataclass(frozen=True)
class AnswerPortal:
    """If a task asks what the portal will pay, the desk enters a fee, or confirms the amount that is left."""

    fee_percent: int
    """Of the nights that were given up, if the portal had collected them."""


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
    """The whole balance, less the amount that the guest's bank has `deducted`."""

    method: DeskMethod | Literal["saved_card"]
    deducted: int = 0


@dataclass(frozen=True)
class RedeemVoucher:
    """As far as the balance goes."""


@dataclass(frozen=True)
class MoveCredit:
    """Negative for the booking that it comes from. The ledger chooses both bookings, and `office` sends it."""

    amount: int


@dataclass(frozen=True)
class PayAgain:
    """The last transfer arrives a second time."""


@dataclass(frozen=True)
class Void:
    """The last payment at the desk was entered by mistake, or only its method was wrong."""

    right_method: DeskMethod | None


@dataclass(frozen=True)
class PayBack:
    """The desk refunds any credit, from the last payment that it has taken, or else from the money of the old system."""


@dataclass(frozen=True)
class WriteOff:
    """The whole balance."""

    kind: WriteOffKind


@dataclass(frozen=True)
class Overcharge:
    """The desk tries the saved card for far more than the guest has agreed to, and must be refused."""


@dataclass(frozen=True)
class Erase:
    """The guest has left, and asks the hotel to erase their record."""


@dataclass(frozen=True)
class Refund:
    """Goodwill, to the card. The desk names the line of the first night; a refund in the bank's dashboard is explained afterwards,
    as a discount on all nights."""

    amount: int
    at_bank: bool


@dataclass(frozen=True)
class CorrectInvoice:
    """If the desk has written an invoice, it cancels that and writes another."""


@dataclass(frozen=True)
class Dispute:
    """The cardholder claims a part of a payment."""

    amount: int


@dataclass(frozen=True)
class DecideDispute:
    is_won: bool


@dataclass(frozen=True)
class InSecondRoom:
    """`Book` adds the room. It arrives after the first one and leaves before it, so the booking keeps the status of that."""

    step: Book | CheckIn | Post | CheckOut


Step = (
    Book
    | Request
    | Decline
    | LateMessage
    | ChargeVirtualCard
    | Import
    | AcceptOption
    | PayDeposit
    | Change
    | Cancel
    | Reinstate
    | NoShow
    | WaiveFees
    | CheckIn
    | Register
    | Post
    | MoveToCompany
    | Tip
    | CorrectCollected
    | AnswerPortal
    | CheckOutUnbilled
    | Extend
    | CheckOut
    | Invoice
    | Pay
    | RedeemVoucher
    | MoveCredit
    | PayAgain
    | Void
    | PayBack
    | WriteOff
    | Overcharge
    | Erase
    | Refund
    | CorrectInvoice
    | Dispute
    | DecideDispute
    | InSecondRoom
)
PORTAL_STEPS = (Request, Decline, Book, LateMessage, Change, Cancel)
Timed = tuple[datetime, Step]
