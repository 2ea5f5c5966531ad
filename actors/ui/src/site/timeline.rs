//! The history of a booking, for guests.

use contracts::reservations::{CancelledBy, Reservation, TimelineEntry, TimelineEvent};
use serde::Serialize;

use crate::kit::{Locale, format};

#[derive(Serialize)]
pub(super) struct EventLine {
    at: String,
    iso: String,
    /// The key of a message.
    what: &'static str,
    /// The number of the room, if it happened to one of several.
    room: Option<u16>,
}

pub(super) fn view(locale: Locale, reservation: &Reservation) -> Vec<EventLine> {
    let next = reservation.events().skip(1).map(Some).chain([None]);
    // A payment that saves the card may be for 0.
    let entries = reservation.timeline.iter().zip(next);
    let shown = entries.filter(|(entry, next)| {
        // The room can still change.
        entry.event != TimelineEvent::RoomAssigned
            && (entry.event, *next) != (TimelineEvent::PaymentStarted, Some(TimelineEvent::CardSaved))
    });
    let view = |(TimelineEntry { at, event, stay, .. }, _): (&TimelineEntry, _)| EventLine {
        at: format::instant(locale, *at, &reservation.time_zone),
        iso: jiff::Timestamp::from_millisecond(at.millis()).unwrap_or_default().to_string(),
        what: event_text(*event, reservation),
        room: *stay,
    };
    shown.map(view).collect()
}

/// The message for a timeline event.
fn event_text(what: TimelineEvent, reservation: &Reservation) -> &'static str {
    match what {
        TimelineEvent::Cancelled if reservation.cancelled_by() == Some(CancelledBy::Hotel) => {
            "event-cancelled-by-hotel"
        }
        TimelineEvent::Cancelled if reservation.cancelled_by() == Some(CancelledBy::Partner) => {
            "event-cancelled-by-partner"
        }
        TimelineEvent::Held => "event-held",
        TimelineEvent::HoldExtended => "event-hold-extended",
        TimelineEvent::PaymentStarted => "event-payment-started",
        TimelineEvent::PaymentFailed => "event-payment-failed",
        TimelineEvent::Confirmed => confirmed_text(reservation),
        TimelineEvent::Expired => "event-expired",
        TimelineEvent::Cancelled => "event-cancelled",
        TimelineEvent::PaidTooLate => "event-paid-late",
        TimelineEvent::Refunded => "event-refunded",
        TimelineEvent::RefundFailed => "event-refund-failed",
        TimelineEvent::Changed => "event-changed",
        TimelineEvent::CheckedIn => "event-checked-in",
        TimelineEvent::CheckedOut => "event-checked-out",
        TimelineEvent::NoShow => "event-no-show",
        TimelineEvent::DepartedEarly => "event-departed-early",
        TimelineEvent::CheckInUndone => "event-check-in-undone",
        TimelineEvent::CheckOutUndone => "event-check-out-undone",
        TimelineEvent::NoShowUndone => "event-no-show-undone",
        TimelineEvent::Reinstated => "event-reinstated",
        TimelineEvent::RoomsTakenAgain => "event-rooms-taken-again",
        TimelineEvent::LinkReplaced => "event-link-replaced",
        TimelineEvent::ChangeHeld => "event-change-held",
        TimelineEvent::ChangeEnded => "event-change-ended",
        TimelineEvent::Registered => "event-registered",
        TimelineEvent::StayChanged | TimelineEvent::RoomAssigned | TimelineEvent::RevisionNotApplied => {
            "event-stay-changed"
        }
        TimelineEvent::PayAtHotel => "event-pay-at-hotel",
        TimelineEvent::Offered => "event-offered",
        TimelineEvent::PaidLater => "event-paid-later",
        TimelineEvent::CardSaved => "event-card-saved",
        TimelineEvent::PaymentRequested => "event-payment-requested",
        TimelineEvent::RoomCancelled => "event-room-cancelled",
        TimelineEvent::FeesWaived => "event-fees-waived",
    }
}

/// The message for the confirmation, by the payment that has caused it.
fn confirmed_text(reservation: &Reservation) -> &'static str {
    let later = reservation.events().filter(|event| *event == TimelineEvent::PaidLater).count();
    let first =
        reservation.accepted_payments().next().filter(|_| reservation.accepted_payments().count() > later);
    match first {
        _ if reservation.has_event(TimelineEvent::PayAtHotel) => "event-confirmed",
        // It may be that of a change.
        Some(first) if Some(first.id) == reservation.changes.payment => "event-confirmed",
        Some(first) if reservation.is_on_credit() && first.captured < reservation.booked_total() => {
            "event-deposit-paid"
        }
        Some(_) => "event-paid",
        None => "event-confirmed",
    }
}
