//! A door lock learns each room of a stay from its events, or from the list of doors.

use contracts::events::{Command, EventObject, EventType, Events, StayProgress, Viewer};
use contracts::reservations::{
    AssignRoom, CheckIn, CheckOut, ListDoorAccess, ListRooms, Refusal, Reservation, SwapRooms, SwappedStay,
};
use contracts::scope;
use domain::RoomId;
use protocol::{Principal, Timestamp};

use crate::common::*;
use crate::rooms::{clerk, with_rooms};

const DAYS: [&str; 3] = ["2026-12-24", "2026-12-25", "2026-12-26"];

fn book(bench: &ReservationBench) -> Reservation {
    confirmed(bench, &client("agency"), nights(DAYS[0], 3))
}

fn assign(bench: &ReservationBench, of: &Reservation, room: Option<RoomId>, from: Option<&str>) {
    let request = AssignRoom { reservation: of.id, expect: None, stay: 1, room, from: from.map(date) };
    bench.call(&clerk(), request).unwrap();
}

/// The events of stays since the last call.
fn events(bench: &ReservationBench) -> Vec<(EventType, StayProgress)> {
    let changes = bench.sent::<Events>().into_iter().flat_map(|command| match command {
        Command::Publish(publish) => publish.changes,
        _ => Vec::new(),
    });
    let of_stays = changes.filter_map(|change| match change.object {
        EventObject::Stay(stay) => Some((change.kind, *stay)),
        _ => None,
    });
    of_stays.collect()
}

/// Each as its type, its room today, and the numbers of its doors.
fn summary(bench: &ReservationBench) -> Vec<String> {
    let line = |(kind, stay): (EventType, StayProgress)| {
        let doors: Vec<_> = stay.doors.into_iter().map(|door| door.number).collect();
        format!("{kind} {} [{}]", stay.room.map_or("-".to_owned(), |room| room.1), doors.join(" "))
    };
    events(bench).into_iter().map(line).collect()
}

fn check_out_time(day: &str) -> Timestamp {
    let hotel = hotel();
    hotel.times.check_out.on(date(day), &jiff::tz::TimeZone::get(&hotel.time_zone).unwrap())
}

fn arrived() -> (ReservationBench, Vec<RoomId>, Reservation) {
    let (bench, rooms) = with_rooms();
    let booked = book(&bench);
    bench.set_now(at("2026-12-24T16:00:00Z"));
    bench.call(&clerk(), CheckIn::all(booked.id)).unwrap();
    assert_eq!(summary(&bench), ["stay.checked_in 1 [1]"]);
    (bench, rooms, booked)
}

#[test]
fn a_room_that_staff_chooses_is_a_door_before_the_arrival() {
    let (bench, rooms) = with_rooms();
    let booked = book(&bench);
    assert!(events(&bench).is_empty(), "an automatic room can still change");
    assign(&bench, &booked, Some(rooms[1]), None);
    let [(_, chosen)] = &events(&bench)[..] else { panic!("one event") };
    assert_eq!((chosen.doors[0].room, chosen.owner.as_str()), (rooms[1], ""));
    assign(&bench, &booked, None, None);
    assert_eq!(summary(&bench), ["stay.updated - []"]);
    assign(&bench, &booked, Some(rooms[0]), None);
    cancel(&bench, &client("agency"), booked.id).unwrap();
    assert_eq!(summary(&bench), ["stay.updated 1 [1]", "stay.cancelled - []"]);
}

#[test]
fn a_swap_has_an_event_for_each_stay() {
    let (bench, rooms) = with_rooms();
    let (one, other) = (book(&bench), book(&bench));
    let side =
        |of: &Reservation, room| SwappedStay { reservation: of.id, expect: None, stay: 1, room, from: None };
    bench.call(&clerk(), SwapRooms { one: side(&one, rooms[1]), other: side(&other, rooms[0]) }).unwrap();
    assert_eq!(summary(&bench), ["stay.updated 2 [2]", "stay.updated 1 [1]"]);
}

#[test]
fn a_planned_move_has_an_event_when_it_is_planned_and_on_its_day() {
    let (bench, rooms, booked) = arrived();
    assign(&bench, &booked, Some(rooms[1]), Some(DAYS[2]));
    let [(_, planned)] = &events(&bench)[..] else { panic!("one event") };
    let [old, new] = &planned.doors[..] else { panic!("{planned:?}") };
    assert_eq!((old.nights.to, new.nights.from), (date(DAYS[1]), date(DAYS[2])));
    // At check-out time, so that neither door also opens for the guests before or after.
    assert_eq!([old.closes_at, new.opens_at], [check_out_time(DAYS[2]); 2]);
    bench.advance_secs(24 * 3600);
    assert!(events(&bench).is_empty());
    bench.advance_secs(24 * 3600);
    assert_eq!(summary(&bench), ["stay.updated 2 [1 2]"]);
    bench.call(&clerk(), CheckOut::all(booked.id)).unwrap();
    assert!(events(&bench).iter().all(|(_, stay)| stay.doors.is_empty()));
}

