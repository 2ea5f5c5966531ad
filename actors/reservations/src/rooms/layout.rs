//! Lays out the stays of a room type on a [`Board`], without writing anything.

use std::collections::BTreeSet;

use contracts::reservations::{NUMBERED_ROOMS_MAX, Refusal, Room};
use domain::{Date, HotelId, RoomTypeId};

use super::assignment::MARGIN_DAYS;
use super::board::{Block, Board, Lane};
use crate::Turn;
use crate::chart::segments;
use crate::chart::segments::Row;
use crate::chart::trees::Segment;
use crate::records::ROOMS;

/// The board with the `rows` that have a room, and the room of each lane.
pub(super) fn board(
    turn: &Turn<'_>,
    hotel: HotelId,
    room_type: RoomTypeId,
    rows: &[Row],
    known_until: Date,
) -> (Board, Vec<Room>) {
    let rooms = turn.scan(&ROOMS, &(hotel,), NUMBERED_ROOMS_MAX).into_iter().map(|(_, room)| room);
    let mut rooms: Vec<_> = rooms.filter(|room| room.room_type == room_type).collect();
    rooms.sort_by_cached_key(Room::sort_key);
    let lane = |room: &Room| {
        let mut lane = Lane::default();
        for nights in room.outages.iter().map(|outage| &outage.nights).chain(room.closed.periods()) {
            lane.insert(Block { from: nights.from, until: nights.to.plus_days(1), movable: None });
        }
        for index in (0..rows.len()).filter(|index| rows[*index].1.room == Some(room.id)) {
            let stay = block(rows, index);
            lane.insert(Block { movable: stay.movable.filter(|_| room.feeds.is_empty()), ..stay });
        }
        lane
    };
    (Board { lanes: rooms.iter().map(lane).collect(), known_until }, rooms)
}

pub(super) fn block(rows: &[Row], index: usize) -> Block {
    let ((_, until, ..), segment) = rows[index];
    Block {
        from: segment.from,
        until,
        movable: (segment.is_movable() || segment.room.is_none()).then_some(index),
    }
}

/// Refuses a move that would leave a `displaced` stay without a room. `moved` has all new rows of the stays that move.
pub(crate) fn require_rooms_for(
    turn: &Turn<'_>,
    hotel: HotelId,
    displaced: &[Row],
    moved: &[Row],
) -> Result<(), Refusal> {
    let Some(span) = displaced.iter().map(segments::nights).reduce(|one, next| one.span(next)) else {
        return Ok(());
    };
    let until = span.to.plus_days(1 + MARGIN_DAYS);
    let stay_of = |&((.., id, stay), _): &Row| (id, stay);
    let room_types: BTreeSet<_> = displaced.iter().map(|((room_type, ..), _)| *room_type).collect();
    for room_type in room_types {
        let is_of_type = |((own, ..), _): &Row| *own == room_type;
        let mut rows = segments::in_turn(turn, room_type, span.from.plus_days(-MARGIN_DAYS), until);
        rows.retain(|row| !displaced.contains(row) && moved.iter().all(|new| stay_of(new) != stay_of(row)));
        rows.extend(moved.iter().copied().filter(is_of_type));
        let first_waiting = rows.len();
        let waiting = displaced.iter().copied().filter(is_of_type);
        rows.extend(waiting.map(|(key, segment)| (key, Segment { room: None, ..segment })));
        let (mut board, _) = board(turn, hotel, room_type, &rows, until);
        if let Some(index) = (first_waiting..rows.len()).find(|index| !board.place(block(&rows, *index))) {
            return Err(Refusal::RoomTaken { night: rows[index].1.from });
        }
    }
    Ok(())
}
