//! Automatic room assignment. Guests are not shown a room that can still change, so a move usually creates no
//! new version of the reservation. It does if the guests have arrived, or if staff had chosen the previous
//! room.
//!
//! A stay in a room with a portal's feed is never moved to make way for another, because the portal has that
//! room as taken and sells the others.

use contracts::reservations::{Night, Refusal, Reservation, Room, Stay, StayState};
use domain::{Date, HotelId, ReservationId, RoomId, RoomTypeId, StayDates};

use super::{closures, layout, mark_dirty, vacancies};
use crate::chart::segments::Row;
use crate::chart::trees::Segment;
use crate::chart::{chart_changes, segments};
use crate::events::versions;
use crate::records::{NO_ROOM, RESERVATIONS, ROOMS};
use crate::rooms::trees::ROOM_COUNTS;
use crate::{Turn, frame};

/// How many days before and after the changed nights other stays may be moved or assigned.
pub(super) const MARGIN_DAYS: i32 = 14;

/// The maximum number of stays assigned in one step.
const PLACED_MAX: usize = 5_000;

/// The maximum number of stays that search the vacancies one by one. For more, reading all rooms costs less.
const SEARCHED_MAX: usize = 200;

/// Writes a reservation, and returns it with its assigned rooms. `before` is the stored
/// version.
pub(crate) fn write(
    turn: &mut Turn<'_>,
    before: Option<&Reservation>,
    mut after: Reservation,
    today: impl FnOnce(&Turn<'_>, &Reservation) -> Date,
) -> Reservation {
    let hotel = after.hotel;
    let id = after.id;
    let old = before.map(segments::of_reservation).unwrap_or_default();
    let mut new = segments::of_reservation(&after);
    let has_rooms = !(old.is_empty() && new.is_empty()) && chart_changes::has_rooms(turn, hotel);
    let is_changed = old != new;
    let mut changed = Vec::new();
    if is_changed && has_rooms {
        drop_taken_rooms(turn, &mut after);
        changed = continue_rooms(turn, &mut after);
        new = segments::of_reservation(&after);
    }
    turn.put(&RESERVATIONS, &id, &after);
    if !has_rooms || !is_changed {
        chart_changes::reservation_changed(turn, before, &after);
        return after;
    }
    let was_in_house = |stay: &Stay| {
        before.and_then(|before| before.stay(stay.number)).is_some_and(|old| old.state == StayState::InHouse)
    };
    for stay in after.stays.iter().filter(|stay| stay.state.has_ended() && was_in_house(stay)) {
        stay.room_on(stay.departure()).into_iter().for_each(|room| mark_dirty(turn, hotel, room));
    }
    changed.extend(old.into_iter().chain(new));
    closures::recount_after_moves(turn, hotel, &changed);
    let today = today(turn, &after);
    fill_around(turn, hotel, &changed, today, Some(id));
    // Only now, so that a new stay changes the row of its room, and not also the rows without a room.
    let stored = turn.get(&RESERVATIONS, &id).unwrap_or(after);
    chart_changes::reservation_changed(turn, before, &stored);
    stored
}

/// The rows in a room of reservations other than `own`, or the first night on which it is out of order.
fn others_in(
    turn: &Turn<'_>,
    own: ReservationId,
    room: &Room,
    from: Date,
    until: Date,
) -> Result<Vec<Row>, Date> {
    if let Some(night) = (from.0..until.0).map(Date).find(|night| room.outage_on(*night).is_some()) {
        return Err(night);
    }
    let mut rows = stays_in(turn, room, from, until);
    rows.retain(|((.., id, _), _)| *id != own);
    Ok(rows)
}

/// The rows of the stays in a room from `from` to before `until`.
pub(crate) fn stays_in(turn: &Turn<'_>, room: &Room, from: Date, until: Date) -> Vec<Row> {
    segments::in_room(turn, (room.room_type, room.id), from, until)
}

/// Unassigns rooms that are not free, as can happen when a reservation takes nights again or an import names
/// a room.
fn drop_taken_rooms(turn: &Turn<'_>, reservation: &mut Reservation) {
    let mut kept: Vec<Row> = Vec::new();
    for row @ ((room_type, until, ..), segment) in segments::of_reservation(reservation) {
        let Some(room) = segment.room else { continue };
        let is_free = |room: Room| {
            room.room_type == room_type
                && others_in(turn, reservation.id, &room, segment.from, until)
                    .is_ok_and(|others| others.is_empty())
        };
        if turn.get(&ROOMS, &(reservation.hotel, room)).is_some_and(is_free)
            && !kept.iter().any(|own| shares_room(own, &row))
        {
            kept.push(row);
        } else {
            segments::set_room(reservation, row, None);
        }
    }
}

fn shares_room(((_, until, ..), one): &Row, ((_, other_until, ..), other): &Row) -> bool {
    one.room == other.room && one.from < *other_until && other.from < *until
}

/// Gives a stay's added nights the same room as the adjacent nights. If the guests are in that room or were
/// promised it, they displace movable stays, whose rows are returned. A movable stay is unassigned instead,
/// so that it is not split.
fn continue_rooms(turn: &mut Turn<'_>, reservation: &mut Reservation) -> Vec<Row> {
    let mut displaced = Vec::new();
    for (key @ (room_type, until, _, stay), segment) in segments::of_reservation(reservation) {
        let own = segments::of_reservation(reservation);
        let touches = |((other_type, end, _, other_stay), other): &&Row| {
            (*other_type, *other_stay) == (room_type, stay) && (*end == segment.from || other.from == until)
        };
        let Some(next_to) = own.iter().find(touches).filter(|_| segment.room.is_none()) else { continue };
        let Some(room) = next_to.1.room.and_then(|room| turn.get(&ROOMS, &(reservation.hotel, room))) else {
            continue;
        };
        let mut wanted = segment;
        wanted.room = Some(room.id);
        let others = others_in(turn, reservation.id, &room, segment.from, until).ok();
        let others = others.filter(|_| !own.iter().any(|row| shares_room(row, &(key, wanted))));
        let closed = room.closed.within(segments::nights(&(key, segment)));
        let is_open =
            closed.without(&closures::closed_by_source(turn, &room, &reservation.origin.source)).is_empty();
        let can_displace = !segment.is_movable() && room.feeds.is_empty();
        match others.filter(|_| is_open) {
            Some(others) if others.iter().all(|(_, other)| other.is_movable() && can_displace) => {
                others.iter().for_each(|row| move_to(turn, *row, None));
                displaced.extend(others);
                segments::set_room(reservation, (key, segment), Some(room.id));
            }
            _ if segment.is_movable() => segments::set_room(reservation, *next_to, None),
            _ => {}
        }
    }
    displaced
}

/// Refuses if any of these stays can be moved only by staff.
pub(super) fn require_movable(rows: &[Row], from: Date) -> Result<(), Refusal> {
    let fixed = rows.iter().filter(|(_, segment)| !segment.is_movable());
    fixed
        .map(|(_, segment)| segment.from.max(from))
        .min()
        .map_or(Ok(()), |night| Err(Refusal::RoomTaken { night }))
}

/// The stays that now have a reservation's rooms on the nights that it `released`.
///
/// # Errors
/// If one of them cannot be moved, or a room is out of order.
pub(crate) fn successors(
    turn: &Turn<'_>,
    reservation: &Reservation,
    released: &[Night],
) -> Result<Vec<Row>, Refusal> {
    let mut successors = Vec::new();
    for night in released {
        let Some(room) = night.room.and_then(|room| turn.get(&ROOMS, &(reservation.hotel, room))) else {
            continue;
        };
        // If another stay of this reservation has the room, it keeps it, and the returning guests get a free
        // one.
        let rows = others_in(turn, reservation.id, &room, night.date, night.date.plus_days(1));
        let mut rows = rows.map_err(|night| Refusal::RoomTaken { night })?;
        rows.retain(|row| !successors.contains(row));
        successors.extend(rows);
    }
    let first = released.iter().map(|night| night.date).min();
    first.map_or(Ok(()), |from| require_movable(&successors, from)).map(|()| successors)
}

/// Stores a stay temporarily, with no other effects. The caller must restore the previous
/// stay before saving the reservation.
pub(crate) fn store_stay(turn: &mut Turn<'_>, id: ReservationId, stay: &Stay) {
    let Some(mut reservation) = turn.get(&RESERVATIONS, &id) else { return };
    reservation.stays.iter_mut().filter(|old| old.number == stay.number).for_each(|old| old.clone_from(stay));
    turn.put(&RESERVATIONS, &reservation.id, &reservation);
}

/// Gives a stored segment another room.
pub(crate) fn move_to(turn: &mut Turn<'_>, row: Row, room: Option<RoomId>) {
    place(turn, row, room, None);
}

/// [`move_to`], but leaves the chart's change of the `saved` reservation to [`write()`].
fn place(turn: &mut Turn<'_>, row: Row, room: Option<RoomId>, saved: Option<ReservationId>) {
    place_all(turn, &[(row, room)], saved);
}

/// Stores all moves before it recounts any room. Until the last move, a room may have two stays on one night, and
/// [`segments::in_room`] would miss one of them.
fn place_all(turn: &mut Turn<'_>, moves: &[(Row, Option<RoomId>)], saved: Option<ReservationId>) {
    let mut changed = Vec::new();
    for &(row @ ((.., id, _), _), room) in moves {
        let Some(before) = turn.get_shared(&RESERVATIONS, &id) else { continue };
        let mut reservation = Reservation::clone(&before);
        segments::set_room(&mut reservation, row, room);
        turn.put(&RESERVATIONS, &id, &reservation);
        if Some(id) != saved {
            chart_changes::reservation_changed(turn, Some(&before), &reservation);
        }
        changed.push((reservation.hotel, [row, (row.0, Segment { room, ..row.1 })]));
    }
    for (hotel, rows) in changed {
        closures::recount_after_moves(turn, hotel, &rows);
    }
}

/// Assigns rooms to unassigned stays around the nights of these rows. `saved` is a reservation that already
/// has a new version from this turn.
pub(crate) fn fill_around(
    turn: &mut Turn<'_>,
    hotel: HotelId,
    rows: &[Row],
    today: Date,
    saved: Option<ReservationId>,
) {
    let mut spans = std::collections::BTreeMap::new();
    for ((room_type, until, ..), segment) in rows.iter().filter(|((_, until, ..), _)| *until > today) {
        let span = spans.entry(*room_type).or_insert((segment.from, *until));
        *span = (span.0.min(segment.from), span.1.max(*until));
    }
    for (room_type, (from, until)) in spans {
        let dates = (from.plus_days(-MARGIN_DAYS), until.plus_days(MARGIN_DAYS));
        fill(turn, hotel, room_type, dates, today, saved);
    }
}

/// Assigns rooms to all current and future unassigned stays of a room type.
pub(crate) fn fill_all(turn: &mut Turn<'_>, hotel: HotelId, room_type: RoomTypeId, today: Date) {
    fill(turn, hotel, room_type, (today.plus_days(-StayDates::NIGHTS_MAX), Date(i32::MAX)), today, None);
}

fn fill(
    turn: &mut Turn<'_>,
    hotel: HotelId,
    room_type: RoomTypeId,
    (from, until): (Date, Date),
    today: Date,
    saved: Option<ReservationId>,
) {
    if !turn.has(&ROOM_COUNTS, &(hotel, room_type)) {
        return;
    }
    let mut waiting = segments::in_room(turn, (room_type, NO_ROOM), from, until);
    waiting.retain(|((_, end, ..), segment)| segment.from >= from && *end <= until && *end > today);
    // Only a booking from another system can be the one for which a portal has closed a room.
    let is_external = |((.., id, _), _): &Row| {
        turn.get_shared(&RESERVATIONS, id)
            .is_some_and(|reservation| reservation.origin.source.external_id().is_some())
    };
    let external: Vec<_> = waiting.iter().copied().filter(is_external).collect();
    if fill_closed(turn, hotel, &external, closures::is_same_booking, saved) {
        return fill(turn, hotel, room_type, (from, until), today, saved);
    }
    waiting.sort_by_key(|(_, segment)| segment.from);
    waiting.truncate(PLACED_MAX);
    let mut moved = Vec::new();
    for row in waiting.iter().filter(|_| waiting.len() <= SEARCHED_MAX) {
        let Some(room) = vacancies::best_room(turn, hotel, row) else { break };
        place(turn, *row, Some(room), saved);
        moved.push(*row);
    }
    let mut left = waiting.split_off(moved.len());
    if !left.is_empty() {
        moved.extend(rearrange(turn, hotel, room_type, (from, until), &mut left, saved));
    }
    let visible = moved.iter().filter(|(_, segment)| !segment.is_movable()).map(|((.., id, _), _)| *id);
    let visible: std::collections::BTreeSet<_> = visible.filter(|id| Some(*id) != saved).collect();
    visible.into_iter().for_each(|id| announce_move(turn, id));
    fill_closed(turn, hotel, &left, closures::has_displaced, saved);
}

/// Places stays on the board of all rooms of a type, and returns the rows that got another room. Those that do not
/// fit remain in `waiting`.
fn rearrange(
    turn: &mut Turn<'_>,
    hotel: HotelId,
    room_type: RoomTypeId,
    (from, until): (Date, Date),
    waiting: &mut Vec<Row>,
    saved: Option<ReservationId>,
) -> Vec<Row> {
    let rows = segments::in_turn(turn, room_type, from, until);
    let (mut board, rooms) = layout::board(turn, hotel, room_type, &rows, until);
    waiting.retain(|(key, _)| {
        !rows
            .binary_search_by_key(key, |(other, _)| *other)
            .is_ok_and(|index| board.place(layout::block(&rows, index)))
    });
    let mut moves = Vec::new();
    for (lane, room) in board.lanes.iter().zip(&rooms) {
        let stays = lane.blocks().filter_map(|block| block.movable).map(|index| rows[index]);
        let room = Some(room.id);
        moves.extend(stays.filter(|(_, segment)| segment.room != room).map(|row| (row, room)));
    }
    place_all(turn, &moves, saved);
    moves.into_iter().map(|(row, _)| row).collect()
}

/// Assigns stays of one room type to the closed rooms for which `claim` holds, and returns whether any were
/// assigned.
fn fill_closed(
    turn: &mut Turn<'_>,
    hotel: HotelId,
    waiting: &[Row],
    claim: closures::Claim,
    saved: Option<ReservationId>,
) -> bool {
    let Some(((room_type, ..), first)) = waiting.iter().min_by_key(|(_, segment)| segment.from) else {
        return false;
    };
    let mut rooms = crate::records::closed_from(turn, hotel, first.from);
    rooms.retain(|room| room.room_type == *room_type);
    rooms.sort_by_cached_key(Room::sort_key);
    let mut has_placed = false;
    for row @ ((.., id, _), segment) in waiting {
        let Some(room) = closures::claimed_room(turn, &rooms, row, claim) else { continue };
        place(turn, *row, Some(room), saved);
        if !segment.is_movable() && Some(*id) != saved {
            announce_move(turn, *id);
        }
        has_placed = true;
    }
    has_placed
}

pub(super) fn announce_move(turn: &mut Turn<'_>, id: ReservationId) {
    let Some((before, now)) = frame::load(turn, id) else { return };
    let mut after = before.clone();
    versions::next_version(&mut after, now);
    let of_stays = crate::events::stays::of_assignment(turn, &after, now);
    crate::events::stays::schedule_moves(turn, None, &after);
    versions::publish(turn, Some(&before), &mut after, of_stays, now);
    turn.put(&RESERVATIONS, &after.id, &after);
}
