//! Sends search the hotel data that it needs in addition to the profile.

use contracts::search::UpdateTerms;
use domain::HotelId;
use group::Turn;

use super::front_desk;
use crate::Reservations;
use crate::state::MEAL_PLANS;

/// Sets the key of these events apart from that of other events of the hotel: during an upgrade they wait until `search` accepts
/// them, and no other event waits with them.
const TERMS_KEY: u128 = 3;

pub(super) fn publish_terms(turn: &mut Turn<'_, Reservations>, hotel: HotelId) {
    let check_in = front_desk::info(turn, hotel).check_in;
    let meal_plans = turn.get(&MEAL_PLANS, &hotel).unwrap_or_default();
    let meal_plans = meal_plans.into_iter().map(|of| (of.plan, of.meals)).collect();
    turn.emit(hotel.0 ^ TERMS_KEY, UpdateTerms { hotel, check_in, meal_plans, at: turn.now() });
}
