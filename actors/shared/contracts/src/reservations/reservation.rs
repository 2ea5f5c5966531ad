//! A reservation as it is stored and returned: the quote, the guest and its history.

use std::borrow::Cow;

use domain::{Currency, Date, HotelId, Money, PaymentId, RatePlanId, ReservationId, RoomTypeId, Stay};
use protocol::Timestamp;
use serde::{Deserialize, Serialize};

use super::admission::AdmissionId;
use super::change::{Changes, StayChange};
use super::details::GuestDetails;
use super::find::Note;
use super::folio::{Folio, FolioItem, ReceivedPayment};
use super::link::BookingLink;
use super::offer::Quote;

/// The status of a reservation. The first four take rooms, see [`Status::takes_rooms`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Status {
    /// Rooms are held for some minutes, unpaid.
    Held,
    /// Paid, or to be paid at the hotel.
    Confirmed,
    CheckedIn,
    CheckedOut,
    /// The hold ended without payment.
    Expired,
    Cancelled,
    /// Confirmed, but the guest did not arrive.
    NoShow,
}

impl Status {
    /// All statuses.
    pub const ALL: [Self; 7] = [
        Self::Held,
        Self::Confirmed,
        Self::CheckedIn,
        Self::CheckedOut,
        Self::Expired,
        Self::Cancelled,
        Self::NoShow,
    ];

    /// The name in REST responses and on pages.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Held => "held",
            Self::Confirmed => "confirmed",
            Self::CheckedIn => "checked_in",
            Self::CheckedOut => "checked_out",
            Self::Expired => "expired",
            Self::Cancelled => "cancelled",
            Self::NoShow => "no_show",
        }
    }

    /// Whether a reservation with this status takes rooms.
    pub const fn takes_rooms(self) -> bool {
        match self {
            Self::Held | Self::Confirmed | Self::CheckedIn | Self::CheckedOut => true,
            Self::Expired | Self::Cancelled | Self::NoShow => false,
        }
    }
}

/// The guest who stays.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Guest {
    /// 1 to 120 characters.
    pub name: String,
    /// Receives the confirmation.
    pub email: String,
    pub phone: Option<String>,
}

impl std::fmt::Debug for Guest {
    // Personal data is never logged.
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Guest")
    }
}

/// The cancellation policy of a quote.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Policy {
    /// Cancellation is free until this instant; `None`: it is never free.
    pub free_until: Option<Timestamp>,
    /// The cancellation fee after that, in percent of the total, 0 to 100.
    pub penalty_percent: u8,
    /// Guests and partners can cancel until this instant: the end of the check-in day at the hotel. After it only the hotel
    /// can, until check-out.
    pub guest_until: Timestamp,
}

impl Policy {
    /// Whether cancellation is free at `now`.
    pub fn is_free_at(self, now: Timestamp) -> bool {
        self.penalty_percent == 0 || self.free_until.is_some_and(|until| now <= until)
    }
}

/// Who cancelled a reservation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum CancelledBy {
    /// The guest, signed in or with the secret link.
    Guest,
    /// Staff of the hotel or an administrator.
    Hotel,
    /// The OAuth client that made the reservation.
    Partner,
}

impl CancelledBy {
    /// The name in REST responses and in the data of templates.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Guest => "guest",
            Self::Hotel => "hotel",
            Self::Partner => "partner",
        }
    }
}

/// The status of a reservation's refunds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum RefundStatus {
    Pending,
    Succeeded,
    /// The bank could not refund the money, possibly after the refund had succeeded. Staff has to resolve it.
    Failed,
}

impl RefundStatus {
    /// The name in REST responses and on pages.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Pending => "pending",
            Self::Succeeded => "succeeded",
            Self::Failed => "failed",
        }
    }
}

/// The state of a reservation's refunds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Refund {
    /// Minor units: the failed amount, else the pending amount, else the refunded total.
    pub amount: i64,
    pub status: RefundStatus,
}

/// An entry of a reservation's timeline.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TimelineEntry {
    /// By the hotel's clock.
    pub at: Timestamp,
    pub event: TimelineEvent,
    /// Who caused it: a user, a guest session, a client, or the bearer of the secret link. `None` for services and timers, and
    /// for the owner's own hold. Only staff are shown it.
    pub by: Option<String>,
}

