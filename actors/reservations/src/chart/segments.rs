//! The indexes of stays by room type and night, [`SEGMENTS`], and by room, [`ROOM_SEGMENTS`].

use contracts::reservations::{Night, Nights, Reservation, Room, State};
use domain::{Date, ReservationId, RoomId, RoomTypeId, StayDates};
use group::View;

use crate::Turn;
use crate::chart::trees::{ROOM_SEGMENTS, RoomSegmentKey, SEGMENTS, Segment, SegmentKey};
use crate::records::NO_ROOM;

/// The number of rows that a turn reads at a time.
const PAGE: usize = 256;

pub(crate) type Row = (SegmentKey, Segment);

/// The rows of a reservation. A hold has none: it gets a room when it is confirmed.
pub(crate) fn of_reservation(reservation: &Reservation) -> Vec<Row> {
    if reservation.state == State::Confirmed { of_stays(reservation) } else { Vec::new() }
}

/// The rows that a reservation has once it is confirmed.
pub(crate) fn of_stays(reservation: &Reservation) -> Vec<Row> {
    let mut rows = Vec::new();
    for stay in &reservation.stays {
        let nights = stay.kept_nights();
        let status = stay.state.status();
        let departure = stay.departure();
        let place = |night: &Night| (night.occupied_type(), night.room);
        for run in nights.chunk_by(|one, next| place(one) == place(next)) {
            let first = run[0];
            let until = run[0].date.plus_days(run.len() as i32);
            let segment = Segment {
                from: first.date,
                room: first.room,
                status,
                is_locked: stay.is_room_locked,
                is_last: until == departure,
            };
            rows.push(((first.occupied_type(), until, reservation.id, stay.number), segment));
        }
    }
    rows
}

pub(crate) const fn nights(((_, until, ..), segment): &Row) -> Nights {
    Nights { from: segment.from, to: until.plus_days(-1) }
}

/// Gives the nights of a row another room.
pub(crate) fn set_room(
    reservation: &mut Reservation,
    ((_, until, _, number), segment): Row,
    room: Option<RoomId>,
) {
    let nights =
        reservation.stays.iter_mut().filter(|stay| stay.number == number).flat_map(|stay| &mut stay.nights);
    nights.filter(|night| (segment.from..until).contains(&night.date)).for_each(|night| night.room = room);
}

/// The rows of a room type that have a night from `from` to before `until`, in a turn.
pub(crate) fn in_turn(turn: &Turn<'_>, room_type: RoomTypeId, from: Date, until: Date) -> Vec<Row> {
    let mut rows = Vec::new();
    let mut after = before_first(room_type, from);
    loop {
        let page = turn.scan_after(&SEGMENTS, &(room_type,), &after, PAGE);
        let last =
            page.last().filter(|last| page.len() == PAGE && can_overlap(last, until)).map(|(key, _)| *key);
        rows.extend(page.into_iter().filter(|(_, segment)| segment.from < until));
        let Some(last) = last else { return rows };
        after = last;
    }
}

/// [`in_turn`], in a query.
pub(crate) fn in_view(view: &View<'_>, room_type: RoomTypeId, from: Date, until: Date) -> Vec<Row> {
    let mut rows = ending(view, room_type, from, until.plus_days(StayDates::NIGHTS_MAX - 1));
    rows.retain(|(_, segment)| segment.from < until);
    rows
}

/// The rows of a room type that end after `from`, and on `last` at the latest.
pub(crate) fn ending(view: &View<'_>, room_type: RoomTypeId, from: Date, last: Date) -> Vec<Row> {
    let after = before_first(room_type, from);
    view.scan_after(&SEGMENTS, &(room_type,), &after, false).through(&(room_type, last)).collect()
}

/// The rows of a room that have a night from `from` to before `until`, in a turn. Stays in a room do not overlap,
/// so the scan ends with the first that ends later. Of the stays in [`NO_ROOM`], it
/// therefore finds for certain only those that end by `until`.
pub(crate) fn in_room(
    turn: &Turn<'_>,
    (room_type, room): (RoomTypeId, RoomId),
    from: Date,
    until: Date,
) -> Vec<Row> {
    let mut rows = Vec::new();
    let mut after = (room_type, room, from, ReservationId(u128::MAX), u16::MAX);
    let mut limit = 2;
    loop {
        let page = turn.scan_after(&ROOM_SEGMENTS, &(room_type, room), &after, limit);
        let last =
            page.last().map(|(key, _)| *key).filter(|(_, _, end, ..)| page.len() == limit && *end <= until);
        rows.extend(page.into_iter().filter(|(_, segment)| segment.from < until).map(without_room));
        let Some(last) = last else { return rows };
        after = last;
        limit = PAGE.min(limit * 4);
    }
}

/// [`in_room`], in a query.
pub(crate) fn in_room_of_view(view: &View<'_>, room: &Room, from: Date, until: Date) -> Vec<Row> {
    let prefix = (room.room_type, room.id);
    let after = (room.room_type, room.id, from, ReservationId(u128::MAX), u16::MAX);
    let rows = view.scan_after(&ROOM_SEGMENTS, &prefix, &after, false);
    rows.take_while(|(_, segment)| segment.from < until).map(without_room).collect()
}

/// The rows of a room type that wait for a room, and have a night from `from` to before `until`.
pub(crate) fn without_rooms(view: &View<'_>, room_type: RoomTypeId, from: Date, until: Date) -> Vec<Row> {
    let after = (room_type, NO_ROOM, from, ReservationId(u128::MAX), u16::MAX);
    let last = (room_type, NO_ROOM, until.plus_days(StayDates::NIGHTS_MAX - 1));
    let rows = view.scan_after(&ROOM_SEGMENTS, &(room_type, NO_ROOM), &after, false).through(&last);
    rows.filter(|(_, segment)| segment.from < until).map(without_room).collect()
}

const fn without_room(((room_type, _, until, id, stay), segment): (RoomSegmentKey, Segment)) -> Row {
    ((room_type, until, id, stay), segment)
}

const fn before_first(room_type: RoomTypeId, night: Date) -> SegmentKey {
    (room_type, night, ReservationId(u128::MAX), u16::MAX)
}

/// Whether this row or a later one can begin before `until`.
fn can_overlap(((_, end, ..), _): &Row, until: Date) -> bool {
    *end < until.plus_days(StayDates::NIGHTS_MAX)
}
