//! Refuses the uses of a promotion code beyond its limit.

use std::collections::BTreeSet;

use contracts::reservations::{InvalidField, Quote, Refusal, Reservation, Status};
use domain::{Date, Hotel, Promotion};
use group::View;

use crate::booking::indexes::PROMOTION_USES;
use crate::{Turn, frame};

/// The codes that a reservation uses, including those of a pending change.
pub(crate) fn used_by(reservation: &Reservation) -> BTreeSet<&str> {
    if matches!(reservation.status(), Status::Expired | Status::Cancelled) {
        return BTreeSet::new();
    }
    let booked = reservation.parts.iter().filter_map(|part| part.promo_code.as_deref());
    booked
        .chain(reservation.pending_change().into_iter().flat_map(|change| codes_in(&change.quote)))
        .collect()
}

fn codes_in(quote: &Quote) -> impl Iterator<Item = &str> {
    quote.parts().iter().filter_map(|part| part.promo_code.as_deref())
}

/// Refuses an offer whose code has since been used up. `own` is the reservation being changed.
pub(in crate::booking) fn require_uses(
    turn: &Turn<'_>,
    quote: &Quote,
    own: Option<&Reservation>,
) -> Result<(), Refusal> {
    let is_counted = |code: &&str| own.is_some_and(|own| used_by(own).contains(code));
    for code in codes_in(quote).filter(|code| !is_counted(code)) {
        let hotel = frame::hotel(turn, quote.hotel)?;
        let uses = turn.get(&PROMOTION_USES, &(hotel.id, code.to_owned()));
        if hotel.promotions.iter().any(|promotion| promotion.code == code && is_used_up(promotion, uses)) {
            return Err(Refusal::OfferExpired);
        }
    }
    Ok(())
}

/// Refuses an entered code that is not valid on the hotel's date `today`, unless the reservation `own`
/// already uses it. The limit on guessing codes relies on this: only a caller with a valid code gets offers.
pub(in crate::booking) fn require_valid(
    view: &View<'_>,
    hotel: &Hotel,
    code: &str,
    own: Option<&Reservation>,
    today: Date,
) -> Result<(), Refusal> {
    if code.is_empty() || own.is_some_and(|own| used_by(own).contains(code)) {
        return Ok(());
    }
    let is_valid = Promotion::find(&hotel.promotions, code, today).is_some_and(|promotion| {
        !is_used_up(promotion, view.get(&PROMOTION_USES, &(hotel.id, promotion.code.clone())))
    });
    is_valid.ok_or(Refusal::Invalid(InvalidField::UnknownPromoCode))
}

fn is_used_up(promotion: &Promotion, uses: Option<u64>) -> bool {
    promotion.uses_max.is_some_and(|max| uses.unwrap_or(0) >= u64::from(max))
}
