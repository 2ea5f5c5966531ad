//! Staff assign a numbered room to a stay, for all nights or from a given night, or swap the rooms of two
//! stays. Automatically assigned stays make way for a swap.

use contracts::reservations::{
    AssignRoom, InvalidField, Nights, Refusal, Reservation, Room, Stay, StayState, SwapRooms, SwappedStay,
    TimelineEvent,
};
use domain::{Date, ReservationId, RoomId};

use crate::booking::{find, is_active, require_status, save};
use crate::chart::segments;
use crate::chart::segments::Row;
use crate::folio::Posting;
use crate::frame::clock;
use crate::inventory::room_nights;
use crate::records::ROOMS;
use crate::rooms::assignment::{fill_around, move_to, stays_in, store_stay};
use crate::{Turn, frame, rooms};

/// A stay before and after a move.
struct Move {
    /// The stored reservation.
    reservation: Reservation,
    old: Stay,
    new: Stay,
    today: Date,
    /// The room that in-house guests vacate today.
    left: Option<RoomId>,
    /// The automatically assigned stays that have the new room.
    displaced: Vec<Row>,
}

#[group::handler]
fn assign_room(turn: &mut Turn<'_>, request: &AssignRoom) -> Result<Reservation, Refusal> {
    let planned = plan(turn, request, None)?;
    move_within(turn, &planned.reservation, &[&planned], &[])
}

#[group::handler]
fn swap_rooms(turn: &mut Turn<'_>, request: &SwapRooms) -> Result<Reservation, Refusal> {
    let side = |SwappedStay { reservation, expect, stay, room, from }, partner: SwappedStay| {
        let request = AssignRoom { reservation, expect, stay, room: Some(room), from };
        plan(turn, &request, Some((partner.reservation, partner.stay)))
    };
    let one = side(request.one, request.other)?;
    let other = side(request.other, request.one)?;
    let first = &one.reservation;
    let second = &other.reservation;
    if first.hotel != second.hotel || (first.id, one.new.number) == (second.id, other.new.number) {
        return Err(Refusal::NoSuchStay);
    }
    let mut open = one.new.nights.iter().filter(|night| night.date >= one.today && night.room.is_some());
    if let Some(shared) =
        open.find(|own| other.new.night(own.date).is_some_and(|night| night.room == own.room))
    {
        return Err(Refusal::RoomTaken { night: shared.date });
    }
    let mut displaced = [one.displaced.as_slice(), other.displaced.as_slice()].concat();
    displaced.sort_by_key(|(key, segment)| (segment.from, *key));
    displaced.dedup();
    let moved_rows = [new_rows(&one), new_rows(&other)].concat();
    rooms::layout::require_rooms_for(turn, first.hotel, &displaced, &moved_rows)?;
    if first.id == second.id {
        return move_within(turn, first, &[&one, &other], &displaced);
    }
    // A retry, because the first reply was lost.
    if one.old == one.new && other.old == other.new {
        return Ok(first.clone());
    }
    // Blocks count the booked room types, which stay the same.
    let of_both = |one: &Reservation, other: &Reservation| {
        room_nights::sum(room_nights::of_reservation(one).taken, &room_nights::of_reservation(other).taken)
    };
    let released = of_both(first, second);
    let wanted = of_both(&moved(first, &[&one]), &moved(second, &[&other]));
    room_nights::check(turn, &released, &wanted, one.today)?;
    // No writes above this line, no refusals below it.
    let now = clock::now(turn, first.hotel);
    room_nights::replace(turn, first.hotel, &released, &wanted, now);
    let after = moved(&make_way(turn, first, &displaced), &[&one]);
    // Saving assigns free rooms to unassigned stays, and can move other stays of both reservations. So the
    // second stay is stored in its new room while the first is saved, and each reservation is then read
    // again.
    store_stay(turn, second.id, &other.new);
    let saved = save_moves(turn, after, &[&one]);
    if let Some(after) = find(turn, second.id) {
        store_stay(turn, second.id, &other.old);
        save_moves(turn, after, &[&other]);
    }
    fill_around(turn, first.hotel, &displaced, one.today, None);
    Ok(find(turn, first.id).unwrap_or(saved))
}