/// Something that happened to a reservation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum TimelineEvent {
    Held,
    /// The bank accepted the card of a payment that takes longer, which extended the hold.
    HoldExtended,
    PaymentStarted,
    PaymentFailed,
    /// The payment succeeded.
    Confirmed,
    /// The hold ended without payment.
    Expired,
    Cancelled,
    /// A payment succeeded after the hold had ended, and the rooms were taken by others or the hold had been cancelled. It is
    /// refunded.
    PaidTooLate,
    Refunded,
    RefundFailed,
    /// Guest details or special requests were changed.
    Changed,
    CheckedIn,
    CheckedOut,
    NoShow,
    /// Follows [`Self::CheckedOut`] if nights of the stay were left.
    DepartedEarly,
    CheckInUndone,
    CheckOutUndone,
    NoShowUndone,
    /// A payment succeeded after the hold had expired, and the rooms were still free: they were taken again.
    RoomsTakenAgain,
    /// The secret link was replaced: earlier links open nothing.
    LinkReplaced,
    /// A change of the stay waits for its payment. The rooms of both stays are held.
    ChangeHeld,
    /// The change was not paid in time, or was given up: the stay is as before.
    ChangeEnded,
    /// The reservation has other dates, rooms, guests or another rate.
    StayChanged,
    /// Staff booked for the guest, who pays at the hotel. [`Self::Confirmed`] follows.
    PayAtHotel,
    /// A payment of a booking that was confirmed before it.
    PaidLater,
}

impl TimelineEvent {
    /// The name in REST responses and on pages.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Held => "held",
            Self::HoldExtended => "hold_extended",
            Self::PaymentStarted => "payment_started",
            Self::PaymentFailed => "payment_failed",
            Self::Confirmed => "confirmed",
            Self::Expired => "expired",
            Self::Cancelled => "cancelled",
            Self::PaidTooLate => "paid_too_late",
            Self::Refunded => "refunded",
            Self::RefundFailed => "refund_failed",
            Self::Changed => "changed",
            Self::CheckedIn => "checked_in",
            Self::CheckedOut => "checked_out",
            Self::NoShow => "no_show",
            Self::DepartedEarly => "departed_early",
            Self::CheckInUndone => "check_in_undone",
            Self::CheckOutUndone => "check_out_undone",
            Self::NoShowUndone => "no_show_undone",
            Self::RoomsTakenAgain => "rooms_taken_again",
            Self::LinkReplaced => "link_replaced",
            Self::ChangeHeld => "change_held",
            Self::ChangeEnded => "change_ended",
            Self::StayChanged => "stay_changed",
            Self::PayAtHotel => "pay_at_hotel",
            Self::PaidLater => "paid_later",
        }
    }
}

/// A reservation. It is stored in this form, so new fields are appended.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Reservation {
    /// Contains the hotel's slot.
    pub id: ReservationId,
    /// Grows with each change: the entity tag.
    pub version: u32,
    pub status: Status,
    /// The user (`usr_…`), guest session (`gst_…`) or OAuth client that made it.
    pub owner: String,
    /// Hotel, room type, nights, price, taxes and policy as quoted.
    pub quote: Quote,
    pub guest: Guest,
    /// Special requests of the guest.
    pub requests: Option<String>,
    /// The booker's own reference.
    pub reference: Option<String>,
    pub created_at: Timestamp,
    pub updated_at: Timestamp,
    /// When the hold ends; only while the status is [`Status::Held`].
    pub hold_expires_at: Option<Timestamp>,
    /// Whether a payment has already extended the hold, which happens once.
    pub extended: bool,
    /// The payment that is in progress.
    pub open_payment: Option<PaymentId>,
    /// In the order of time.
    pub timeline: Vec<TimelineEntry>,
    /// The local date of check-out; only while the status is [`Status::CheckedOut`]. The nights from this date on are released.
    pub departed_on: Option<Date>,
    /// When the refund of a no-show or an early departure is sent. Until then these can be undone.
    pub refund_due_at: Option<Timestamp>,
    /// Only while the status is [`Status::Cancelled`].
    pub cancelled_by: Option<CancelledBy>,
    /// The admission of the hold, until the hold is paid or has ended.
    pub admission: Option<AdmissionId>,
    /// The number of the valid secret link, from 1. See [`BookingLink`].
    pub link: u32,
    /// When the guest or the hotel last asked for a new link by mail.
    pub link_sent_at: Option<Timestamp>,
    pub details: GuestDetails,
    /// Whether the guest was invited to review the stay.
    pub invited_to_review: bool,
    /// The hash of the guest's review. `search` has its text.
    pub review: Option<u128>,
    /// The end of the business day on which the latest no-show was recorded, as the hotel had set it then.
    pub no_show_final_at: Option<Timestamp>,
    pub folio: Folio,
    /// Every payment that has succeeded, the oldest first.
    pub payments: Vec<ReceivedPayment>,
    /// The length of the folio before the no-show or early departure: undoing it returns to these charges.
    pub undo_from: Option<u32>,
    pub changes: Changes,
    /// Only staff are shown them: see [`super::ListNotes`].
    pub notes: Vec<Note>,
}

impl Reservation {
    pub const fn hotel(&self) -> HotelId {
        self.quote.hotel
    }

    pub const fn room_type(&self) -> RoomTypeId {
        self.quote.room_type
    }

