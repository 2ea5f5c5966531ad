//! Staff chooses the numbered room of a stay, for all its nights or from one of them on.

use contracts::reservations::{
    AssignRoom, InvalidField, Nights, Refusal, Reservation, Room, Status, Stay, StayState, TimelineEvent,
};
use contracts::scope;
use domain::{Date, ReservationId};
use group::Turn;

use crate::booking::{find_expected, find_visible, save};
use crate::folio::Posting;
use crate::inventory::taken;
use crate::rooms::assignment::stays_in;
use crate::state::ROOMS;
use crate::{Reservations, access, clock, rooms};

pub(crate) fn assign_room(
    turn: &mut Turn<'_, Reservations>,
    request: &AssignRoom,
) -> Result<Reservation, Refusal> {
    access::require(turn.caller(), find_visible(turn, request.reservation)?.hotel, scope::DESK_WRITE)?;
    let before = find_expected(turn, request.reservation, request.expect)?;
    let (id, hotel, status) = (before.id, before.hotel, before.status());
    if !matches!(status, Status::Confirmed | Status::CheckedIn) {
        return Err(Refusal::WrongStatus { status });
    }
    let state = before.stay(request.stay).ok_or(Refusal::NoSuchStay)?.state;
    if state.has_ended() || (state == StayState::InHouse && request.room.is_none()) {
        return Err(Refusal::WrongStayStatus { status: state.status() });
    }
    let now = clock::now(turn, hotel);
    let today = Posting::at(turn, &before, now).today;
    let room =
        request.room.map(|room| turn.get(&ROOMS, &(hotel, room)).ok_or(Refusal::NoSuchRoom)).transpose()?;
    let mut after = before.clone();
    let stay = after.stays.iter_mut().find(|stay| stay.number == request.stay).ok_or(Refusal::NoSuchStay)?;
    let (first_open, until) = (stay.check_in().max(today), stay.check_out());
    let from = request.from.unwrap_or(first_open);
    if !(first_open..until).contains(&from) {
        return Err(Refusal::Invalid(InvalidField::FirstNight));
    }
    if let Some(room) = &room {
        require_free(turn, room, from, until, Some((id, request.stay)))?;
    }
    let left = stay
        .night(today)
        .and_then(|night| night.room)
        .filter(|_| state == StayState::InHouse && from == today);
    put_into(stay, room.as_ref(), from);
    // A retry, because the first reply was lost.
    if after == before {
        return Ok(before);
    }
    let (released, wanted) = (taken::of_reservation(&before), taken::of_reservation(&after));
    taken::check_exchange(turn, before.block, &released, &wanted, today)?;
    // No writes above this line, no refusals below it.
    taken::exchange(turn, &before, &released, &wanted, now);
    if let Some(left) = left.filter(|left| Some(*left) != request.room) {
        rooms::mark_dirty(turn, hotel, left);
    }
    super::choice::record_each(&mut after, &[request.stay], now, TimelineEvent::RoomAssigned);
    Ok(save(turn, after, now))
}

/// Refuses a room that is out of order, or has another stay than `own`, on a night from `from` to before `until`. A closed room
/// only takes a stay of the portal that has closed it.
pub(in crate::booking) fn require_free(
    turn: &Turn<'_, Reservations>,
    room: &Room,
    from: Date,
    until: Date,
    own: Option<(ReservationId, u16)>,
) -> Result<(), Refusal> {
    let others = stays_in(turn, room, from, until)
        .into_iter()
        .filter(|((.., id, number), _)| Some((*id, *number)) != own);
    let out_of_order = (from.0..until.0).map(Date).find(|night| room.outage_on(*night).is_some());
    let mut closed = room.closed.within(Nights { from, to: until.plus_days(-1) });
    if !closed.is_empty()
        && let Some(found) = own.and_then(|(id, _)| crate::booking::find(turn, id))
    {
        closed = closed.without(&rooms::closures::of_source(turn, room, &found.source));
    }
    let first =
        others.map(|(_, segment)| segment.from.max(from)).chain(out_of_order).chain(closed.each()).min();
    first.map_or(Ok(()), |night| Err(Refusal::RoomTaken { night }))
}

/// Gives a stay a room from a night on. Without one, the room is assigned automatically again.
pub(in crate::booking) fn put_into(stay: &mut Stay, room: Option<&Room>, from: Date) {
    stay.is_room_locked = room.is_some();
    for night in stay.nights.iter_mut().filter(|night| night.date >= from) {
        night.room = room.map(|room| room.id).or(night.room.filter(|_| night.upgrade.is_none()));
        night.upgrade = room.map(|room| room.room_type).filter(|room_type| *room_type != night.room_type);
    }
}