#[test]
fn only_an_assignment_for_tonight_moves_the_guests_at_once() {
    let (bench, rooms, booked) = arrived();
    let first_switch = || {
        let (_, stay) = events(&bench).pop().expect("an event");
        [stay.doors[0].closes_at, stay.doors[1].opens_at]
    };
    assign(&bench, &booked, Some(rooms[1]), Some(DAYS[1]));
    let morning = at("2026-12-25T07:00:00Z");
    bench.advance_secs(15 * 3600);
    assign(&bench, &booked, Some(rooms[0]), Some(DAYS[2]));
    assert_eq!(first_switch(), [check_out_time(DAYS[1]); 2]);
    assign(&bench, &booked, Some(rooms[1]), Some(DAYS[2]));
    assert_eq!(first_switch(), [check_out_time(DAYS[1]); 2]);
    // The room that they were to get anyway, but now.
    assign(&bench, &booked, Some(rooms[1]), None);
    assert_eq!(first_switch(), [morning; 2]);
    bench.advance_secs(60);
    assign(&bench, &booked, Some(rooms[1]), None);
    assert!(events(&bench).is_empty(), "a retry changes nothing");
}

#[test]
fn guests_who_arrive_on_the_morning_of_their_move_get_the_new_door() {
    let (bench, rooms) = with_rooms();
    let booked = book(&bench);
    assign(&bench, &booked, Some(rooms[0]), None);
    assign(&bench, &booked, Some(rooms[1]), Some(DAYS[1]));
    let morning = at("2026-12-25T07:00:00Z");
    bench.set_now(morning);
    bench.call(&clerk(), CheckIn::all(booked.id)).unwrap();
    let (_, stay) = events(&bench).pop().unwrap();
    assert_eq!([stay.doors[0].closes_at, stay.doors[1].opens_at], [morning; 2]);
}

#[test]
fn a_room_is_occupied_as_long_as_its_door_opens_for_guests_who_move() {
    for moves_early in [false, true] {
        let (bench, rooms, booked) = arrived();
        let is_occupied = || bench.call(&clerk(), ListRooms { hotel: hotel().id }).unwrap()[0].is_occupied;
        assign(&bench, &booked, Some(rooms[1]), Some(DAYS[1]));
        bench.advance_secs(15 * 3600);
        assert!(is_occupied());
        if moves_early {
            assign(&bench, &booked, Some(rooms[1]), None);
        } else {
            bench.set_now(check_out_time(DAYS[1]));
        }
        assert!(!is_occupied());
    }
}

#[test]
fn a_move_that_was_called_off_has_no_event_on_its_day() {
    let (bench, rooms, booked) = arrived();
    assign(&bench, &booked, Some(rooms[1]), Some(DAYS[1]));
    assign(&bench, &booked, Some(rooms[0]), Some(DAYS[1]));
    bench.advance_secs(24 * 3600);
    assert_eq!(summary(&bench), ["stay.updated 1 [1 2]", "stay.updated 1 [1]"]);
}

#[test]
fn a_lock_lists_the_stays_with_doors_and_sees_their_events() {
    let (bench, rooms, booked) = arrived();
    let later = confirmed(&bench, &client("agency"), nights("2026-12-28", 1));
    let with = |scope: &str| Principal { scopes: vec![scope.to_owned()], ..clerk() };
    let list = |scope| bench.call(&with(scope), ListDoorAccess { hotel: hotel().id });
    let ids = || -> Result<Vec<_>, Refusal> {
        Ok(list(scope::STAYS_READ)?.into_iter().map(|stay| stay.reservation).collect())
    };
    assert_eq!(ids(), Ok(vec![booked.id]));
    assign(&bench, &later, Some(rooms[1]), None);
    assert_eq!(ids(), Ok(vec![booked.id, later.id]));
    let stay = EventObject::Stay(Box::new(events(&bench).remove(0).1));
    let lock = Viewer::of(&with(scope::STAYS_READ));
    assert!(lock.may_see(&stay) && !lock.may_see(&EventObject::Reservation(Box::new((&later).into()))));
}
