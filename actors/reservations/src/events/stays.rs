//! Derives the events of individual stays by comparing a reservation before and after a change. They cover a
//! stay from arrival to its end.

use contracts::events::{Change, EventObject, EventType, StayProgress};
use contracts::reservations::{Reservation, Stay, StayStatus};
use group::Turn;
use protocol::Timestamp;

use crate::state::{ROOM_TYPES, ROOMS};
use crate::{Reservations, events, zone};

/// Publishes the stay events of a reservation that was written. They go in a separate message, because rooms
/// are assigned only during the write.
pub(crate) fn publish(
    turn: &mut Turn<'_, Reservations>,
    before: Option<&Reservation>,
    after: &Reservation,
    now: Timestamp,
) {
    if !after.was_confirmed() {
        return;
    }
    // A change on the day of arrival can leave a room without a night.
    let is_gone =
        |(old, _): &(&Stay, StayStatus)| after.all_stays().all(|(stay, _)| stay.number != old.number);
    let gone = before.into_iter().flat_map(Reservation::all_stays).filter(is_gone);
    let mut changes = Vec::new();
    for (stay, status) in after.all_stays().chain(gone.map(|(old, _)| (old, StayStatus::Cancelled))) {
        let old = before.and_then(|before| before.all_stays().find(|(old, _)| old.number == stay.number));
        let was = old.map_or(StayStatus::Expected, |(_, was)| was);
        let has_other_nights = || old.is_some_and(|(old, _)| !are_same_rooms(old, stay));
        let was_in_house = was == StayStatus::InHouse;
        let kind = match status {
            StayStatus::InHouse if !was_in_house => EventType::StayCheckedIn,
            StayStatus::InHouse if has_other_nights() => EventType::StayUpdated,
            // Stays that were over before their import have no events.
            _ if status == was || old.is_none() => continue,
            StayStatus::Departed => EventType::StayCheckedOut,
            StayStatus::NoShow => EventType::StayNoShow,
            StayStatus::Cancelled if was_in_house || after.stay(stay.number).is_none() => {
                EventType::StayCancelled
            }
            StayStatus::Expected if was != StayStatus::Cancelled => EventType::StayUpdated,
            StayStatus::Expected | StayStatus::InHouse | StayStatus::Cancelled => continue,
        };
        // Before arrival the room can still change, so it is not shown to the booking's owner.
        let has_room = was_in_house || matches!(status, StayStatus::InHouse | StayStatus::Departed);
        changes.push(Change { kind, object: object(turn, after, (stay, status), has_room, now) });
    }
    if !changes.is_empty() {
        events::publish(turn, after.hotel, now, changes);
    }
}

/// The events for a reservation's in-house stays, after automatic assignment has given one of them a room.
pub(crate) fn of_assignment(
    turn: &Turn<'_, Reservations>,
    reservation: &Reservation,
    now: Timestamp,
) -> Vec<Change> {
    let in_house = reservation.all_stays().filter(|(_, status)| *status == StayStatus::InHouse);
    in_house
        .map(|stay| Change {
            kind: EventType::StayUpdated,
            object: object(turn, reservation, stay, true, now),
        })
        .collect()
}

fn are_same_rooms(one: &Stay, other: &Stay) -> bool {
    let rooms = |stay: &Stay| stay.nights.iter().map(|night| (night.date, night.room)).collect::<Vec<_>>();
    rooms(one) == rooms(other)
}

fn object(
    turn: &Turn<'_, Reservations>,
    of: &Reservation,
    (stay, status): (&Stay, StayStatus),
    has_room: bool,
    now: Timestamp,
) -> EventObject {
    let facts = turn.get(&ROOM_TYPES, &of.room_type()).expect("a reservation's room type is never removed");
    let today = facts.times.business_date(&zone::in_turn(turn, &facts.time_zone), now);
    let night = stay.night_around(today);
    let room = night.room.filter(|_| has_room).and_then(|room| turn.get(&ROOMS, &(of.hotel, room)));
    EventObject::Stay(Box::new(StayProgress {
        reservation: of.id,
        version: of.version,
        hotel: of.hotel,
        owner: of.booker.owner.subject().into_owned(),
        stay: (stay, status).into(),
        room_type: room.as_ref().map_or(night.room_type, |room| room.room_type),
        room: room.map(|room| (room.id, room.number)),
    }))
}