fn new_rows(planned: &Move) -> Vec<Row> {
    let mut rows = segments::of_reservation(&moved(&planned.reservation, &[planned]));
    rows.retain(|((.., stay), _)| *stay == planned.new.number);
    rows
}

/// Unassigns the `displaced` stays, and reads `own` again, because some may belong to it.
fn make_way(turn: &mut Turn<'_>, own: &Reservation, displaced: &[Row]) -> Reservation {
    displaced.iter().for_each(|row| move_to(turn, *row, None));
    find(turn, own.id).unwrap_or_else(|| own.clone())
}

/// Validates a move. It does not check the inventory, and ignores conflicts with the stay `partner`.
fn plan(
    turn: &Turn<'_>,
    request: &AssignRoom,
    partner: Option<(ReservationId, u16)>,
) -> Result<Move, Refusal> {
    let (before, now) = frame::open(turn, request)?;
    let id = before.id;
    let hotel = before.hotel;
    require_status(&before, is_active)?;
    let stay = before.stay(request.stay).ok_or(Refusal::NoSuchStay)?.clone();
    let state = stay.state;
    if state.has_ended() || (state == StayState::InHouse && request.room.is_none()) {
        return Err(Refusal::WrongStayStatus { status: state.status() });
    }
    let today = Posting::at(turn, &before, now).today;
    let room =
        request.room.map(|room| turn.get(&ROOMS, &(hotel, room)).ok_or(Refusal::NoSuchRoom)).transpose()?;
    let first_open = stay.check_in().max(today);
    let until = stay.check_out();
    let from = request.from.unwrap_or(first_open);
    if !(first_open..until).contains(&from) {
        return Err(Refusal::Invalid(InvalidField::FirstNight));
    }
    let displaced = match &room {
        Some(room) => require_free(turn, room, (from, until), Some((id, request.stay)), partner)?,
        None => Vec::new(),
    };
    let left = stay
        .night(today)
        .and_then(|night| night.room)
        .filter(|left| state == StayState::InHouse && from == today && Some(*left) != request.room);
    let mut new = stay.clone();
    put_into(&mut new, room.as_ref(), from);
    let last_room = stay.night(today.plus_days(-1)).map(|night| night.room);
    let leaves_it =
        state == StayState::InHouse && from == today && last_room.is_some_and(|last| last != request.room);
    // The first time is kept, so that a retry changes nothing.
    let has_moved = stay.moved.is_some_and(|(date, _)| date == today);
    if leaves_it && !has_moved {
        new.moved = Some((today, now));
    }
    Ok(Move { reservation: before, old: stay, new, today, left, displaced })
}

fn moved(before: &Reservation, moves: &[&Move]) -> Reservation {
    let mut after = before.clone();
    for stay in &mut after.stays {
        if let Some(planned) = moves.iter().find(|planned| planned.new.number == stay.number) {
            stay.clone_from(&planned.new);
        }
    }
    after
}

fn move_within(
    turn: &mut Turn<'_>,
    before: &Reservation,
    moves: &[&Move],
    displaced: &[Row],
) -> Result<Reservation, Refusal> {
    let after = moved(before, moves);
    // A retry, because the first reply was lost.
    if after == *before {
        return Ok(after);
    }
    let released = room_nights::of_reservation(before);
    let wanted = room_nights::of_reservation(&after);
    room_nights::check_exchange(turn, before.origin.block, &released, &wanted, moves[0].today)?;
    // No writes above this line, no refusals below it.
    let now = clock::now(turn, before.hotel);
    room_nights::exchange(turn, before, &released, &wanted, now);
    let after = moved(&make_way(turn, before, displaced), moves);
    let saved = save_moves(turn, after, moves);
    fill_around(turn, before.hotel, displaced, moves[0].today, None);
    Ok(find(turn, before.id).unwrap_or(saved))
}

