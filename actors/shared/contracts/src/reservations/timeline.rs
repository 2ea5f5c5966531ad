//! The history of a reservation.

use protocol::{Personal, Timestamp};
use serde::{Deserialize, Serialize};

/// An entry of a reservation's timeline.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub struct TimelineEntry {
    /// By the hotel's clock.
    pub at: Timestamp,
    pub event: TimelineEvent,
    /// Who caused it: a user, a guest session, a client, or the bearer of the secret link. `None` for services and timers, and
    /// for the owner's own hold. Only staff are shown it.
    #[impersonal]
    pub by: Option<String>,
    /// The number of the stay, if it happened to one of several.
    pub stay: Option<u16>,
}

/// Something that happened to a reservation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, strum::IntoStaticStr)]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum TimelineEvent {
    Held,
    /// The hold was extended, because the bank accepted the card but the payment needs more time.
    HoldExtended,
    PaymentStarted,
    PaymentFailed,
    /// The amount that was due now is paid, or none was due.
    Confirmed,
    /// The hold ended without payment.
    Expired,
    Cancelled,
    /// A payment succeeded after the hold had ended, and the rooms were taken by others or the hold had been cancelled. It is
    /// refunded.
    PaidTooLate,
    Refunded,
    RefundFailed,
    /// Guest details, special requests or the due date of the deposit were changed.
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
    /// A change of stay is awaiting payment. The rooms of both stays are held.
    ChangeHeld,
    /// The change was not paid in time, or was given up: the stay is as before.
    ChangeEnded,
    /// The reservation has other dates, rooms, guests or another rate.
    StayChanged,
    /// Staff booked for a guest who pays at the hotel, or the booking came from another system.
    /// [`Self::Confirmed`] follows.
    PayAtHotel,
    /// A payment was made after the booking had been confirmed.
    PaidLater,
    /// The bank saved a card for later charges.
    CardSaved,
    /// The guest was mailed a payment link.
    PaymentRequested,
    /// One of several rooms was cancelled.
    RoomCancelled,
    FeesWaived,
    /// Staff chose a numbered room, or left the choice to automatic assignment again.
    RoomAssigned,
    /// The registration form was filled in.
    Registered,
    /// The portal cancelled or changed a stay after the front desk had recorded its arrival or its end. The
    /// revision was not applied.
    RevisionNotApplied,
    /// Staff made or extended an option, and the guest was mailed its offer.
    Offered,
    /// Staff took the cancellation back.
    Reinstated,
}
