//! Cancellation wording for mails and PDFs: the terms while the guest can still cancel, and the outcome
//! afterwards.

use contracts::reservations::{CancelledBy, Reservation, Status};
use domain::{Hotel, Money};
use guest_texts::{Locale, text};
use protocol::Timestamp;

/// The text at `now`. Once the booking is over, it ends with the settlement.
pub(crate) fn text(locale: Locale, reservation: &Reservation, hotel: &Hotel, now: Timestamp) -> String {
    let outcome = match reservation.status() {
        Status::Held | Status::Confirmed if reservation.guest_can_cancel_at(now) => {
            return terms(locale, reservation, hotel, now);
        }
        Status::Held | Status::Confirmed => return text!(locale, "terms-closed"),
        Status::CheckedIn => return text!(locale, "terms-begun"),
        Status::CheckedOut => text!(locale, "terms-begun"),
        Status::Expired => text!(locale, "terms-expired"),
        Status::Cancelled => cancelled(locale, reservation, hotel),
        Status::NoShow => text!(locale, "was-no-show"),
    };
    let mut sentences = vec![outcome, guest_texts::settlement(locale, reservation, now)];
    sentences.retain(|sentence| !sentence.is_empty());
    locale.language.join_sentences(&sentences)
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

fn cancelled(locale: Locale, reservation: &Reservation, hotel: &Hotel) -> String {
    let at = reservation.cancelled_at().unwrap_or(reservation.updated_at);
    let at = instant(locale, at, hotel);
    match reservation.cancelled_by() {
        Some(CancelledBy::Hotel) => text!(locale, "was-cancelled-by-hotel", at = at),
        Some(CancelledBy::Partner) => text!(locale, "was-cancelled-by-partner", at = at),
        Some(CancelledBy::Guest) => text!(locale, "was-cancelled-by-guest", at = at),
        None => text!(locale, "was-cancelled", at = at),
    }
}

fn amount(locale: Locale, reservation: &Reservation, minor: i64) -> String {
    guest_texts::amount(locale, Money::new(minor, reservation.currency))
}

fn instant(locale: Locale, at: Timestamp, hotel: &Hotel) -> String {
    guest_texts::instant(locale, at.millis(), &hotel.time_zone)
}
