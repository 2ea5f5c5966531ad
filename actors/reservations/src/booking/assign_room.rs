//! Staff chooses the numbered room of a stay, for all its nights or from one of them on.

use contracts::HotelTask;
use contracts::reservations::{AssignRoom, InvalidField, Refusal, Reservation, Status, TimelineEvent};
use domain::Date;
use group::Turn;

use super::{find_expected, find_visible, record, save};
use crate::folio::Posting;
use crate::inventory::taken;
use crate::rooms::assignment::stays_in;
use crate::state::ROOMS;
use crate::{Reservations, access, clock, rooms};

pub(crate) fn assign_room(
    turn: &mut Turn<'_, Reservations>,
    request: &AssignRoom,
) -> Result<Reservation, Refusal> {
    access::require(turn.caller(), find_visible(turn, request.reservation)?.hotel, HotelTask::Bookings)?;
    let before = find_expected(turn, request.reservation, request.expect)?;
    let (id, hotel, status) = (before.id, before.hotel, before.status());
    if status != Status::Confirmed && (status != Status::CheckedIn || request.room.is_none()) {
        return Err(Refusal::WrongStatus { status });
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
        let others = stays_in(turn, room, from, until)
            .into_iter()
            .filter(|((.., other, number), _)| (*other, *number) != (id, request.stay));
        let out_of_order = (from.0..until.0).map(Date).find(|night| room.outage_on(*night).is_some());
        if let Some(night) = others.map(|(_, segment)| segment.from.max(from)).chain(out_of_order).min() {
            return Err(Refusal::RoomTaken { night });
        }
    }
    let left = stay
        .night(today)
        .and_then(|night| night.room)
        .filter(|_| status == Status::CheckedIn && from == today);
    stay.is_room_locked = room.is_some();
    for night in stay.nights.iter_mut().filter(|night| night.date >= from) {
        night.room = request.room.or(night.room.filter(|_| night.upgrade.is_none()));
        night.upgrade =
            room.as_ref().map(|room| room.room_type).filter(|room_type| *room_type != night.room_type);
    }
    // A retry, because the first reply was lost.
    if after == before {
        return Ok(before);
    }
    let (released, wanted) = (taken::of_reservation(&before), taken::of_reservation(&after));
    taken::check(turn, &released, &wanted, today)?;
    // No writes above this line, no refusals below it.
    taken::exchange(turn, hotel, &released, &wanted, now);
    if let Some(left) = left.filter(|left| Some(*left) != request.room) {
        rooms::mark_dirty(turn, hotel, left);
    }
    record(&mut after, now, TimelineEvent::RoomAssigned);
    Ok(save(turn, after, now))
}
