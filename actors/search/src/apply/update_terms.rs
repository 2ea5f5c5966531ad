//! Stores the time from which a hotel's deadlines are counted, and the meals of its rate plans.

use contracts::search::UpdateTerms;
use group::Turn;

use super::update_hotel::note_hotel;
use crate::Search;
use crate::state::{HOTELS, HotelTerms, TERMS, replaces};

pub(super) fn update_terms(turn: &mut Turn<'_, Search>, request: UpdateTerms) {
    let UpdateTerms { hotel, check_in, meal_plans, at } = request;
    if turn.get(&TERMS, &hotel).is_some_and(|known| !replaces(at, known.at, turn.now())) {
        return;
    }
    turn.put(&TERMS, &hotel, &HotelTerms { check_in, meal_plans, at });
    if let Some(stored) = turn.get(&HOTELS, &hotel) {
        note_hotel(turn, stored.profile);
    }
}
