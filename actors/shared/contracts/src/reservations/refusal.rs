//! Why `reservations` refuses a request.

use domain::{Currency, Date, Money, RoomTypeId};
use serde::{Deserialize, Serialize};

use super::offer::Restriction;
use super::{CancelledBy, InvalidField, LocalTime, Status, StayStatus};
use crate::Explain;
use crate::payments::NotPayable;
use crate::reservations::problems;
use crate::search::InvalidReview;
use derive_more::{Display, From};
use protocol::Timestamp;

/// A refusal: a decision of the service, replicated like a reply. `Display` is for logs; the text for users
/// is in the crate `wording`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Display, From, Explain)]
#[display("{self:?}")]
#[rustfmt::skip] // One line for each variant.
pub enum Refusal {
    /// The reservation does not exist, or the caller may not see it.
    #[refusal("refused-no-such-reservation", problem = NOT_FOUND)]
    NoSuchReservation,
    #[refusal("refused-no-such-hotel", problem = NOT_FOUND)]
    NoSuchHotel,
    #[refusal("refused-no-such-room-type", problem = NOT_FOUND)]
    NoSuchRoomType,
    #[refusal("refused-no-such-rate-plan", field = "prices")]
    NoSuchRatePlan,
    /// `night` is the first night without enough rooms.
    #[refusal("refused-sold-out", date = night, problem = problems::SOLD_OUT, pub night)]
    SoldOut { night: Date },
    /// `night` is the first night that is closed for sale.
    #[refusal("refused-stop-sell", date = night, problem = problems::STOP_SELL, pub night)]
    StopSell { night: Date },
    /// The hotel, the room type or the rate plan is off sale.
    #[refusal("refused-inactive", problem = problems::INACTIVE)]
    Inactive,
    #[refusal("refused-offer-expired", problem = problems::OFFER_EXPIRED)]
    OfferExpired,
    /// The check-in date is in the past. `today` is the hotel's local date.
    #[refusal("refused-past", today, field = "check_in")]
    InThePast { today: Date },
    /// The stay ends after `last`, the last departure date that is sold.
    #[refusal("refused-horizon", date = last, field = "check_out")]
    BeyondHorizon { last: Date },
    #[refusal("refused-holds", limit, problem = problems::TOO_MANY_HOLDS, pub limit)]
    TooManyHolds { limit: u32 },
    #[refusal(value)]
    Invalid(InvalidField),
    /// The version is not the expected one.
    #[refusal("refused-changed", problem = PRECONDITION_FAILED)]
    Changed,
    #[refusal("refused-wrong-status", status = status.as_str(), problem = problems::WRONG_STATUS, pub reservation_status = status.as_str())]
    WrongStatus { status: Status },
    /// The action was recorded on an earlier day. `today` is the hotel's local date.
    #[refusal("refused-wrong-day", problem = problems::WRONG_DAY, pub today)]
    WrongDay { today: Date },
    #[refusal(value, problem = problems::NOT_PAYABLE)]
    NotPayable(NotPayable),
    /// The caller is neither staff of this hotel nor an administrator.
    #[refusal("refused-not-your-hotel", problem = FORBIDDEN)]
    NotYourHotel,
    #[refusal("refused-reference-taken", problem = problems::REFERENCE_TAKEN)]
    ReferenceTaken,
    /// The inventory would be less than the rooms that are held and sold. `night` is the first such night.
    #[refusal(
        "refused-inventory-below-taken", room_type, date = night, taken, rooms,
        problem = problems::INVENTORY_BELOW_TAKEN, pub night, pub taken,
    )]
    InventoryBelowTaken {
        /// The room type's name.
        room_type: String,
        night: Date,
        /// Rooms that are held and sold.
        taken: u32,
        /// The inventory that was requested.
        rooms: u32,
    },
    /// The hotel does not accept this arrival, departure or length of stay.
    #[refusal(restriction, pub restriction = restriction.as_str(), pub date = restriction.day(), problem = problems::RESTRICTED)]
    Restricted { restriction: Restriction },
    /// The reservation could be cancelled until `until`.
    #[refusal(if *by == CancelledBy::Hotel, "refused-stay-over", problem = problems::CANCELLATION_CLOSED, pub cancellable_until = until)]
    #[refusal("refused-late-cancellation", problem = problems::CANCELLATION_CLOSED, pub cancellable_until = until)]
    TooLateToCancel {
        until: Timestamp,
        /// Who tried to cancel. The hotel has a later deadline than guests and partners.
        by: CancelledBy,
    },
    /// One booking has more rooms or room nights than a visitor may hold unpaid.
    #[refusal("refused-unusually-large", problem = problems::TOO_MANY_HOLDS, pub limit = rooms_max)]
    UnusuallyLarge { rooms_max: u32, room_nights_max: u32 },
    /// Too many rooms are held from the visitor's address.
    #[refusal("refused-address-limit", problem = RATE_LIMITED, retry_after = *retry_after_secs)]
    AddressLimitReached { retry_after_secs: u32 },
    /// The hotel's currency cannot change.
    #[refusal(used, currency, field = "currency", problem = problems::CURRENCY_IN_USE)]
    CurrencyInUse {
        /// The stored currency.
        currency: Currency,
        used: CurrencyUse,
    },
    /// The secret link was valid once. It was replaced or turned off.
    #[refusal("refused-link-replaced", problem = problems::LINK_REPLACED)]
    LinkReplaced,
    /// The caller may see the reservation, but does not have the guest's rights, such as to its link.
    #[refusal("refused-not-the-guest", problem = FORBIDDEN)]
    NotTheGuest,
    /// A new link was mailed less than a minute ago.
    #[refusal("refused-link-just-sent", seconds = wait_secs, problem = RATE_LIMITED, retry_after = *wait_secs)]
    LinkJustSent { wait_secs: u32 },
    #[refusal("refused-no-such-test-clock", problem = NOT_FOUND)]
    NoSuchTestClock,
    #[refusal("refused-test-clock-exists", problem = problems::TEST_CLOCK_EXISTS)]
    TestClockExists,
    /// `now` is the time at the hotel.
    #[refusal("refused-test-clock-is-later", field = "now", pub now)]
    TestClockIsLater { now: Timestamp },
    /// Guests and partners could change the stay until `until`.
    #[refusal("refused-late-change", problem = problems::CHANGE_CLOSED)]
    TooLateToChange { until: Timestamp },
    /// Free cancellation has ended, or the rate plan has none: the stay can get longer or shorter, but not move.
    #[refusal("refused-fixed-dates", problem = problems::CHANGE_CLOSED)]
    DatesAreFixed,
    /// The change would add too much to an unpaid booking, or raise a company's charges where only staff may.
    #[refusal("refused-unpaid-growth", problem = problems::CHANGE_CLOSED)]
    UnpaidGrowsTooMuch,
    /// In-house guests cannot change their check-in date, or depart before today.
    #[refusal("refused-in-house", arrival = check_in, earliest, problem = problems::WRONG_DAY)]
    InHouse { check_in: Date, earliest: Date },
    #[refusal("refused-no-change", field = "offer")]
    NothingChanges,
    #[refusal("refused-too-many-changes", limit, problem = problems::CHANGE_CLOSED)]
    TooManyChanges { limit: u8 },
    /// The calendar change does not exist, or is no longer kept.
    #[refusal("refused-no-such-change", problem = NOT_FOUND)]
    NoSuchChange,
    /// A later change of the calendar concerns the same nights.
    #[refusal("refused-changed-later", problem = problems::CHANGED_LATER, pub change = number)]
    ChangedLater { number: u32 },
    #[refusal("refused-stay-not-over", date = from, problem = problems::WRONG_DAY, pub from)]
    StayNotOver { from: Date },
    #[refusal("refused-already-reviewed", problem = problems::ALREADY_REVIEWED)]
    AlreadyReviewed,
    /// The guest was erased, and no later erasure would find text that is added now.
    #[refusal("refused-guest-erased", problem = problems::GUEST_ERASED)]
    GuestErased,
    #[refusal(value)]
    InvalidReview(InvalidReview),
    /// The front desk may do this only between two times at the hotel; without `until` at any time after `from`.
    #[refusal(if let Some(until) = until, "refused-outside-hours", time = from, until, problem = problems::WRONG_DAY, pub from, pub until)]
    #[refusal("refused-too-early", time = from, problem = problems::WRONG_DAY, pub from, pub until = None::<String>)]
    OutsideHours { from: LocalTime, until: Option<LocalTime> },
    /// The reservation has no such room, or it was given up.
    #[refusal("refused-no-room", problem = NOT_FOUND)]
    NoSuchStay,
    #[refusal("refused-no-saved-card", problem = problems::NOT_PAYABLE)]
    NoSavedCard,
    /// A guest's change would exceed an [`UnpaidLimit`](super::UnpaidLimit).
    #[refusal("refused-unpaid-rooms", problem = problems::CHANGE_CLOSED)]
    TooManyUnpaidRooms,
    #[refusal("refused-no-such-room", problem = NOT_FOUND)]
    NoSuchRoom,
    /// `night` is the first night on which the room is occupied or out of order.
    #[refusal("refused-room-taken", date = night, problem = problems::ROOM_TAKEN, pub night)]
    RoomTaken { night: Date },
    #[refusal("refused-no-such-line", problem = NOT_FOUND)]
    NoSuchLine,
    #[refusal("refused-not-reversible", problem = problems::NOT_REVERSIBLE)]
    NotReversible,
    /// The line is not a standing incidental or fee, or it is on a valid invoice.
    #[refusal(if *is_invoiced, "refused-split-invoiced", problem = problems::NOT_SPLITTABLE)]
    #[refusal("refused-not-splittable", problem = problems::NOT_SPLITTABLE)]
    NotSplittable { is_invoiced: bool },
    #[refusal(value, problem = problems::NOT_REINSTATABLE)]
    NotReinstatable(super::NotReinstatable),
    /// A refund exceeds the payer's credit, and has no [`BeyondCredit`](super::BeyondCredit).
    #[refusal("refused-beyond-credit", amount = credit, field = "beyond_credit")]
    BeyondCredit { credit: domain::Money },
    /// The reservation has not received this payment.
    #[refusal("refused-no-such-payment", field = "payment_id")]
    NoSuchPayment,
    /// One reservation in a batch is invalid; `index` counts from 0.
    #[refusal(if why.is_of_stay(), why, field = "stays")]
    #[refusal(why)]
    InvalidItem { index: u32, why: InvalidField },
    #[refusal("refused-no-such-invoice", problem = NOT_FOUND)]
    NoSuchInvoice,
    #[refusal("refused-no-such-feed", problem = NOT_FOUND)]
    NoSuchFeed,
    #[refusal("refused-nothing-to-invoice", problem = problems::NOT_INVOICEABLE)]
    NothingToInvoice,
    /// See [`domain::Invoicing::disabled`].
    #[refusal("refused-invoices-disabled", problem = problems::NOT_INVOICEABLE)]
    InvoicesDisabled,
    #[refusal("refused-is-credit-note", problem = problems::NOT_INVOICEABLE)]
    IsCreditNote,
    #[refusal("refused-charges-paused", problem = problems::NOT_PAYABLE)]
    ChargesPaused,
    /// See [`Reservation::chargeable`](super::Reservation::chargeable).
    #[refusal("refused-not-agreed", amount = chargeable, problem = problems::NOT_PAYABLE, pub chargeable)]
    NotAgreed { chargeable: Money },
    /// A hold exceeds an [`UnpaidLimit`](super::UnpaidLimit), and no card or payment can change that. Or the visitor's address or
    /// network has left a day's room nights unpaid, or the network holds half of the hotel's rooms.
    #[refusal("refused-unpaid-limit", problem = problems::TOO_MANY_HOLDS)]
    UnpaidLimitReached,
    /// A check-out after the business day of the booked `departure`. `today` is the business date.
    #[refusal("refused-overstayed", problem = problems::OVERSTAYED, pub today)]
    Overstayed { departure: Date, today: Date },
    /// The caller works for the hotel, but its token or its role there lacks the scope.
    #[refusal("refused-missing-scope", scope, problem = INSUFFICIENT_SCOPE, pub scopes = vec![scope.clone()])]
    MissingScope { scope: String },
    /// The line with this number has the same reference but different content.
    #[refusal("refused-line-reference-taken", line, problem = problems::LINE_REFERENCE_TAKEN)]
    LineReferenceTaken { line: u32 },
    #[refusal("refused-wrong-stay-status", status = status.into_str(), problem = problems::WRONG_STATUS, pub stay_status = status.into_str())]
    WrongStayStatus { status: StayStatus },
    #[refusal("refused-no-such-guest", problem = NOT_FOUND)]
    NoSuchGuest,
    /// A guest cannot be merged with themselves.
    #[refusal("refused-same-guest", field = "duplicate_id")]
    SameGuest,
    /// The duplicate has too many reservations for one merge, or too many records have already been merged
    /// into the two.
    #[refusal("refused-too-many-to-merge", max, field = "duplicate_id")]
    TooManyToMerge { max: u32 },
    #[refusal(value)]
    #[from]
    Company(super::CompanyRefusal),
    #[refusal("refused-no-such-block", problem = NOT_FOUND)]
    NoSuchBlock,
    /// A room type has too few rooms for a block on `night`. `name` is that of the room type.
    #[refusal(
        "refused-block-does-not-fit", room_type = name, date = night,
        problem = problems::SOLD_OUT, pub night, pub room_type_id = room_type.to_string(),
    )]
    BlockDoesNotFit { room_type: RoomTypeId, name: String, night: Date },
    /// A block would have fewer rooms of a type on `night` than are picked up. `name` is that of the room type.
    #[refusal(
        "refused-below-pick-up", room_type = name, date = night, rooms = picked_up,
        problem = problems::INVENTORY_BELOW_TAKEN, pub night, pub room_type_id = room_type.to_string(), pub taken = picked_up,
    )]
    BelowPickUp { room_type: RoomTypeId, name: String, night: Date, picked_up: u32 },
    /// A line of a rooming list is refused; `index` counts from 0.
    #[refusal(why)]
    InLine { index: u32, why: Box<Refusal> },
    #[refusal(value)]
    #[from]
    Cash(super::CashRefusal),
    #[refusal(value)]
    #[from]
    Sale(super::SaleRefusal),
    #[refusal(value)]
    Message(super::MessageRefusal),
    /// The tax rate of a charge is neither 0 nor among the hotel's `rates`, which are in ascending order.
    #[refusal(if rates.is_empty(), "refused-no-tax-rates", field = "tax_percent")]
    #[refusal("refused-unlisted-tax-rate", rates, field = "tax_percent")]
    UnlistedTaxRate { rates: Vec<domain::Percent> },
    /// After a loss of data, only staff can book until the bank and the hotel's portals have been read.
    #[refusal("refused-sales-paused", problem = UNAVAILABLE, retry_after = 5)]
    SalesPaused,
    #[refusal(value)]
    #[from]
    Enquiry(super::EnquiryRefusal),
    /// The caller, or all staff of the hotel, has mailed too many recipients within 24 hours.
    #[refusal(
        "refused-mail-limit", hours = retry_after_secs.div_ceil(3600).min(24),
        problem = RATE_LIMITED, retry_after = *retry_after_secs,
    )]
    MailLimitReached { retry_after_secs: u32 },
    /// After a gap, no document is issued until staff has said whether data is missing.
    #[refusal("refused-numbers-in-doubt", problem = problems::LOST_PERIOD_OPEN)]
    NumbersInDoubt,
    /// An invoice above this total needs a buyer.
    #[refusal("refused-needs-buyer", limit, problem = problems::NOT_INVOICEABLE)]
    NeedsBuyer { limit: Money },
    /// A cancellation fee applies, so a guest cannot change to a rate plan with a lower fee or a later payment.
    #[refusal("refused-fixed-terms", problem = problems::CHANGE_CLOSED)]
    TermsAreFixed,
    /// The booking has no saved card, so a guest cannot change to a rate plan with a deposit or a guarantee.
    #[refusal("refused-needs-saved-card", problem = problems::CHANGE_CLOSED)]
    NeedsSavedCard,
    /// Another payment of the booking is in progress.
    #[refusal("refused-payment-open", problem = problems::NOT_PAYABLE)]
    PaymentOpen,
}

impl std::error::Error for Refusal {}

/// Why a currency is in use.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Explain)]
pub enum CurrencyUse {
    #[refusal("refused-currency-on-sale")]
    OnSale,
    /// The calendar has prices in it. `night` is the first such night from today on.
    #[refusal("refused-currency-in-calendar", night)]
    Calendar { night: Date },
    /// There are reservations in it. `night` is the first such night from yesterday on.
    #[refusal("refused-currency-booked", night)]
    Reserved { night: Date },
    /// A company has open items, or charges that are on no invoice.
    #[refusal("refused-currency-in-accounts")]
    Accounts,
    /// Closed days have journal entries, and the bank is not a test bank.
    #[refusal("refused-currency-in-books")]
    Books,
}