    pub const fn rate_plan(&self) -> RatePlanId {
        self.quote.rate_plan
    }

    pub const fn stay(&self) -> Stay {
        self.quote.stay
    }

    /// The date of departure: earlier than booked after an early check-out.
    pub fn departure(&self) -> Date {
        let booked = self.stay().check_out();
        self.departed_on.map_or(booked, |departed| departed.min(booked))
    }

    /// The nights for which it takes rooms.
    pub fn taken_nights(&self) -> impl Iterator<Item = Date> + use<> {
        let (end, takes_rooms) = (self.departure(), self.status.takes_rooms());
        self.stay().nights().take_while(move |night| takes_rooms && *night < end)
    }

    /// The change of the stay that waits for its payment.
    pub fn pending_change(&self) -> Option<&StayChange> {
        self.changes.pending.as_ref().map(|pending| &pending.change)
    }

    /// The change that waits for its payment, else the latest one.
    pub fn change(&self) -> Option<&StayChange> {
        self.pending_change().or(self.changes.latest.as_deref())
    }

    /// The valid secret link.
    pub const fn link(&self) -> BookingLink {
        BookingLink { reservation: self.id, number: self.link }
    }

    /// The events of the timeline, in the order of time.
    pub fn events(&self) -> impl DoubleEndedIterator<Item = TimelineEvent> {
        self.timeline.iter().map(|entry| entry.event)
    }

    /// When an event last happened.
    pub fn time_of(&self, event: TimelineEvent) -> Option<Timestamp> {
        self.timeline.iter().rfind(|entry| entry.event == event).map(|entry| entry.at)
    }

    /// Whether an event has ever happened.
    pub fn has_event(&self, event: TimelineEvent) -> bool {
        self.time_of(event).is_some()
    }

    /// Whether it was ever confirmed: then the guest has had mail with a link.
    pub fn was_confirmed(&self) -> bool {
        self.has_event(TimelineEvent::Confirmed)
    }

    /// The currency of all amounts.
    pub const fn currency(&self) -> Currency {
        self.quote.currency
    }

    /// The quote. After an early departure it has the prices and taxes of the nights stayed only.
    pub fn price(&self) -> Cow<'_, Quote> {
        let (departure, folio) = (self.departure(), &self.folio);
        if departure == self.stay().check_out() {
            return Cow::Borrowed(&self.quote);
        }
        let in_total = |item: &FolioItem| item.is_of_night() && !item.is_tax_at_hotel();
        let slept = self.quote.priced_nights().take_while(|(night, _)| *night < departure);
        Cow::Owned(Quote {
            nightly: slept.map(|(_, price)| price).collect(),
            taxes: folio.taxes(in_total),
            taxes_at_hotel: folio.taxes(FolioItem::is_tax_at_hotel),
            total: folio.sum(in_total),
            ..self.quote.clone()
        })
    }

    /// The total of [`Self::price`].
    pub fn total(&self) -> Money {
        Money::new(self.price().total, self.quote.currency)
    }

    /// [`Totals::paid`](super::Totals::paid).
    pub fn paid(&self) -> i64 {
        self.totals().paid
    }

    /// Whether the guest or partner can cancel at `now`. A hold can be released until it ends.
    pub fn guest_can_cancel_at(&self, now: Timestamp) -> bool {
        match self.status {
            Status::Held => true,
            Status::Confirmed => now <= self.quote.policy.guest_until,
            Status::CheckedIn | Status::CheckedOut | Status::Expired | Status::Cancelled | Status::NoShow => {
                false
            }
        }
    }

    /// When it was cancelled.
    pub fn cancelled_at(&self) -> Option<Timestamp> {
        self.time_of(TimelineEvent::Cancelled)
    }

    /// The fee of a cancellation by the guest at `now`, in minor units: 0 for a hold and until the deadline, then
    /// [`Quote::penalty`], as far as it is paid.
    pub fn penalty_at(&self, now: Timestamp) -> i64 {
        if self.quote.policy.is_free_at(now) { 0 } else { self.quote.penalty().min(self.totals().fee_max) }
    }

    /// The refund of a cancellation with this fee, in minor units. Fees of earlier changes stay.
    pub fn refund_with(&self, fee: i64) -> i64 {
        (self.paid() - self.folio.sum(|item| matches!(item, FolioItem::Fee(_))) - fee).max(0)
    }

    /// The refund of a cancellation by the guest at `now`: 0 if nothing is paid or the guest cannot cancel any more.
    pub fn refund_at(&self, now: Timestamp) -> Money {
        let can_cancel = self.status == Status::Confirmed && self.guest_can_cancel_at(now);
        Money::new(if can_cancel { self.refund_with(self.penalty_at(now)) } else { 0 }, self.quote.currency)
    }
}
