//! The history of a booking: events, who caused them, and mails sent.

use std::collections::BTreeMap;

use contracts::payments::{Payment, RefundStatus};
use contracts::reservations::{CancelledBy, Note, Reservation, TimelineEntry, TimelineEvent};
use contracts::users::GetStaffNames;
use domain::UserId;
use serde_json::{Value, json};

use crate::context::PageContext;
use crate::desk::frame::Desk;
use crate::format;

/// The names of the people and clients in a history, by subject.
pub(super) type Names = BTreeMap<String, String>;

pub(super) async fn names(
    context: &PageContext,
    desk: &Desk,
    reservation: &Reservation,
    notes: &[Note],
) -> Names {
    let authors = reservation.timeline.iter().filter_map(|entry| entry.by.as_ref());
    let subjects: Vec<_> = authors.chain(notes.iter().map(|note| &note.by)).cloned().collect();
    let users: Vec<UserId> = subjects.iter().filter_map(|subject| subject.parse().ok()).collect();
    let request = GetStaffNames { hotel: desk.hotel.id, users };
    let client = &context.site.dependencies.client;
    let staff = client.call(&desk.call, request).await.unwrap_or_default();
    let own = context.session.user.as_ref().map(|user| user.user.as_str()).unwrap_or_default();
    let name = |subject: &str| {
        let known = staff.iter().find(|(user, _)| user.to_string() == subject);
        match subject.get(..4).unwrap_or_default() {
            _ if subject == own => "you".to_owned(),
            _ if known.is_some() => known.map(|(_, name)| name.clone()).unwrap_or_default(),
            "gst_" | "lnk_" => "the guest".to_owned(),
            "usr_" if reservation.owner.is(subject) => "the guest".to_owned(),
            "usr_" => "a former colleague".to_owned(),
            _ => "an app or a partner".to_owned(),
        }
    };
    subjects.into_iter().map(|subject| (subject.clone(), name(&subject))).collect()
}

fn at(context: &PageContext, desk: &Desk, at: protocol::Timestamp) -> String {
    format::deadline(context.locale, at, &desk.hotel.time_zone, context.hotel_now)
}

pub(super) fn notes(context: &PageContext, desk: &Desk, notes: &[Note], names: &Names) -> Vec<Value> {
    let note = |note: &Note| json!({ "text": note.text, "by": names.get(&note.by), "at": at(context, desk, note.at) });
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
        json!({ "at": at(context, desk, entry.at), "what": text(entry.event, reservation), "by": by })
    };
    // The newest first.
    reservation.timeline.iter().rev().map(entry).collect()
}

fn text(event: TimelineEvent, reservation: &Reservation) -> &'static str {
    match event {
        TimelineEvent::Held => "Booked",
        TimelineEvent::HoldExtended => "Card accepted, room held longer",
        TimelineEvent::PaymentStarted => "Payment started",
        TimelineEvent::PaymentFailed => "Payment failed",
        TimelineEvent::Confirmed => "Confirmed",
        TimelineEvent::Expired => "Not paid in time, room released",
        TimelineEvent::Cancelled if reservation.cancelled_by() == Some(CancelledBy::Hotel) => {
            "Cancelled by the hotel"
        }
        TimelineEvent::Cancelled => "Cancelled",
        TimelineEvent::PaidTooLate => "Paid too late, refund started",
        TimelineEvent::Refunded => "Refunded",
        TimelineEvent::RefundFailed => "Refund failed at the bank",
        TimelineEvent::Changed => "Guest’s details changed",
        TimelineEvent::CheckedIn => "Checked in",
        TimelineEvent::CheckedOut => "Checked out",
        TimelineEvent::NoShow => "No-show recorded",
        TimelineEvent::DepartedEarly => "Departed early, remaining nights released",
        TimelineEvent::CheckInUndone => "Check-in undone",
        TimelineEvent::CheckOutUndone => "Check-out undone",
        TimelineEvent::NoShowUndone => "No-show undone",
        TimelineEvent::RoomsTakenAgain => "Paid late, room still available",
        TimelineEvent::LinkReplaced => "New link to the booking",
        TimelineEvent::ChangeHeld => "Change requested, waiting for payment",
        TimelineEvent::ChangeEnded => "Change not paid, booking unchanged",
        TimelineEvent::StayChanged => "Stay changed",
        TimelineEvent::PayAtHotel => "To be paid at the hotel",
        TimelineEvent::PaidLater => "Paid",
        TimelineEvent::CardSaved => "Card saved",
        TimelineEvent::PaymentRequested => "Payment requested from the guest",
        TimelineEvent::RoomCancelled => "One room cancelled",
        TimelineEvent::FeesWaived => "Fee waived",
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
            TimelineEvent::Confirmed => mails.push((*when, "Confirmation".to_owned())),
            TimelineEvent::Cancelled if reservation.was_confirmed() => {
                mails.push((*when, "Cancellation".to_owned()));
            }
            TimelineEvent::PaymentRequested => mails.push((*when, "Payment link".to_owned())),
            TimelineEvent::RoomCancelled => mails.push((*when, "Cancellation of a room".to_owned())),
            _ => {}
        }
    }
    for payment in payments {
        if let (Some(when), Some(number)) = (payment.succeeded_at, &payment.receipt_number) {
            mails.push((when, format!("Receipt {number}")));
        }
        let refunded = payment.refunds.iter().filter(|refund| refund.status == RefundStatus::Succeeded);
        let by_bank = refunded.filter(|refund| refund.settled_otherwise.is_none());
        mails.extend(by_bank.filter_map(|refund| Some((refund.settled_at?, "Refund".to_owned()))));
    }
    mails.extend(reservation.link_sent_at.map(|when| (when, "Confirmation with a new link".to_owned())));
    mails.sort_by_key(|(when, _)| std::cmp::Reverse(*when));
    let zone = &reservation.time_zone;
    let mail = |(when, what): (protocol::Timestamp, String)| json!({ "what": what, "at": format::deadline(context.locale, when, zone, context.hotel_now) });
    mails.into_iter().map(mail).collect()
}
