//! Numbered rooms, and the stays in them. A room has at most one stay a night, and none while it is out of order.
//!
//! [`segments`] indexes the stays, [`board`] decides about rooms, and [`assignment`] keeps both in step with reservations.

pub(crate) mod assignment;
mod board;
pub(crate) mod edit;
pub(crate) mod outages;
pub(crate) mod queries;
pub(crate) mod segments;

use contracts::reservations::{Condition, Refusal, Room, Signature};
use domain::{HotelId, RoomId};
use group::Turn;

use crate::state::{CHART_REVISIONS, HOTELS, ROOMS};
use crate::{Reservations, access, clock, zone};

/// The room, if the caller has the scope at its hotel.
fn find(turn: &Turn<'_, Reservations>, hotel: HotelId, room: RoomId, scope: &str) -> Result<Room, Refusal> {
    access::require(turn.caller(), hotel, scope)?;
    turn.get(&ROOMS, &(hotel, room)).ok_or(Refusal::NoSuchRoom)
}

/// The caller and the time at a hotel.
pub(crate) fn signature(turn: &Turn<'_, Reservations>, hotel: HotelId) -> Result<Signature, Refusal> {
    let hotel = turn.get(&HOTELS, &hotel).ok_or(Refusal::NoSuchHotel)?.hotel;
    let at = clock::now(turn, hotel.id);
    let date = hotel.times.business_date(&zone::in_turn(turn, &hotel.time_zone), at);
    Ok(Signature { by: turn.caller().effective_subject().to_owned(), at, date })
}

fn save(turn: &mut Turn<'_, Reservations>, room: &Room) {
    turn.put(&ROOMS, &(room.hotel, room.id), room);
    count_change(turn, room.hotel);
}

fn count_change(turn: &mut Turn<'_, Reservations>, hotel: HotelId) {
    turn.put(&CHART_REVISIONS, &hotel, &(turn.get(&CHART_REVISIONS, &hotel).unwrap_or(0) + 1));
}

/// Guests have left a room.
pub(crate) fn mark_dirty(turn: &mut Turn<'_, Reservations>, hotel: HotelId, room: RoomId) {
    if let (Some(room), Ok(condition_set)) = (turn.get(&ROOMS, &(hotel, room)), signature(turn, hotel)) {
        save(turn, &Room { version: room.version + 1, condition: Condition::Dirty, condition_set, ..room });
    }
}
