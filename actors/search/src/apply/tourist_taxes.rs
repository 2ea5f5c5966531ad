//! Stores a hotel's per-person, per-night taxes.

use contracts::search::UpdateTouristTaxes;
use group::Turn;

use super::update_hotel::note_hotel;
use crate::Search;
use crate::state::{HOTELS, StoredTouristTaxes, TOURIST_TAXES, replaces};

pub(super) fn update_tourist_taxes(turn: &mut Turn<'_, Search>, request: UpdateTouristTaxes) {
    let UpdateTouristTaxes { hotel, taxes, at } = request;
    if turn.get(&TOURIST_TAXES, &hotel).is_some_and(|known| !replaces(at, known.at, turn.now())) {
        return;
    }
    turn.put(&TOURIST_TAXES, &hotel, &StoredTouristTaxes { taxes, at });
    if let Some(stored) = turn.get(&HOTELS, &hotel) {
        note_hotel(turn, stored.profile);
    }
}
