//! The history of a booking: events, who caused them, and notes.

use std::collections::BTreeMap;

use contracts::reservations::{CancelledBy, Note, PriceAgreement, Reservation, TimelineEntry, TimelineEvent};
use contracts::users::GetStaffNames;
use domain::UserId;
use serde::Serialize;

use super::Opened;
use super::bill::Bill;
use crate::desk::words;
use crate::kit::text;

/// The names of the people and clients in a history, by subject.
pub(super) type Names = BTreeMap<String, String>;

pub(super) async fn names(opened: &Opened) -> Names {
    let Opened { context, desk, reservation, .. } = opened;
    let authors = reservation.timeline.iter().filter_map(|entry| entry.by.as_ref());
    let authors = authors.chain(reservation.folio.lines.iter().filter_map(|line| line.by.as_ref()));
    let authors = authors.chain(reservation.correspondence.messages.iter().map(|message| &message.by));
    let authors = authors.chain(reservation.terms.agreed_prices.iter().map(|price| &price.by));
    let subjects: Vec<_> =
        authors.chain(reservation.correspondence.notes.iter().map(|note| &note.by)).cloned().collect();
    let users: Vec<UserId> = subjects.iter().filter_map(|subject| subject.parse().ok()).collect();
    let staff = opened.call(GetStaffNames { hotel: desk.hotel.id, users }).await.unwrap_or_default();
    let own = context.session.user.as_ref().map(|user| user.user.as_str()).unwrap_or_default();
    let name = |subject: &str| {
        let known = staff.iter().find(|(user, _)| user.to_string() == subject);
        match subject.get(..4).unwrap_or_default() {
            _ if subject == own => text!(context.locale, "desk-yourself"),
            _ if known.is_some() => known.map(|(_, name)| name.clone()).unwrap_or_default(),
            "gst_" | "lnk_" => text!(context.locale, "desk-the-guest"),
            "usr_" if reservation.booker.owner.is(subject) => text!(context.locale, "desk-the-guest"),
            "usr_" => text!(context.locale, "desk-former-colleague"),
            _ => text!(context.locale, "desk-app-or-partner"),
        }
    };
    subjects.into_iter().map(|subject| (subject.clone(), name(&subject))).collect()
}

/// The tabs. Their entries are the oldest first.
#[derive(Serialize)]
pub(super) struct History<'a> {
    notes: &'a [Note],
    takes_notes: bool,
    /// Each with its words.
    timeline: Vec<(&'a TimelineEntry, String)>,
    agreed_prices: &'a [PriceAgreement],
}

pub(super) fn view<'a>(bill: &'a Bill<'_>) -> History<'a> {
    let (locale, reservation) = (bill.locale(), &bill.reservation);
    let describe = |entry: &TimelineEntry| {
        let stay = reservation.all_stays().find(|(stay, _)| Some(stay.number) == entry.stay);
        let room =
            stay.map(|(stay, _)| words::room_name(locale, reservation, stay, &bill.doors.rooms) + ": ");
        room.unwrap_or_default() + &text!(locale, message(entry.event, reservation))
    };
    History {
        notes: &reservation.correspondence.notes,
        takes_notes: !bill.is_erased(),
        timeline: reservation.timeline.iter().map(|entry| (entry, describe(entry))).collect(),
        agreed_prices: &reservation.terms.agreed_prices,
    }
}

/// The key of the message for an event.
fn message(event: TimelineEvent, reservation: &Reservation) -> &'static str {
    match event {
        TimelineEvent::Held => "desk-booked",
        TimelineEvent::HoldExtended => "desk-hold-extended",
        TimelineEvent::PaymentStarted => "desk-payment-started",
        TimelineEvent::PaymentFailed => "desk-payment-failed",
        TimelineEvent::Confirmed => "desk-confirmed",
        TimelineEvent::Expired => "desk-hold-expired",
        TimelineEvent::Cancelled if reservation.cancelled_by() == Some(CancelledBy::Hotel) => {
            "desk-cancelled-by-hotel"
        }
        TimelineEvent::Cancelled => "desk-cancelled",
        TimelineEvent::PaidTooLate => "desk-paid-too-late",
        TimelineEvent::Refunded => "desk-refunded",
        TimelineEvent::RefundFailed => "desk-refund-failed-at-bank",
        TimelineEvent::Changed => "desk-booking-details-changed",
        TimelineEvent::CheckedIn => "desk-checked-in",
        TimelineEvent::CheckedOut => "desk-checked-out",
        TimelineEvent::NoShow => "desk-no-show-recorded",
        TimelineEvent::DepartedEarly => "desk-history-departed-early",
        TimelineEvent::CheckInUndone => "desk-check-in-undone",
        TimelineEvent::CheckOutUndone => "desk-check-out-undone",
        TimelineEvent::NoShowUndone => "desk-no-show-undone",
        TimelineEvent::Reinstated => "desk-history-reinstated",
        TimelineEvent::RoomsTakenAgain => "desk-rooms-taken-again",
        TimelineEvent::LinkReplaced => "desk-new-link-to-booking",
        TimelineEvent::ChangeHeld => "desk-change-held",
        TimelineEvent::ChangeEnded => "desk-change-expired",
        TimelineEvent::StayChanged => "desk-stay-changed",
        TimelineEvent::RoomAssigned => "desk-room-changed",
        TimelineEvent::RevisionNotApplied => "desk-revision-not-applied",
        TimelineEvent::Registered => "desk-registration-form-filled-in",
        TimelineEvent::PayAtHotel if reservation.origin.source.external_id().is_some() => {
            "desk-recorded-from-another-system"
        }
        TimelineEvent::PayAtHotel => "desk-due-at-hotel",
        TimelineEvent::Offered => "desk-option-offered",
        TimelineEvent::PaidLater => "desk-paid",
        TimelineEvent::CardSaved => "desk-card-saved",
        TimelineEvent::PaymentRequested => "desk-payment-requested-from-guest",
        TimelineEvent::RoomCancelled => "desk-one-room-cancelled",
        TimelineEvent::FeesWaived => "desk-history-fee-waived",
    }
}
