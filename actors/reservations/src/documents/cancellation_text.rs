//! Cancellation wording for mails and PDFs: the terms while the guest can still cancel, and the outcome
//! afterwards.

use contracts::reservations::{CancelledBy, FeeKind, FolioItem, RefundStatus, Reservation, Status};
use domain::{Hotel, Money};
use guest_texts::{Locale, text};
use protocol::Timestamp;

use super::dues::Dues;

/// The text at `now`.
pub(crate) fn text(locale: Locale, reservation: &Reservation, hotel: &Hotel, now: Timestamp) -> String {
    let sentences = match reservation.status() {
        Status::Held => vec![terms(locale, reservation, hotel, now)],
        Status::Confirmed if reservation.guest_can_cancel_at(now) => {
            vec![terms(locale, reservation, hotel, now)]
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
    let settlement = Dues::at(reservation, now).fee_sentences(locale, reservation);
    let sentences = sentences.into_iter().chain(other_fees(locale, reservation)).chain(settlement);
    locale.language.join_sentences(&sentences.collect::<Vec<_>>())
}

/// How the fees of an ended booking are settled. Empty if they were deducted from a prepayment.
pub(crate) fn settlement(locale: Locale, reservation: &Reservation, now: Timestamp) -> String {
    let sentences = Dues::at(reservation, now).fee_sentences(locale, reservation);
    // The amounts include earlier fees.
    let earlier = other_fees(locale, reservation).filter(|_| !sentences.is_empty());
    let all = refund_date(locale, reservation).into_iter().chain(earlier).chain(sentences);
    locale.language.join_sentences(&all.collect::<Vec<_>>())
}

/// When the refund of a cancellation is sent, if it waits.
pub(super) fn refund_date(locale: Locale, reservation: &Reservation) -> Option<String> {
    let at = reservation.billing.refund_due_at.filter(|_| reservation.deferred_refund() > 0)?;
    Some(text!(
        locale,
        "refund-sent-at",
        at = guest_texts::instant(locale, at.millis(), &reservation.time_zone)
    ))
}

/// The fees for earlier changes, once the booking has ended. Until then, each change's mail states its own
/// fee.
fn other_fees(locale: Locale, reservation: &Reservation) -> Option<String> {
    let is_other_fee = |item: &FolioItem| {
        matches!(
            item,
            FolioItem::Fee { kind: FeeKind::Change | FeeKind::RoomCancellation | FeeKind::EarlyDeparture }
        )
    };
    let has_ended = matches!(reservation.status(), Status::Cancelled | Status::NoShow | Status::CheckedOut);
    let fees = Some(reservation.folio.sum(is_other_fee)).filter(|fees| has_ended && *fees > 0)?;
    Some(text!(locale, "change-fee", amount = amount(locale, reservation, fees)))
}

/// The combined cancellation policy of all rooms, starting with the fee that applies at `now`.
fn terms(locale: Locale, reservation: &Reservation, hotel: &Hotel, now: Timestamp) -> String {
    let quote = reservation.fee_quote();
    let last = quote.policy.guest_until;
    let fee_now = quote.penalty_at(now);
    let amount = |minor| amount(locale, reservation, minor);
    let instant = |at| instant(locale, at, hotel);
    let steps = quote.fee_steps().into_iter().filter(|step| step.amount > fee_now);
    let mut steps = steps.filter_map(|step| Some((step.after.filter(|after| *after < last)?, step.amount)));
    let mut sentences = if fee_now > 0 {
        vec![text!(locale, "fee-kept", amount = amount(fee_now))]
    } else if let Some((until, fee)) = steps.next() {
        vec![
            text!(locale, "terms-free", until = instant(until)),
            text!(locale, "terms-then-fee", amount = amount(fee)),
        ]
    } else {
        return text!(locale, "terms-free", until = instant(last));
    };
    sentences.extend(
        steps.map(|(after, fee)| text!(locale, "terms-step", after = instant(after), amount = amount(fee))),
    );
    sentences.push(text!(locale, "terms-last", last = instant(last)));
    locale.language.join_sentences(&sentences)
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
    if reservation.was_paid() || (reservation.was_confirmed() && reservation.is_on_credit()) {
        sentences.push(fee(locale, reservation));
        sentences.extend(refunds(locale, reservation).chain(refund_date(locale, reservation)));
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
