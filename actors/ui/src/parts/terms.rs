//! Cancellation terms in words.

use contracts::reservations::{Quote, Reservation};
use domain::PaymentDue;
use protocol::Timestamp;

use crate::kit::format::{self, amount};
use crate::kit::{Locale, text};

/// The fee at this time, and each later one with its deadline.
pub(crate) fn of_offer(quote: &Quote, locale: Locale, now: Timestamp) -> String {
    let pays_later = quote.parts().iter().any(|part| part.payment.due != PaymentDue::Now);
    sentences(quote, pays_later, locale, now)
}

/// See [`of_offer`].
pub(crate) fn of_booking(reservation: &Reservation, locale: Locale, now: Timestamp) -> String {
    sentences(&reservation.fee_quote(), reservation.is_on_credit(), locale, now)
}

/// Only the terms at this time: `Free cancellation until Wed 25 Nov, 15:00`.
pub(crate) fn in_brief(quote: &Quote, locale: Locale, now: Timestamp) -> String {
    match quote.penalty_at(now) {
        0 => {
            let until = later_fees(quote, now).next().map_or(quote.policy.guest_until, |(at, _)| at);
            let until = format::deadline(locale, until, &quote.time_zone, now);
            text!(locale, "results-free-until", until = until)
        }
        fee if fee >= quote.total => text!(locale, "terms-non-refundable"),
        _ => text!(locale, "terms-not-free"),
    }
}

/// The deadlines that have not passed, each with the fee after it.
fn later_fees(quote: &Quote, now: Timestamp) -> impl Iterator<Item = (Timestamp, i64)> {
    let steps = quote.fee_steps().into_iter();
    steps.filter_map(move |step| Some((step.after.filter(|after| *after >= now)?, step.amount)))
}

/// `is_owed`: a fee is charged even if nothing was paid from which the hotel could keep it.
fn sentences(quote: &Quote, is_owed: bool, locale: Locale, now: Timestamp) -> String {
    let deadline = |at| format::deadline(locale, at, &quote.time_zone, now);
    let price = |fee| amount(locale, fee, quote.currency);
    let mut later = later_fees(quote, now);
    let first = match quote.penalty_at(now) {
        0 => match later.next() {
            None => text!(locale, "terms-free", until = deadline(quote.policy.guest_until)),
            Some((at, fee)) if is_owed => {
                text!(locale, "terms-free-then-fee", until = deadline(at), fee = price(fee))
            }
            Some((at, fee)) if fee >= quote.total => {
                text!(locale, "terms-free-then-all", until = deadline(at))
            }
            Some((at, fee)) => text!(locale, "terms-free-then-part", until = deadline(at), kept = price(fee)),
        },
        fee if is_owed => text!(locale, "terms-fee", fee = price(fee)),
        fee if fee >= quote.total => text!(locale, "terms-all"),
        fee => text!(locale, "terms-part", kept = price(fee)),
    };
    let later = later.map(|(at, fee)| text!(locale, "terms-step", until = deadline(at), fee = price(fee)));
    locale.language.join_sentences(&std::iter::once(first).chain(later).collect::<Vec<_>>())
}
