//! Why `reservations` refuses a request.

use domain::{Currency, Date, Money, RoomTypeId};
use serde::{Deserialize, Serialize};

use super::offer::Restriction;
use super::{CancelledBy, InvalidField, LocalTime, Status, StayStatus};
use crate::payments::NotPayable;
use crate::search::InvalidReview;
use protocol::Timestamp;

/// A refusal: a decision of the service, replicated like a reply. `Display` is for logs; the text for users
/// is in the crate `wording`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[error("{self:?}")]
#[rustfmt::skip] // One line for each variant.
pub enum Refusal {
    /// The reservation does not exist, or the caller may not see it.
    NoSuchReservation,
    NoSuchHotel,
    NoSuchRoomType,
    NoSuchRatePlan,
    /// `night` is the first night without enough rooms.
    SoldOut { night: Date },
    /// `night` is the first night that is closed for sale.
    StopSell { night: Date },
    /// The hotel, the room type or the rate plan is off sale.
    Inactive,
    OfferExpired,
    /// The check-in date is in the past. `today` is the hotel's local date.
    InThePast { today: Date },
    /// The stay ends after `last`, the last departure date that is sold.
    BeyondHorizon { last: Date },
    TooManyHolds { limit: u32 },
    Invalid(InvalidField),
    /// The version is not the expected one.
    Changed,
    WrongStatus { status: Status },
    /// The action was recorded on an earlier day. `today` is the hotel's local date.
    WrongDay { today: Date },
    NotPayable(NotPayable),
    /// The caller is neither staff of this hotel nor an administrator.
    NotYourHotel,
    ReferenceTaken,
    /// The inventory would be less than the rooms that are held and sold. `night` is the first such night.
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
    Restricted { restriction: Restriction },
    /// The reservation could be cancelled until `until`.
    TooLateToCancel {
        until: Timestamp,
        /// Who tried to cancel. The hotel has a later deadline than guests and partners.
        by: CancelledBy,
    },
    /// One booking has more rooms or room nights than a visitor may hold unpaid.
    UnusuallyLarge { rooms_max: u32, room_nights_max: u32 },
    /// Too many rooms are held from the visitor's address.
    AddressLimitReached { retry_after_secs: u32 },
    /// The hotel's currency cannot change.
    CurrencyInUse {
        /// The stored currency.
        currency: Currency,
        used: CurrencyUse,
    },
    /// The secret link was valid once. It was replaced or turned off.
    LinkReplaced,
    /// The caller may see the reservation, but does not have the guest's rights, such as to its link.
    NotTheGuest,
    /// A new link was mailed less than a minute ago.
    LinkJustSent { wait_secs: u32 },
    NoSuchTestClock,
    TestClockExists,
    /// `now` is the time at the hotel.
    TestClockIsLater { now: Timestamp },
    /// Guests and partners could change the stay until `until`.
    TooLateToChange { until: Timestamp },
    /// Free cancellation has ended, or the rate plan has none: the stay can get longer or shorter, but not move.
    DatesAreFixed,
    /// The change would add too much to an unpaid booking, or raise a company's charges where only staff may.
    UnpaidGrowsTooMuch,
    /// In-house guests cannot change their check-in date, or depart before today.
    InHouse { check_in: Date, earliest: Date },
    NothingChanges,
    TooManyChanges { limit: u8 },
    /// The calendar change does not exist, or is no longer kept.
    NoSuchChange,
    /// A later change of the calendar concerns the same nights.
    ChangedLater { number: u32 },
    StayNotOver { from: Date },
    AlreadyReviewed,
    /// The guest was erased, and no later erasure would find text that is added now.
    GuestErased,
    InvalidReview(InvalidReview),
    /// The front desk may do this only between two times at the hotel; without `until` at any time after `from`.
    OutsideHours { from: LocalTime, until: Option<LocalTime> },
    /// The reservation has no such room, or it was given up.
    NoSuchStay,
    NoSavedCard,
    /// A guest's change would exceed an [`UnpaidLimit`](super::UnpaidLimit).
    TooManyUnpaidRooms,
    NoSuchRoom,
    /// `night` is the first night on which the room is occupied or out of order.
    RoomTaken { night: Date },
    NoSuchLine,
    NotReversible,
    /// The line is not a standing incidental or fee, or it is on a valid invoice.
    NotSplittable { is_invoiced: bool },
    NotReinstatable(super::NotReinstatable),
    /// A refund exceeds the payer's credit, and has no [`BeyondCredit`](super::BeyondCredit).
    BeyondCredit { credit: domain::Money },
    /// The reservation has not received this payment.
    NoSuchPayment,
    /// One reservation in a batch is invalid; `index` counts from 0.
    InvalidItem { index: u32, why: InvalidField },
    NoSuchInvoice,
    NoSuchFeed,
    NothingToInvoice,
    /// See [`domain::Invoicing::disabled`].
    InvoicesDisabled,
    IsCreditNote,
    ChargesPaused,
    /// See [`Reservation::chargeable`](super::Reservation::chargeable).
    NotAgreed { chargeable: Money },
    /// A hold exceeds an [`UnpaidLimit`](super::UnpaidLimit), and no card or payment can change that. Or the visitor's address or
    /// network has left a day's room nights unpaid, or the network holds half of the hotel's rooms.
    UnpaidLimitReached,
    /// A check-out after the business day of the booked `departure`. `today` is the business date.
    Overstayed { departure: Date, today: Date },
    /// The caller works for the hotel, but its token or its role there lacks the scope.
    MissingScope { scope: String },
    /// The line with this number has the same reference but different content.
    LineReferenceTaken { line: u32 },
    WrongStayStatus { status: StayStatus },
    NoSuchGuest,
    /// A guest cannot be merged with themselves.
    SameGuest,
    /// The duplicate has too many reservations for one merge, or too many records have already been merged
    /// into the two.
    TooManyToMerge { max: u32 },
    Company(super::CompanyRefusal),
    NoSuchBlock,
    /// A room type has too few rooms for a block on `night`. `name` is that of the room type.
    BlockDoesNotFit { room_type: RoomTypeId, name: String, night: Date },
    /// A block would have fewer rooms of a type on `night` than are picked up. `name` is that of the room type.
    BelowPickUp { room_type: RoomTypeId, name: String, night: Date, picked_up: u32 },
    /// A line of a rooming list is refused; `index` counts from 0.
    InLine { index: u32, why: Box<Refusal> },
    Cash(super::CashRefusal),
    Sale(super::SaleRefusal),
    Message(super::MessageRefusal),
    /// The tax rate of a charge is neither 0 nor among the hotel's `rates`, which are in ascending order.
    UnlistedTaxRate { rates: Vec<domain::Percent> },
    /// After a loss of data, only staff can book until the bank and the hotel's portals have been read.
    SalesPaused,
    Enquiry(super::EnquiryRefusal),
    /// The caller, or all staff of the hotel, has mailed too many recipients within 24 hours.
    MailLimitReached { retry_after_secs: u32 },
    /// After a gap, no document is issued until staff has said whether data is missing.
    NumbersInDoubt,
    /// An invoice above this total needs a buyer.
    NeedsBuyer { limit: Money },
}

/// Why a currency is in use.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum CurrencyUse {
    OnSale,
    /// The calendar has prices in it. `night` is the first such night from today on.
    Calendar {
        night: Date,
    },
    /// There are reservations in it. `night` is the first such night from yesterday on.
    Reserved {
        night: Date,
    },
    /// A company has open items, or charges that are on no invoice.
    Accounts,
    /// Closed days have journal entries, and the bank is not a test bank.
    Books,
}
