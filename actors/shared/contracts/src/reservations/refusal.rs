//! Why `reservations` refuses a request.

use domain::{Currency, Date, Money};
use serde::{Deserialize, Serialize};

use super::offer::Restriction;
use super::{CancelledBy, InvalidField, LocalTime, Status};
use crate::payments::NotPayable;
use crate::search::InvalidReview;
use protocol::Timestamp;

/// A refusal: a decision of the service, replicated like a reply.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum Refusal {
    /// The reservation does not exist, or the caller may not see it.
    #[error("no such reservation")]
    NoSuchReservation,
    #[error("no such hotel")]
    NoSuchHotel,
    #[error("no such room type")]
    NoSuchRoomType,
    #[error("no such rate plan")]
    NoSuchRatePlan,
    /// `night` is the first night without enough rooms.
    #[error("not enough rooms are left on {night}")]
    SoldOut { night: Date },
    /// `night` is the first night that is closed for sale.
    #[error("the hotel does not sell these rooms on {night}")]
    StopSell { night: Date },
    /// The hotel, the room type or the rate plan is off sale.
    #[error("this is no longer on sale")]
    Inactive,
    #[error("the offer has expired")]
    OfferExpired,
    /// The check-in date is in the past. `today` is the hotel's local date.
    #[error("the stay begins in the past: it is {today} at the hotel")]
    InThePast { today: Date },
    /// The stay ends after `last`, the last departure date that is sold.
    #[error("nights can only be booked until {last}")]
    BeyondHorizon { last: Date },
    #[error("at most {limit} unpaid reservations at a time")]
    TooManyHolds { limit: u32 },
    /// A field is invalid.
    #[error("{}: {_0}", _0.field())]
    Invalid(InvalidField),
    /// The version is not the expected one.
    #[error("it has changed in the meantime")]
    Changed,
    #[error("a reservation that is {} does not allow this", status.as_str())]
    WrongStatus { status: Status },
    /// An action of an earlier day. `today` is the hotel's local date.
    #[error("this can only be undone on the same business day, and it is now {today} at the hotel")]
    WrongDay { today: Date },
    #[error("it cannot be paid now")]
    NotPayable(NotPayable),
    /// The caller is not staff of this hotel and no administrator.
    #[error("not one of your hotels")]
    NotYourHotel,
    #[error("a hotel with this reference already exists")]
    ReferenceTaken,
    /// The inventory would be less than the rooms that are held and sold. `night` is the first such night.
    #[error("{taken} of the rooms {room_type} are held or sold on {night}: {rooms} would be too few")]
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
    #[error("{restriction}")]
    Restricted { restriction: Restriction },
    /// The reservation could be cancelled until `until`.
    #[error("the reservation can no longer be cancelled")]
    TooLateToCancel {
        until: Timestamp,
        /// Who asked for it: the hotel has more time than guests and partners.
        by: CancelledBy,
    },
    /// More rooms than visitors may hold unpaid at a time.
    #[error("visitors can hold at most {limit} unpaid rooms: book fewer rooms, or ask the hotel")]
    TooManyRooms { limit: u32 },
    /// The hold has no admission.
    #[error("the hold is not admitted")]
    NotAdmitted,
    /// The hotel's currency cannot change.
    #[error("the currency stays {currency} as long as {used}")]
    CurrencyInUse {
        /// The stored currency.
        currency: Currency,
        used: CurrencyUse,
    },
    /// The secret link was valid once. It was replaced or turned off.
    #[error("this link was replaced or turned off: use the link in the latest mail about the booking")]
    LinkReplaced,
    /// The caller may see the reservation, but does not have the guest's rights, such as to its link.
    #[error("only the guest and the owner of the reservation may do this")]
    NotTheGuest,
    /// A new link was mailed less than a minute ago.
    #[error("a new link was sent less than a minute ago: try again in {wait_secs} seconds")]
    LinkJustSent { wait_secs: u32 },
    #[error("the hotel has no test clock")]
    NoSuchTestClock,
    #[error("the hotel has a test clock: advance it, or delete it first")]
    TestClockExists,
    /// `now` is the time at the hotel.
    #[error("a test clock only goes forward")]
    TestClockIsLater { now: Timestamp },
    /// Guests and partners could change the stay until `until`.
    #[error("guests and partners can change the stay until the end of the check-in day: contact the hotel")]
    TooLateToChange { until: Timestamp },
    /// Free cancellation has ended, or the rate plan has none: the stay can get longer or shorter, but not move.
    #[error("free cancellation has ended: the stay can be made longer or shorter, but its dates cannot move")]
    DatesAreFixed,
    /// Nothing secures the rooms of a booking that is paid at the hotel.
    #[error("a booking that is paid at the hotel can at most be doubled: ask the hotel for more")]
    UnpaidGrowsTooMuch,
    /// Guests who are in the hotel keep their check-in date, and depart today or later.
    #[error("the guest checked in on {check_in} and can depart on {earliest} at the earliest")]
    InHouse { check_in: Date, earliest: Date },
    #[error("the offer is identical to the booked stay")]
    NothingChanges,
    #[error("this reservation has had too many changes; the limit is {limit}, or fewer for a long stay")]
    TooManyChanges { limit: u8 },
    /// It was never made, or is too old to be kept.
    #[error("no such calendar change")]
    NoSuchChange,
    /// A later change of the calendar concerns the same nights.
    #[error("calendar change {number} affects the same nights: undo that one first")]
    ChangedLater { number: u32 },
    #[error("the stay is not over yet: it can be reviewed from {from}")]
    StayNotOver { from: Date },
    #[error("this stay already has a review, and reviews cannot be changed")]
    AlreadyReviewed,
    /// No later erasure could find a text that is written now.
    #[error("the guest's data has been erased, so the reservation does not allow this")]
    GuestErased,
    #[error("{}: {_0}", _0.field())]
    InvalidReview(InvalidReview),
    /// The front desk may do this only between two times at the hotel; without `until` at any time after `from`.
    #[error("{}", possible(from, until.as_ref()))]
    OutsideHours { from: LocalTime, until: Option<LocalTime> },
    /// The reservation has no such room, or it was given up.
    #[error("no such stay")]
    NoSuchStay,
    #[error("no card is saved for this reservation: send a payment link")]
    NoSavedCard,
    /// A guest's change would exceed an [`UnpaidLimit`](super::UnpaidLimit).
    #[error("no more unpaid rooms can be booked for these nights: ask the hotel")]
    TooManyUnpaidRooms,
    #[error("no such room")]
    NoSuchRoom,
    /// `night` is the first one on which another stay has the room, or it is out of order.
    #[error("the room is taken or out of order on {night}")]
    RoomTaken { night: Date },
    #[error("no such folio line")]
    NoSuchLine,
    #[error("only incidentals and unused discounts can be reversed: change the stay, or refund the payment")]
    NotReversible,
    /// One of several reservations that are recorded together; `index` counts from 0.
    #[error("reservation {}: {}: {why}", index + 1, why.field())]
    InvalidItem { index: u32, why: InvalidField },
    #[error("no such invoice")]
    NoSuchInvoice,
    #[error("no such feed")]
    NoSuchFeed,
    #[error(
        "these charges add up to nothing that can be invoiced; to correct an invoice, cancel it with a credit note first"
    )]
    NothingToInvoice,
    #[error(
        "an invoice needs the hotel's VAT ID or tax number: a manager can enter it in the hotel's settings"
    )]
    NoTaxNumber,
    #[error("a credit note cannot be cancelled: issue a new invoice")]
    IsCreditNote,
    #[error(
        "saved cards are not charged after a restore or a recovery until the payments have been compared with the bank: try again in a few minutes"
    )]
    ChargesPaused,
    /// See [`Reservation::chargeable`](super::Reservation::chargeable).
    #[error("the guest has not agreed to this charge of the saved card: send a payment link")]
    NotAgreed { chargeable: Money },
    /// A hold exceeds an [`UnpaidLimit`](super::UnpaidLimit), and no card or payment can change that.
    #[error("no more rooms can be booked without a payment: ask the hotel")]
    UnpaidLimitReached,
    /// A check-out after the business day of the booked `departure`. `today` is the business date.
    #[error(
        "the nights from {departure} to {today} are not on the folio: extend the stay, or check out with `keep_price` to charge nothing for them"
    )]
    Overstayed { departure: Date, today: Date },
}

/// Why a currency is in use.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum CurrencyUse {
    #[error("rooms are on sale: take the hotel off sale first")]
    OnSale,
    /// `night` is the first one from today on.
    #[error("the calendar has prices, first on {night}: remove them first")]
    Calendar { night: Date },
    /// `night` is the first one from yesterday on.
    #[error("rooms are held or sold, first on {night}")]
    Reserved { night: Date },
}

fn possible<T: std::fmt::Display>(from: &T, until: Option<&T>) -> String {
    match until {
        Some(until) => format!("this is possible from {from} to {until}, the hotel's local time"),
        None => format!("this is possible from {from} on, the hotel's local time"),
    }
}