fn save_moves(turn: &mut Turn<'_>, mut after: Reservation, moves: &[&Move]) -> Reservation {
    let now = clock::now(turn, after.hotel);
    for left in moves.iter().filter_map(|planned| planned.left) {
        rooms::mark_dirty(turn, after.hotel, left);
    }
    let stays: Vec<_> = moves.iter().map(|planned| planned.new.number).collect();
    super::choice::record_each(&mut after, &stays, now, TimelineEvent::RoomAssigned);
    save(turn, after, now)
}

/// Refuses a room that is out of order, or occupied by a stay other than `own`, on any night in
/// `from..until`. A closed room accepts only a stay from the portal that closed it.
///
/// In a swap with `partner`, returns the stays that have to make way.
pub(in crate::booking) fn require_free(
    turn: &Turn<'_>,
    room: &Room,
    (from, until): (Date, Date),
    own: Option<(ReservationId, u16)>,
    partner: Option<(ReservationId, u16)>,
) -> Result<Vec<Row>, Refusal> {
    let can_displace = partner.is_some() && room.feeds.is_empty();
    let (displaced, others): (Vec<Row>, Vec<Row>) = stays_in(turn, room, from, until)
        .into_iter()
        .filter(|((.., id, number), _)| ![own, partner].contains(&Some((*id, *number))))
        .partition(|(_, segment)| can_displace && segment.is_movable());
    let out_of_order = (from.0..until.0).map(Date).find(|night| room.outage_on(*night).is_some());
    let mut closed = room.closed.within(Nights { from, to: until.plus_days(-1) });
    if !closed.is_empty()
        && let Some(reservation) = own.and_then(|(id, _)| find(turn, id))
    {
        closed = closed.without(&rooms::closures::closed_by_source(turn, room, &reservation.origin.source));
    }
    let first = others
        .iter()
        .map(|(_, segment)| segment.from.max(from))
        .chain(out_of_order)
        .chain(closed.each())
        .min();
    first.map_or(Ok(displaced), |night| Err(Refusal::RoomTaken { night }))
}

/// Guests in the house who have a room of another type than the booked one get that type for added nights too, if their room is free or
/// can be freed. Saving then gives them the room.
pub(in crate::booking) fn continue_upgrades(
    turn: &mut Turn<'_>,
    reservation: &mut Reservation,
    posting: Posting,
) {
    for index in 0..reservation.stays.len() {
        let Some(stay) = with_continued_upgrade(turn, reservation, &reservation.stays[index]) else {
            continue;
        };
        let mut after = reservation.clone();
        after.stays[index] = stay;
        let released = room_nights::of_reservation(reservation);
        let wanted = room_nights::of_reservation(&after);
        if room_nights::check_exchange(turn, after.origin.block, &released, &wanted, posting.today).is_ok() {
            room_nights::exchange(turn, reservation, &released, &wanted, posting.now);
            *reservation = after;
        }
    }
}

fn with_continued_upgrade(turn: &Turn<'_>, reservation: &Reservation, stay: &Stay) -> Option<Stay> {
    let kept = stay.nights.iter().rposition(|night| night.room.is_some())? + 1;
    let (last, added) = (stay.nights[kept - 1], stay.nights.get(kept)?);
    if stay.state != StayState::InHouse || last.upgrade.is_none() || last.room_type != added.room_type {
        return None;
    }
    let room = turn.get(&ROOMS, &(reservation.hotel, last.room?))?;
    // As in a swap, stays that were assigned automatically make way.
    let own = Some((reservation.id, stay.number));
    require_free(turn, &room, (added.date, stay.check_out()), own, own).ok()?;
    let mut continued = stay.clone();
    continued.nights[kept..].iter_mut().for_each(|night| night.upgrade = last.upgrade);
    Some(continued)
}

/// Assigns a room to a stay from the night `from` onwards. `None` returns the stay to automatic assignment.
pub(in crate::booking) fn put_into(stay: &mut Stay, room: Option<&Room>, from: Date) {
    stay.is_room_locked = room.is_some();
    for night in stay.nights.iter_mut().filter(|night| night.date >= from) {
        night.room = room.map(|room| room.id).or(night.room.filter(|_| night.upgrade.is_none()));
        night.upgrade = room.map(|room| room.room_type).filter(|room_type| *room_type != night.room_type);
    }
}
