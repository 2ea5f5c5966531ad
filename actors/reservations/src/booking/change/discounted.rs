//! The prices of a changed stay after the discounts that it keeps.

use contracts::reservations::{Quote, Refusal, Reservation};
use protocol::Timestamp;

use super::terms::preview;
use crate::folio::Posting;

/// `quote` less the discounts that the folio would have after a change to it.
pub(super) fn after_change(reservation: &Reservation, quote: &Quote, now: Timestamp) -> Quote {
    if reservation.folio.discount() == 0 {
        return quote.clone();
    }
    let mut changed = reservation.clone();
    let change = preview(reservation.booked_total(), quote.clone());
    Posting::on(now, reservation.dates().check_in()).change(&mut changed, &change);
    changed.discounted(change.quote)
}

/// Lets `adjust` edit each part of `quote` that replaces booked rooms. It also gets [these rooms](Reservation::only), and their
/// discounted quotes before and after the change.
pub(super) fn adjust_parts(
    reservation: &Reservation,
    mut quote: Quote,
    now: Timestamp,
    adjust: impl Fn(&mut Quote, &Reservation, &Quote, &mut Quote),
) -> Result<Quote, Refusal> {
    let mut after = after_change(reservation, &quote, now);
    for (part, new) in quote.parts_mut().iter_mut().zip(after.parts_mut()) {
        if let Some(booked) = reservation.part(part.part_number).filter(|_| !part.is_kept) {
            adjust(part, &reservation.only(booked), &reservation.fee_quote_of(booked), new);
        }
    }
    quote.added_up().map_err(Refusal::Invalid)
}
