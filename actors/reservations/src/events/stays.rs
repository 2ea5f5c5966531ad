//! Derives the events of individual stays by comparing a reservation before and after a change. They cover a
//! stay from its arrival, or from the choice of its room by staff, to its end.

use std::collections::BTreeSet;

use contracts::events::{Change, EventObject, EventType};
use contracts::reservations::{Night, Reservation, Stay, StayStatus};
use domain::{Date, ReservationId};
use protocol::Timestamp;

use super::doors::{LocalTime, periods};
use crate::frame::clock::HotelClock;
use crate::frame::{clock, zone};
use crate::records::timer::Timer;
use crate::records::{RESERVATIONS, ROOM_TYPES, ROOMS};
use crate::{Turn, events};

/// Publishes the stay events of a reservation that was written. They go in a separate message, because rooms
/// are assigned only during the write.
pub(crate) fn publish(
    turn: &mut Turn<'_>,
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
        let has_other_nights =
            || old.is_some_and(|(old, _)| !are_same_rooms(old, stay) || old.moved != stay.moved);
        let old_doors = before.zip(old).map(|(before, old)| periods(before, old)).unwrap_or_default();
        let has_other_doors = old_doors != periods(after, (stay, status));
        let was_in_house = was == StayStatus::InHouse;
        let kind = match status {
            StayStatus::InHouse if !was_in_house => EventType::StayCheckedIn,
            StayStatus::InHouse if has_other_nights() => EventType::StayUpdated,
            StayStatus::Expected if has_other_doors => EventType::StayUpdated,
            // Stays that were over before their import have no events.
            _ if status == was || old.is_none() => continue,
            StayStatus::Departed => EventType::StayCheckedOut,
            StayStatus::NoShow => EventType::StayNoShow,
            StayStatus::Cancelled if was_in_house || has_other_doors || after.stay(stay.number).is_none() => {
                EventType::StayCancelled
            }
            StayStatus::Expected if was != StayStatus::Cancelled => EventType::StayUpdated,
            StayStatus::Expected | StayStatus::InHouse | StayStatus::Cancelled => continue,
        };
        let has_room = was_in_house || matches!(status, StayStatus::InHouse | StayStatus::Departed);
        changes.push(Change { kind, object: object(turn, after, (stay, status), has_room, now) });
    }
    if !changes.is_empty() {
        events::publish(turn, after.hotel, now, changes);
        schedule_moves(turn, before, after);
    }
}

/// The events for a reservation's stays that only staff can move, after one of them has got or lost a room by itself.
pub(crate) fn of_assignment(turn: &Turn<'_>, reservation: &Reservation, now: Timestamp) -> Vec<Change> {
    let is_fixed = |(stay, status): &(&Stay, StayStatus)| {
        *status == StayStatus::InHouse || (*status == StayStatus::Expected && stay.is_room_locked)
    };
    let updated = |stay: (&Stay, StayStatus)| Change {
        kind: EventType::StayUpdated,
        object: object(turn, reservation, stay, stay.1 == StayStatus::InHouse, now),
    };
    reservation.all_stays().filter(is_fixed).map(updated).collect()
}

/// Sets a timer for each later day on which guests in the house move, unless the stored version `before` has set it.
pub(crate) fn schedule_moves(turn: &mut Turn<'_>, before: Option<&Reservation>, after: &Reservation) {
    let days =
        |reservation: &Reservation| reservation.all_stays().flat_map(moving_days).collect::<BTreeSet<_>>();
    for date in days(after).difference(&before.map(days).unwrap_or_default()) {
        schedule(turn, after, *date);
    }
}

/// Returns whether the day is still to come.
fn schedule(turn: &mut Turn<'_>, reservation: &Reservation, date: Date) -> bool {
    let clock = HotelClock::new(turn, reservation.hotel);
    let local = local_time(turn, reservation, clock.now);
    let begins_at = local.times.day_end.on(date, &local.zone);
    if begins_at > clock.now {
        clock.schedule(turn, begins_at, reservation.id, Timer::AnnounceMoves(reservation.id, date));
    }
    begins_at > clock.now
}

/// Publishes the stays that still move on this date. The reservation does not change.
pub(crate) fn announce_moves(turn: &mut Turn<'_>, id: ReservationId, date: Date) {
    let Some(reservation) = turn.get(&RESERVATIONS, &id) else { return };
    // The hotel may have moved the end of its day.
    if schedule(turn, &reservation, date) {
        return;
    }
    let now = clock::now(turn, reservation.hotel);
    let moving = reservation.all_stays().filter(|stay| moving_days(*stay).contains(&date));
    let changes: Vec<_> = moving
        .map(|stay| Change {
            kind: EventType::StayUpdated,
            object: object(turn, &reservation, stay, true, now),
        })
        .collect();
    if !changes.is_empty() {
        events::publish(turn, reservation.hotel, now, changes);
    }
}

/// The days on which a stay in house leaves a room for another one, or for none.
fn moving_days((stay, status): (&Stay, StayStatus)) -> Vec<Date> {
    let moves =
        stay.nights.windows(2).filter(|two| status == StayStatus::InHouse && two[0].room != two[1].room);
    moves.map(|two| two[1].date).collect()
}

fn are_same_rooms(one: &Stay, other: &Stay) -> bool {
    let room = |night: &Night| (night.date, night.room);
    one.nights.iter().map(room).eq(other.nights.iter().map(room))
}

fn local_time(turn: &Turn<'_>, reservation: &Reservation, now: Timestamp) -> LocalTime {
    let facts =
        turn.get(&ROOM_TYPES, &reservation.room_type()).expect("a reservation's room type is never removed");
    LocalTime { times: facts.times, zone: zone::in_turn(turn, &facts.time_zone), now }
}

fn object(
    turn: &Turn<'_>,
    reservation: &Reservation,
    stay: (&Stay, StayStatus),
    shows_room: bool,
    now: Timestamp,
) -> EventObject {
    let find_room = |room| turn.get(&ROOMS, &(reservation.hotel, room));
    let local = local_time(turn, reservation, now);
    EventObject::Stay(Box::new(local.progress(reservation, stay, shows_room, find_room)))
}
