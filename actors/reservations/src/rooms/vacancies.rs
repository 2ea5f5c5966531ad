//! Finds the room in which a stay leaves the smallest gaps, without reading the other rooms.
//!
//! A vacancy is a period in which a room is free. Those of a room type are sorted by their first night, latest
//! first, and then by their end. The first one that covers a stay therefore leaves the smallest gap before it,
//! and among those the smallest after it.
//!
//! For example, a stay is from the 10th to the 13th. One read asks for a vacancy from the 10th that lasts until
//! the 13th or longer, and skips any number of shorter ones. There is none, so it returns the next row: from the
//! 8th to the 9th. That is too short, so the second read asks for one from the 8th until the 13th or longer.
//! The search reads at most one row for each day that it goes back.

use contracts::reservations::{NightSet, Nights, Room};
use domain::{Date, HotelId, RoomId};
use group::View;

use super::closures;
use crate::Turn;
use crate::chart::segments;
use crate::chart::segments::Row;
use crate::records::ROOMS;
use crate::rooms::trees::{TAKEN_NIGHTS, TakenNights, VACANCIES, VacancyKey};

/// How long a night that is over still counts for the gap before a stay.
const KEPT_DAYS: i32 = 14;
const DAY_SECS: i64 = 86_400;
const END: Date = Date(i32::MAX);

/// The best room that is free on all nights of a row.
pub(super) fn best_room(turn: &Turn<'_>, hotel: HotelId, row: &Row) -> Option<RoomId> {
    let ((room_type, until, ..), segment) = *row;
    let mut start = rank(segment.from);
    let room = loop {
        let after = (room_type, start, until, String::new(), 0, String::new());
        let ((_, earlier, end, ..), room) = turn.scan_after(&VACANCIES, &(room_type,), &after, 1).pop()?;
        if end >= until {
            break turn.get(&ROOMS, &(hotel, room))?;
        }
        start = earlier;
    };
    // Vacancies lack old nights, and those of a stay that is stored temporarily during a swap.
    let nights = segments::nights(row);
    let is_free =
        room.closed.within(nights).is_empty() && closures::occupied_within(turn, &room, nights).is_empty();
    is_free.then_some(room.id)
}

/// Updates a room's taken nights after a change of these nights or, with `None`, after any change of the room.
pub(super) fn update(turn: &mut Turn<'_>, room: &Room, changed: Option<Nights>) {
    let key = (room.hotel, room.id);
    // The server's date, because a test clock can go back.
    let since = Date((turn.now().seconds() / DAY_SECS) as i32).plus_days(-KEPT_DAYS);
    let stored = turn.get(&TAKEN_NIGHTS, &key);
    // A row that was written while the clock ran ahead lacks nights.
    let (kept, changed) = match stored.as_ref().filter(|stored| stored.since <= since).zip(changed) {
        Some((stored, changed)) => {
            let before = stored.nights.within(Nights { from: since, to: changed.from.plus_days(-1) });
            let after = stored.nights.within(Nights { from: changed.to.plus_days(1), to: END });
            (before.union(&after), changed)
        }
        None => (NightSet::default(), Nights { from: since, to: END }),
    };
    let taken = taken_nights(room, since, &kept.union(&closures::occupied_within(turn, room, changed)));
    if stored.as_ref() != Some(&taken) {
        turn.put(&TAKEN_NIGHTS, &key, &taken);
    }
}

/// `occupied` has the nights of the room's stays and outages.
fn taken_nights(room: &Room, since: Date, occupied: &NightSet) -> TakenNights {
    let nights = occupied.union(&room.closed).within(Nights { from: since, to: END });
    TakenNights { room_type: room.room_type, order: room.sort_key(), since, nights }
}

/// The vacancies of a room. The first has no beginning, and the last has no end.
pub(crate) fn between(room: RoomId, taken: &TakenNights) -> Vec<(VacancyKey, RoomId)> {
    let periods = taken.nights.periods();
    let starts = std::iter::once(Date(i32::MIN)).chain(periods.iter().map(|nights| nights.to.plus_days(1)));
    let ends = periods.iter().map(|nights| nights.from).chain([END]);
    let entry = |(from, until): (Date, Date)| {
        let (prefix, digits, number) = taken.order.clone();
        ((taken.room_type, rank(from), until, prefix, digits, number), room)
    };
    starts.zip(ends).map(entry).collect()
}

/// Sorts later dates first.
pub(crate) const fn rank(date: Date) -> i32 {
    !date.0
}

/// Whether a room's taken nights are those of its stays, outages and closures.
pub(crate) fn is_consistent(view: &View<'_>, room: &Room) -> bool {
    view.get(&TAKEN_NIGHTS, &(room.hotel, room.id)).is_some_and(|stored| {
        let stays = segments::in_room_of_view(view, room, stored.since, END);
        stored == taken_nights(room, stored.since, &closures::occupied(room, &stays))
    })
}
