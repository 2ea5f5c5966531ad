//! Takes rooms out of order, and returns them to service. A broken room cannot be used, so an outage takes its nights
//! even if they are sold out: they are then overbooked.

use contracts::reservations::{
    AddOutage, EndOutage, InvalidField, Nights, Outage, REASON_CHARS_MAX, Refusal, Room, RoomNights,
    Signature, StayStatus,
};
use domain::text::is_blank;
use domain::{Date, Inventory};

use super::assignment::{announce_move, fill_all, fill_around, move_to, require_movable, stays_in};
use super::closures::taken_by;
use super::{closures, mark_dirty, open, save};
use crate::Turn;
use crate::chart::segments;
use crate::chart::segments::Row;
use crate::frame::clock;
use crate::inventory::calendar::{Calendar, check_bounds};
use crate::inventory::room_nights;
use crate::records::ROOMS;

/// The maximum number of outages stored per room. A new one replaces the oldest, whose nights then count as
/// available in reports again.
const OUTAGES_MAX: usize = 100;

#[group::handler]
fn add(turn: &mut Turn<'_>, request: AddOutage) -> Result<Room, Refusal> {
    let AddOutage { hotel, room, nights, reason, expect } = request;
    let (mut room, signature) = open(turn, hotel, room, expect)?;
    let Signature { at: now, date: today, .. } = signature;
    check_bounds(nights)?;
    check_reason(&reason)?;
    // A retry, because the first reply was lost.
    if room.outages.iter().any(|outage| (outage.nights, &outage.reason) == (nights, &reason)) {
        return Ok(room);
    }
    if nights.from < today {
        return Err(Refusal::Invalid(InvalidField::NightOver));
    }
    if let Some(night) = nights.each().find(|night| room.outage_on(*night).is_some()) {
        return Err(Refusal::RoomTaken { night });
    }
    let is_full = room.outages.len() >= OUTAGES_MAX;
    if is_full && room.outages[0].nights.to >= today {
        return Err(Refusal::Invalid(InvalidField::TooManyOutages { max: OUTAGES_MAX as u32 }));
    }
    let stays = displaced_stays(turn, &room, nights)?;
    let rooms = taken_by(&room, nights.each());
    let closed = room.closed.within(nights);
    // No writes above this line, no refusals below it.
    if is_full {
        let oldest = room.outages.remove(0);
        release(turn, &room, oldest.nights);
    }
    room_nights::replace(turn, hotel, &taken_by(&room, closed.each()), &rooms, now);
    room_nights::mark_overbooked(turn, &rooms, Date(0));
    room.closed = room.closed.without(&closed);
    room.outages.push(Outage { nights, reason, signature });
    room.outages.sort_by_key(|outage| outage.nights.from);
    room.version += 1;
    save(turn, &room);
    closures::recount(turn, room.hotel, room.id, None);
    for &row @ ((.., id, _), segment) in &stays {
        move_to(turn, row, None);
        if !segment.is_movable() {
            announce_move(turn, id);
        }
        if segment.status == StayStatus::InHouse && segment.from == today {
            mark_dirty(turn, hotel, room.id);
        }
    }
    fill_around(turn, hotel, &stays, today, None);
    Ok(turn.get(&ROOMS, &(hotel, room.id)).unwrap_or(room))
}

/// The stays that lose the room. Guests in the house keep it for the nights before the outage.
///
/// Guests who are in the room or were promised it have to be told, so staff moves them first. In a full room type
/// there is nowhere to move them, and they wait for a room like any overbooked stay.
fn displaced_stays(turn: &Turn<'_>, room: &Room, nights: Nights) -> Result<Vec<Row>, Refusal> {
    let physical = Inventory { overbooking_max: 0, ..room_nights::inventory(turn, room.room_type) };
    let calendar = Calendar::in_turn(turn, room.room_type, nights.from, nights.to);
    let is_full = |night: Date| nights.contains(night) && calendar.free(night, physical) == 0;
    let mut stays = stays_in(turn, room, nights.from, nights.to.plus_days(1));
    for row in &mut stays {
        if row.1.status == StayStatus::Departed || !segments::nights(row).each().any(is_full) {
            require_movable(&[*row], nights.from)?;
        }
        if row.1.status == StayStatus::InHouse {
            row.1.from = row.1.from.max(nights.from);
        }
    }
    Ok(stays)
}

#[group::handler]
fn end(turn: &mut Turn<'_>, request: &EndOutage) -> Result<Room, Refusal> {
    let (mut room, signature) = open(turn, request.hotel, request.room, request.expect)?;
    let today = signature.date;
    let is_open = |outage: &Outage| outage.nights.from == request.from && outage.nights.to >= today;
    // It has ended already.
    let Some(index) = room.outages.iter().position(is_open) else { return Ok(room) };
    let nights = room.outages[index].nights;
    release(turn, &room, Nights { from: nights.from.max(today), ..nights });
    if nights.from < today {
        room.outages[index].nights.to = today.plus_days(-1);
    } else {
        room.outages.remove(index);
    }
    room.version += 1;
    save(turn, &room);
    closures::recount(turn, room.hotel, room.id, None);
    fill_all(turn, room.hotel, room.room_type, today);
    Ok(room)
}

/// Refuses a reason that cannot be stored.
pub(crate) fn check_reason(reason: &str) -> Result<(), Refusal> {
    if is_blank(reason) || reason.chars().count() > REASON_CHARS_MAX {
        return Err(Refusal::Invalid(InvalidField::Reason { chars_max: REASON_CHARS_MAX as u32 }));
    }
    Ok(())
}

/// Returns these nights of a room to the inventory.
pub(super) fn release(turn: &mut Turn<'_>, room: &Room, nights: Nights) {
    let now = clock::now(turn, room.hotel);
    room_nights::replace(turn, room.hotel, &taken_by(room, nights.each()), &RoomNights::new(), now);
}
