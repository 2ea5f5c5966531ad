//! Reads the rooms of a hotel.

use std::collections::BTreeMap;

use contracts::reservations::{
    Condition, GetRooms, ListRooms, NUMBERED_ROOMS_MAX, Refusal, Room, RoomSelection, RoomStatus, StayStatus,
};
use domain::{Date, Hotel};
use group::View;
use protocol::Principal;

use crate::chart::segments;
use crate::chart::segments::Row;
use crate::events::doors::LocalTime;
use crate::frame::{access, clock, zone};
use crate::hotel::queries::{business_date, hotel};
use crate::records::{FEEDS, RESERVATIONS, ROOM_TYPES, ROOMS};
use crate::rooms::stay_index;
use crate::rooms::trees::FAULTY_ROOMS;

/// How many past days are searched for occupied nights that make a room dirty. A check-out stores the dirty
/// condition, so it needs no search.
pub(crate) const PAST_DAYS: i32 = 14;

#[group::handler]
fn list_rooms(view: &View<'_>, caller: &Principal, request: &ListRooms) -> Result<Vec<RoomStatus>, Refusal> {
    access::require_staff(caller, request.hotel)?;
    Ok(statuses(view, &hotel(view, request.hotel)?.hotel))
}

#[group::handler]
fn get_rooms(view: &View<'_>, caller: &Principal, request: &GetRooms) -> Result<RoomSelection, Refusal> {
    access::require_staff(caller, request.hotel)?;
    let hotel = hotel(view, request.hotel)?.hotel;
    let today = business_date(view, &hotel);
    let of_feed = request.of_feed.and_then(|feed| view.get(&FEEDS, &(hotel.id, feed))).map(|feed| feed.room);
    let mut ids: Vec<_> = request.rooms.iter().copied().take(NUMBERED_ROOMS_MAX).chain(of_feed).collect();
    if request.with_faulty {
        ids.extend(view.scan(&FAULTY_ROOMS, &(hotel.id,)).map(|((_, room), _)| room));
    }
    let rooms = ids.into_iter().filter_map(|room| view.get(&ROOMS, &(hotel.id, room)));
    Ok(RoomSelection {
        rooms: rooms.map(|room| status(view, room, today)).collect(),
        numbered_types: crate::rooms::trees::numbered_types(view, hotel.id),
    })
}

/// The segments of all room types of a hotel that have a night from `from` to before `until`.
pub(crate) fn rows<'a>(
    view: &'a View<'_>,
    hotel: &'a Hotel,
    from: Date,
    until: Date,
) -> impl Iterator<Item = Row> + 'a {
    hotel.room_types.iter().flat_map(move |room_type| segments::in_view(view, room_type.id, from, until))
}

pub(crate) fn statuses(view: &View<'_>, hotel: &Hotel) -> Vec<RoomStatus> {
    let today = business_date(view, hotel);
    let mut rooms: BTreeMap<_, _> =
        view.scan(&ROOMS, &(hotel.id,)).map(|((_, id), room)| (id, vacant(room, today))).collect();
    if rooms.is_empty() {
        return Vec::new();
    }
    // The index is sorted by end date, so stopping at the last departure avoids reading the next two months'
    // bookings.
    let from = today.plus_days(-PAST_DAYS);
    let last = stay_index::last_departure(view, hotel.id, today);
    let rows = hotel.room_types.iter().flat_map(|room_type| segments::ending(view, room_type.id, from, last));
    for row in rows.filter(|(_, segment)| segment.from <= today) {
        if let Some(status) = row.1.room.and_then(|room| rooms.get_mut(&room)) {
            add_stay(view, status, &row, today);
        }
    }
    let mut rooms: Vec<_> = rooms.into_values().collect();
    rooms.sort_by_cached_key(|status| status.room.sort_key());
    rooms
}

/// One of the [`statuses`], from the rows of its room.
pub(crate) fn status(view: &View<'_>, room: Room, today: Date) -> RoomStatus {
    let rows = segments::in_room_of_view(view, &room, today.plus_days(-PAST_DAYS), today.plus_days(1));
    let mut status = vacant(room, today);
    rows.iter().for_each(|row| add_stay(view, &mut status, row, today));
    status
}

fn vacant(room: Room, today: Date) -> RoomStatus {
    RoomStatus {
        condition: room.condition,
        is_occupied: false,
        has_departure: false,
        has_arrival: false,
        has_stayover: false,
        is_out_of_order: room.outage_on(today).is_some(),
        room,
    }
}

/// Adds a stay that has begun, or begins today.
fn add_stay(view: &View<'_>, status: &mut RoomStatus, row @ &((_, until, ..), segment): &Row, today: Date) {
    let is_in_house = segment.status == StayStatus::InHouse;
    let has_slept = segment.status != StayStatus::Expected && segment.from < today;
    if has_slept && until.min(today) > status.room.condition_set.date {
        status.condition = Condition::Dirty;
    }
    status.is_occupied |=
        is_in_house && (until > today || segment.is_last || (until == today && has_yet_to_move(view, row)));
    status.has_departure |=
        has_slept && (until == today || (until < today && is_in_house && segment.is_last));
    status.has_stayover |= has_slept && until > today;
    status.has_arrival |= !has_slept && until > today;
}

/// Whether guests who move to another room after this row are still in this one.
fn has_yet_to_move(view: &View<'_>, &((room_type, until, id, number), _): &Row) -> bool {
    let Some((reservation, facts)) = view.get(&RESERVATIONS, &id).zip(view.get(&ROOM_TYPES, &room_type))
    else {
        return false;
    };
    let now = clock::now_in(view, reservation.hotel);
    let local = LocalTime { times: facts.times, zone: zone::named(&facts.time_zone), now };
    reservation.stay(number).is_some_and(|stay| now < local.moves_at(&reservation, stay, until))
}
