//! Numbered rooms and the stays in them. A room has at most one stay a night, and none while it is out of
//! order.
//!
//! [`segments`] indexes the stays, [`vacancies`] chooses a free room, [`board`] makes one free, and
//! [`assignment`] applies them when a reservation changes. [`closures`] counts the nights that portals have closed.

pub(crate) mod assignment;
mod board;
pub(crate) mod chart;
pub(crate) mod chart_updates;
pub(crate) mod closures;
pub(crate) mod edit;
pub(crate) mod faults;
pub(crate) mod layout;
pub(crate) mod outages;
pub(crate) mod queries;
pub(crate) mod stay_index;
pub(crate) mod trees;
pub(crate) mod vacancies;

use contracts::events::EventType;
use contracts::reservations::{Condition, Refusal, Room, Signature};
use domain::{HotelId, RoomId};

use crate::chart::chart_changes;
use crate::frame::{access, clock, zone};
use crate::records::ROOMS;
use crate::rooms::trees::TAKEN_NIGHTS;
use crate::{Turn, events, frame};

pub(crate) fn find(turn: &Turn<'_>, hotel: HotelId, room: RoomId) -> Result<Room, Refusal> {
    turn.get(&ROOMS, &(hotel, room)).ok_or(Refusal::NoSuchRoom)
}

/// [`find`], for a command that expects a version. Also returns the [`signature`] of its change.
fn open(
    turn: &Turn<'_>,
    hotel: HotelId,
    room: RoomId,
    expect: Option<u32>,
) -> Result<(Room, Signature), Refusal> {
    let room = find(turn, hotel, room)?;
    access::require_version(room.version, expect)?;
    Ok((room, signature(turn, hotel)?))
}

/// The caller and the time at a hotel.
pub(crate) fn signature(turn: &Turn<'_>, hotel: HotelId) -> Result<Signature, Refusal> {
    let hotel = frame::hotel(turn, hotel)?;
    let at = clock::now(turn, hotel.id);
    let date = zone::business_date(turn, &hotel, at);
    Ok(Signature { by: turn.caller().effective_subject().to_owned(), at, date })
}

fn save(turn: &mut Turn<'_>, room: &Room) {
    save_all(turn, room.hotel, std::slice::from_ref(room));
}

/// Writes rooms of a hotel with the time of their change, and publishes their events in one message.
fn save_all(turn: &mut Turn<'_>, hotel: HotelId, rooms: &[Room]) {
    let now = clock::now(turn, hotel);
    let mut events = Vec::new();
    for room in rooms {
        let key = (hotel, room.id);
        let room = Room { updated_at: now, ..room.clone() };
        let kind = if turn.has(&ROOMS, &key) { EventType::RoomUpdated } else { EventType::RoomCreated };
        events.push(events::of_room(kind, &room));
        chart_changes::put_room(turn, &room);
    }
    if !events.is_empty() {
        events::publish(turn, hotel, now, events);
    }
}

fn delete(turn: &mut Turn<'_>, room: &Room) {
    let now = clock::now(turn, room.hotel);
    turn.remove(&ROOMS, &(room.hotel, room.id));
    turn.remove(&TAKEN_NIGHTS, &(room.hotel, room.id));
    chart_changes::rooms_changed(turn, room.hotel);
    let event = events::of_room(EventType::RoomDeleted, &Room { updated_at: now, ..room.clone() });
    events::publish(turn, room.hotel, now, vec![event]);
}

/// Marks a room as dirty after its guests have left.
pub(crate) fn mark_dirty(turn: &mut Turn<'_>, hotel: HotelId, room: RoomId) {
    if let (Some(room), Ok(condition_set)) = (turn.get(&ROOMS, &(hotel, room)), signature(turn, hotel)) {
        save(turn, &Room { version: room.version + 1, condition: Condition::Dirty, condition_set, ..room });
    }
}
