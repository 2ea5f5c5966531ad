//! Notifies `channels` when the availability, rates and inventory (ARI) of a watched hotel may have changed.
//! ARI depends on the calendar, the hotel's details, its date and the booking horizon, and each has a
//! function here. For an unwatched hotel, the cost is one lookup.

use contracts::channels::AriChanged;
use contracts::reservations::{Nights, WatchAri};
use domain::{HotelId, RoomTypeId, TimeOfDay};

use crate::Turn;
use crate::frame::{clock, zone};
use crate::inventory::trees::{ARI_WATCHES, AriWatch};
use crate::records::HOTELS;
use crate::records::timer::Timer;

/// Longer than any day.
pub(crate) const TIMER_SECS_MAX: i64 = 2 * 86_400;

#[group::handler]
fn watch(turn: &mut Turn<'_>, request: &WatchAri) {
    let WatchAri { hotel, is_on } = *request;
    if is_on {
        let wakes_at = turn.get(&ARI_WATCHES, &hotel).map_or(turn.now(), |watch| watch.wakes_at);
        refresh(turn, hotel, AriWatch { today: None, wakes_at });
    } else {
        turn.remove(&ARI_WATCHES, &hotel);
    }
}

/// The calendar's prices, restrictions or taken rooms have changed.
pub(crate) fn nights_changed(turn: &mut Turn<'_>, hotel: HotelId, room_type: RoomTypeId, nights: Nights) {
    if turn.has(&ARI_WATCHES, &hotel) {
        turn.emit(hotel.0, AriChanged { hotel, room_type: Some(room_type), nights: Some(nights) });
    }
}

/// The hotel has a new version, perhaps with another time zone.
pub(crate) fn hotel_changed(turn: &mut Turn<'_>, hotel: HotelId) {
    if let Some(watch) = turn.get(&ARI_WATCHES, &hotel) {
        refresh(turn, hotel, AriWatch { today: None, ..watch });
    }
}

/// It may be midnight at the hotel, or its test clock was set.
pub(crate) fn time_changed(turn: &mut Turn<'_>, hotel: HotelId) {
    if let Some(watch) = turn.get(&ARI_WATCHES, &hotel) {
        refresh(turn, hotel, watch);
    }
}

pub(crate) fn horizon_changed(turn: &mut Turn<'_>) {
    for (hotel, _) in turn.scan(&ARI_WATCHES, &(), usize::MAX) {
        turn.emit(hotel.0, AriChanged { hotel, room_type: None, nights: None });
    }
}

/// Reports all nights as changed if the hotel's date differs from the one in `watch`, and ensures that a
/// timer fires by the next midnight.
fn refresh(turn: &mut Turn<'_>, hotel: HotelId, watch: AriWatch) {
    let Some(row) = turn.get(&HOTELS, &hotel) else { return };
    let zone = zone::in_turn(turn, &row.hotel.time_zone);
    let now = clock::now(turn, hotel);
    let today = zone::today(&zone, now);
    if watch.today != Some(today) {
        turn.emit(hotel.0, AriChanged { hotel, room_type: None, nights: None });
    }
    let millis_left = TimeOfDay::MIDNIGHT.on(today.plus_days(1), &zone).millis() - now.millis();
    // Where clocks go back across midnight, the computed midnight can be in the past.
    let midnight = clock::plus_millis(turn.now(), millis_left.max(1_000));
    let is_set = turn.now() < watch.wakes_at && watch.wakes_at <= midnight;
    if !is_set {
        turn.schedule(midnight, Timer::Midnight(hotel));
    }
    let wakes_at = if is_set { watch.wakes_at } else { midnight };
    turn.put(&ARI_WATCHES, &hotel, &AriWatch { today: Some(today), wakes_at });
}
