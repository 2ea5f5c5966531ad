//! The history of a booking: events, who caused them, and mails sent.

use std::collections::BTreeMap;

use contracts::payments::{Payment, RefundStatus};
use contracts::reservations::{CancelledBy, Note, Reservation, TimelineEntry, TimelineEvent};
use contracts::users::GetStaffNames;
use domain::UserId;
use serde_json::{Value, json};

use crate::desk::frame::Desk;
use crate::kit::{PageContext, format, text};

/// The names of the people and clients in a history, by subject.
pub(super) type Names = BTreeMap<String, String>;

pub(super) async fn names(
    context: &PageContext,
    desk: &Desk,
    reservation: &Reservation,
    notes: &[Note],
) -> Names {
    let authors = reservation.timeline.iter().filter_map(|entry| entry.by.as_ref());
    let authors = authors.chain(reservation.folio.lines.iter().filter_map(|line| line.by.as_ref()));
    let subjects: Vec<_> = authors.chain(notes.iter().map(|note| &note.by)).cloned().collect();
    let users: Vec<UserId> = subjects.iter().filter_map(|subject| subject.parse().ok()).collect();
    let request = GetStaffNames { hotel: desk.hotel.id, users };
    let client = &context.site.dependencies.client;
    let staff = client.call(&desk.call, request).await.unwrap_or_default();
    let own = context.session.user.as_ref().map(|user| user.user.as_str()).unwrap_or_default();
    let name = |subject: &str| {
        let known = staff.iter().find(|(user, _)| user.to_string() == subject);
        match subject.get(..4).unwrap_or_default() {
            _ if subject == own => text!(context.locale, "desk-yourself"),
            _ if known.is_some() => known.map(|(_, name)| name.clone()).unwrap_or_default(),
            "gst_" | "lnk_" => text!(context.locale, "desk-the-guest"),
            "usr_" if reservation.owner.is(subject) => text!(context.locale, "desk-the-guest"),
            "usr_" => text!(context.locale, "desk-former-colleague"),
            _ => text!(context.locale, "desk-app-or-partner"),
        }
    };
    subjects.into_iter().map(|subject| (subject.clone(), name(&subject))).collect()
}

fn at(context: &PageContext, desk: &Desk, at: protocol::Timestamp) -> String {
    format::deadline(context.locale, at, &desk.hotel.time_zone, context.hotel_now)
}

pub(super) fn notes(context: &PageContext, desk: &Desk, notes: &[Note], names: &Names) -> Vec<Value> {
    let note = |note: &Note| json!({ "text": note.text, "is_override": note.is_override, "by": names.get(&note.by), "at": at(context, desk, note.at) });
    notes.iter().rev().map(note).collect()
}

pub(super) fn timeline(
    context: &PageContext,
    desk: &Desk,
    reservation: &Reservation,
    names: &Names,
) -> Vec<Value> {
    let entry = |entry: &TimelineEntry| {
        let by = entry.by.as_ref().and_then(|author| names.get(author));
        json!({ "at": at(context, desk, entry.at), "what": text!(context.locale, message(entry.event, reservation)), "by": by })
    };
    // The newest first.
    reservation.timeline.iter().rev().map(entry).collect()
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
        TimelineEvent::Changed => "desk-guest-details-changed",
        TimelineEvent::CheckedIn => "desk-checked-in",
        TimelineEvent::CheckedOut => "desk-checked-out",
        TimelineEvent::NoShow => "desk-no-show-recorded",
        TimelineEvent::DepartedEarly => "desk-history-departed-early",
        TimelineEvent::CheckInUndone => "desk-check-in-undone",
        TimelineEvent::CheckOutUndone => "desk-check-out-undone",
        TimelineEvent::NoShowUndone => "desk-no-show-undone",
        TimelineEvent::RoomsTakenAgain => "desk-rooms-taken-again",
        TimelineEvent::LinkReplaced => "desk-new-link-to-booking",
        TimelineEvent::ChangeHeld => "desk-change-held",
        TimelineEvent::ChangeEnded => "desk-change-expired",
        TimelineEvent::StayChanged => "desk-stay-changed",
        TimelineEvent::RoomAssigned => "desk-room-changed",
        TimelineEvent::RevisionNotApplied => "desk-revision-not-applied",
        TimelineEvent::Registered => "desk-registration-form-filled-in",
        TimelineEvent::PayAtHotel if reservation.source.external_id().is_some() => {
            "desk-recorded-from-another-system"
        }
        TimelineEvent::PayAtHotel => "desk-due-at-hotel",
        TimelineEvent::PaidLater => "desk-paid",
        TimelineEvent::CardSaved => "desk-card-saved",
        TimelineEvent::PaymentRequested => "desk-payment-requested-from-guest",
        TimelineEvent::RoomCancelled => "desk-one-room-cancelled",
        TimelineEvent::FeesWaived => "desk-history-fee-waived",
    }
}

/// The emails to the guest, the newest first. Each follows from an event.
pub(super) fn mails(context: &PageContext, reservation: &Reservation, payments: &[Payment]) -> Vec<Value> {
    if reservation.guest.email.is_empty() {
        return Vec::new();
    }
    let mut mails: Vec<(protocol::Timestamp, String)> = Vec::new();
    for TimelineEntry { at: when, event, .. } in &reservation.timeline {
        match event {
            // The other system has confirmed it.
            TimelineEvent::Confirmed | TimelineEvent::Cancelled
                if reservation.source.external_id().is_some()
                    && (*event == TimelineEvent::Confirmed
                        || reservation.cancelled_by() == Some(CancelledBy::Partner)) => {}
            TimelineEvent::Confirmed => mails.push((*when, text!(context.locale, "desk-confirmation"))),
            TimelineEvent::Cancelled if reservation.was_confirmed() => {
                mails.push((*when, text!(context.locale, "desk-cancellation")));
            }
            TimelineEvent::PaymentRequested => {
                mails.push((*when, text!(context.locale, "desk-payment-link")));
            }
            TimelineEvent::RoomCancelled => {
                mails.push((*when, text!(context.locale, "desk-cancellation-of-room")));
            }
            _ => {}
        }
    }
    for payment in payments {
        if let (Some(when), Some(number)) = (payment.succeeded_at, &payment.receipt_number) {
            mails.push((when, text!(context.locale, "desk-receipt-name", receipt = number)));
        }
        let refunded = payment.refunds.iter().filter(|refund| refund.status == RefundStatus::Succeeded);
        let by_bank = refunded.filter(|refund| refund.settled_otherwise.is_none());
        mails.extend(
            by_bank.filter_map(|refund| Some((refund.settled_at?, text!(context.locale, "desk-refund")))),
        );
    }
    mails.extend(
        reservation.link_sent_at.map(|when| (when, text!(context.locale, "desk-confirmation-with-new-link"))),
    );
    mails.sort_by_key(|(when, _)| std::cmp::Reverse(*when));
    let zone = &reservation.time_zone;
    let mail = |(when, what): (protocol::Timestamp, String)| json!({ "what": what, "at": format::deadline(context.locale, when, zone, context.hotel_now) });
    mails.into_iter().map(mail).collect()
}
