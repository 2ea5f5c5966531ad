//! Stores a hotel that is new or has changed.

use contracts::search::UpdateHotel;
use domain::Hotel;

use super::update_as_of;
use crate::reviews::rated;
use crate::state::{HOTELS, NIGHTS, PHOTOS, StoredHotel, date_of, replaces, with_photos};
use crate::{Note, Turn};

/// The maximum number of rows of nights of a hotel, far beyond the needs of its room types and the booking horizon.
const ROWS_MAX: usize = 20_000;

#[group::handler]
fn update_hotel(turn: &mut Turn<'_>, UpdateHotel { hotel: profile, at }: UpdateHotel) {
    let id = profile.id;
    if turn.get(&HOTELS, &id).is_none_or(|known| replaces(at, known.at, turn.now())) {
        let stored = StoredHotel { profile, at };
        turn.put(&HOTELS, &id, &stored);
        note_hotel(turn, stored.profile);
    }
    update_as_of(turn, at);
}

/// Updates the index after a change of the hotel, its photos or its rating.
pub(super) fn note_hotel(turn: &mut Turn<'_>, profile: Hotel) {
    let id = profile.id;
    let profile = rated(profile, |counter| turn.get(counter, &id));
    let profile = with_photos(profile, &turn.get(&PHOTOS, &id).unwrap_or_default());
    // The index has no calendars of new hotels and of room types that were not sold: they are read from the store.
    let rows = turn.scan(&NIGHTS, &(id,), ROWS_MAX);
    let nights = rows.into_iter().flat_map(|((_, room_type, row), nights)| {
        nights.into_iter().map(move |stored| (room_type, date_of(row, stored.day), stored.night))
    });
    let nights = nights.collect();
    turn.note(Note::Hotel { profile: Box::new(profile), nights });
}
