//! The cancellation of a reservation in sentences, for mails and PDF documents: the terms while the guest can cancel, and the
//! outcome afterwards.

use contracts::reservations::{CancelledBy, FeeKind, FolioItem, RefundStatus, Reservation, Status};
use domain::{Hotel, Money};
use guest_texts::{Locale, text};
use protocol::Timestamp;

/// The text at `now`.
pub(crate) fn text(locale: Locale, reservation: &Reservation, hotel: &Hotel, now: Timestamp) -> String {
    let sentences = match reservation.status() {
        Status::Held => vec![terms(locale, reservation, hotel)],
        Status::Confirmed if reservation.guest_can_cancel_at(now) => {
            vec![terms(locale, reservation, hotel)]
        }
        Status::Confirmed => vec![text!(locale, "terms-closed")],
        Status::CheckedIn | Status::CheckedOut => vec![text!(locale, "terms-begun")],
        Status::Expired => vec![text!(locale, "terms-expired")],
        Status::Cancelled => cancelled(locale, reservation, hotel),
        Status::NoShow => {
            let mut sentences = vec![text!(locale, "was-no-show"), fee(locale, reservation)];
            sentences.extend(refunds(locale, reservation));
            sentences
        }
    };
    let is_other_fee =
        |item: &FolioItem| matches!(item, FolioItem::Fee(FeeKind::Change | FeeKind::EarlyDeparture));
    // While the booking lasts, the mail about each change states its fee.
    let has_ended = matches!(reservation.status(), Status::Cancelled | Status::NoShow | Status::CheckedOut);
    let other_fees = Some(reservation.folio.sum(is_other_fee)).filter(|fees| has_ended && *fees > 0);
    let other_fees =
        other_fees.map(|fees| text!(locale, "change-fee", amount = amount(locale, reservation, fees)));
    locale.language.join_sentences(&sentences.into_iter().chain(other_fees).collect::<Vec<_>>())
}

/// The cancellation policy.
fn terms(locale: Locale, reservation: &Reservation, hotel: &Hotel) -> String {
    let quote = &reservation.as_quote();
    let amount = || amount(locale, reservation, quote.penalty());
    let last = instant(locale, quote.policy.guest_until, hotel);
    match quote.policy.free_until.filter(|until| *until < quote.policy.guest_until) {
        _ if quote.penalty() == 0 => text!(locale, "terms-free", until = last),
        Some(until) => {
            let until = instant(locale, until, hotel);
            text!(locale, "terms-free-then-fee", until = until, amount = amount(), last = last)
        }
        None => text!(locale, "terms-fee", amount = amount(), last = last),
    }
}

fn cancelled(locale: Locale, reservation: &Reservation, hotel: &Hotel) -> Vec<String> {
    let at = reservation.cancelled_at().unwrap_or(reservation.updated_at);
    let at = instant(locale, at, hotel);
    let mut sentences = vec![match reservation.cancelled_by() {
        Some(CancelledBy::Hotel) => text!(locale, "was-cancelled-by-hotel", at = at),
        Some(CancelledBy::Partner) => text!(locale, "was-cancelled-by-partner", at = at),
        Some(CancelledBy::Guest) => text!(locale, "was-cancelled-by-guest", at = at),
        None => text!(locale, "was-cancelled", at = at),
    }];
    if reservation.was_paid() {
        sentences.push(fee(locale, reservation));
        sentences.extend(refunds(locale, reservation));
    }
    sentences
}

fn fee(locale: Locale, reservation: &Reservation) -> String {
    match reservation.penalty() {
        0 => text!(locale, "fee-none"),
        fee => text!(locale, "fee-kept", amount = amount(locale, reservation, fee)),
    }
}

fn refunds(locale: Locale, reservation: &Reservation) -> impl Iterator<Item = String> {
    reservation.refunds().map(move |refund| {
        let amount = amount(locale, reservation, refund.amount);
        match refund.status {
            RefundStatus::Pending => text!(locale, "refund-pending", amount = amount),
            RefundStatus::Succeeded => text!(locale, "refund-done", amount = amount),
            RefundStatus::Failed => text!(locale, "refund-failed", amount = amount),
            RefundStatus::DueAtHotel => text!(locale, "refund-owed", amount = amount),
        }
    })
}

fn amount(locale: Locale, reservation: &Reservation, minor: i64) -> String {
    guest_texts::amount(locale, Money::new(minor, reservation.currency))
}

fn instant(locale: Locale, at: Timestamp, hotel: &Hotel) -> String {
    guest_texts::instant(locale, at.millis(), &hotel.time_zone)
}
