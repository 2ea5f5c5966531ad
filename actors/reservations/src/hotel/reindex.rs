//! Resends all hotels and calendars to `search`. A timer sends one hotel at a time, because its calendars can
//! run to megabytes.

use contracts::reservations::Reindex;
use contracts::search::{Night, ReplaceNights};
use domain::{Date, HotelId};

use super::put;
use crate::Turn;
use crate::inventory::chunk::{NIGHTS, night_at, place};
use crate::inventory::trees::CALENDAR;
use crate::records::HOTELS;
use crate::records::timer::Timer;

#[group::handler]
fn begin(turn: &mut Turn<'_>, _: Reindex) {
    turn.schedule(turn.now(), Timer::Reindex(HotelId(0)));
}

pub(crate) fn send_next(turn: &mut Turn<'_>, after: HotelId) {
    let Some((id, row)) = turn.scan_after(&HOTELS, &(), &after, 1).pop() else { return };
    turn.schedule(turn.now(), Timer::Reindex(id));
    put::notify_search(turn, &row.hotel);
    // In every time zone, earlier nights are over.
    let (first, _) = place(Date(turn.now().seconds().div_euclid(86_400) as i32 - 2));
    for room_type in row.hotel.room_types.iter().map(|room_type| room_type.id) {
        let chunks = turn.scan_after(&CALENDAR, &(room_type,), &(room_type, first - 1), usize::MAX);
        let nights = chunks.iter().flat_map(|((_, number), chunk)| {
            (0..NIGHTS as u8).map(|index| (night_at(*number, index), chunk.night(index)))
        });
        let nights = nights.filter(|(_, night)| *night != Night::default()).collect();
        turn.emit(id.0, ReplaceNights { hotel: id, room_type, nights, at: turn.now() });
    }
}
