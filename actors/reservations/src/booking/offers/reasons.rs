//! The reasons why a room type or a rate plan has no offer.

use contracts::reservations::{Refusal, RoomNights, Status, Unavailable, is_visitor};
use domain::{Date, Obstacle, PriceRules, RatePlanId, ReservationId, StayDates};
use group::View;
use protocol::Principal;

use crate::booking::indexes::BY_OWNER;
use crate::inventory::calendar::{self, Calendar};
use crate::inventory::room_nights;
use crate::records::{RESERVATIONS, short_hash};

/// The most holds of a visitor that are read, the newest first.
const OWN_HOLDS_MAX: usize = 10;

/// The offers of all candidates or, if there are none, the reason that is nearest to a sale.
pub(super) fn offers_or_nearest<T>(
    candidates: impl Iterator<Item = Result<T, Unavailable>>,
) -> Result<Vec<T>, Unavailable> {
    let mut offers = Vec::new();
    let mut reasons = Vec::new();
    for candidate in candidates {
        match candidate {
            Ok(offer) => offers.push(offer),
            Err(reason) => reasons.push(reason),
        }
    }
    let nearest = reasons.into_iter().max_by_key(|reason| reason.nearness());
    if offers.is_empty() { Err(nearest.unwrap_or(Unavailable::NoPrice)) } else { Ok(offers) }
}

/// The calendar's reason against a stay at a rate plan.
pub(super) fn of_calendar(calendar: &Calendar, plan: RatePlanId, stay: StayDates) -> Option<Unavailable> {
    calendar.check_restrictions(Some(plan), stay).err().map(|refusal| match refusal {
        Refusal::StopSell { night } => Unavailable::Closed { night },
        Refusal::Restricted { restriction } => Unavailable::Restricted(restriction),
        _ => Unavailable::NoPrice,
    })
}

/// The reason behind an obstacle of a rate plan's own rules.
pub(super) fn of_rules(obstacle: Obstacle, rules: &PriceRules, stay: StayDates, today: Date) -> Unavailable {
    let first = today.plus_days(rules.advance_days_min.into());
    match (obstacle, rules.advance_days_max.map(|days| today.plus_days(days.into()))) {
        (Obstacle::Window, Some(last)) if stay.check_in() > last => Unavailable::MaxAdvance { last },
        (Obstacle::Window, _) => Unavailable::MinAdvance { first },
        _ => Unavailable::Restricted(calendar::restriction(obstacle, stay, rules.on(stay.check_in()))),
    }
}

/// The caller's holds with their rooms. A partner has none, because its holds are those of other guests.
pub(super) fn own_holds(view: &View<'_>, caller: &Principal) -> Vec<(ReservationId, RoomNights)> {
    let owner = caller.effective_subject();
    if !is_visitor(owner) {
        return Vec::new();
    }
    let held = view.scan(&BY_OWNER, &(short_hash(owner), Status::Held as u8)).take(OWN_HOLDS_MAX);
    let holds = held.filter_map(|((.., id), _)| view.get(&RESERVATIONS, &id));
    let own = holds.filter(|hold| hold.booker.owner.is(owner));
    own.map(|hold| (hold.id, room_nights::of_reservation(&hold).taken)).collect()
}
