//! The service's reports to the event feed.

use crate::common::*;
use contracts::events::{Command, EventObject, EventType, Events};
use contracts::reservations::{CalendarChange, Nights, SetCalendar};

/// The types of the events since the last call, and the rooms left on the nights of each.
fn published(bench: &ReservationBench) -> Vec<(EventType, Vec<u32>)> {
    let changes = bench.sent::<Events>().into_iter().flat_map(|command| match command {
        Command::Publish(publish) => publish.changes,
        other => panic!("{other:?}"),
    });
    let left = |object| match object {
        EventObject::Availability(availability) => availability.rooms_left,
        _ => Vec::new(),
    };
    changes.map(|change| (change.kind, left(change.object))).collect()
}

#[test]
fn a_booking_reports_its_status_and_the_rooms_that_are_left() {
    use EventType::{
        AvailabilityUpdated, HotelCreated, ReservationCancelled, ReservationConfirmed, ReservationCreated,
        ReservationExpired, ReservationUpdated,
    };
    let bench = open();
    assert_eq!(published(&bench), [(HotelCreated, vec![])]);
    let (ann, stay) = (user("ann"), nights("2026-12-24", 2));
    let held = hold(&bench, &ann, quote(&bench, stay, 1)).unwrap();
    assert_eq!(published(&bench), [(ReservationCreated, vec![]), (AvailabilityUpdated, vec![1, 1])]);
    open_payment(&bench, held.id, 7);
    assert_eq!(published(&bench), [(ReservationUpdated, vec![])]);
    pay(&bench, &held, 7);
    assert_eq!(published(&bench), [(ReservationConfirmed, vec![])]);
    cancel(&bench, &ann, held.id).unwrap();
    let mut cancelled = published(&bench);
    cancelled.sort();
    assert_eq!(cancelled, [(ReservationCancelled, vec![]), (AvailabilityUpdated, vec![2, 2])]);

    hold(&bench, &ann, quote(&bench, stay, 1)).unwrap();
    published(&bench);
    bench.advance_secs(3600);
    let mut expired = published(&bench);
    expired.sort();
    assert_eq!(expired, [(ReservationExpired, vec![]), (AvailabilityUpdated, vec![2, 2])]);
}

#[test]
fn changes_of_the_calendar_report_what_has_changed() {
    let bench = open();
    published(&bench);
    let room = hotel().room_types.remove(0);
    let set = |change| {
        let nights = Nights { from: date("2026-12-24"), to: date("2026-12-25") };
        let request = SetCalendar::one(hotel().id, room.id, nights, change);
        bench.call(&administrator(), request).unwrap();
        published(&bench)
    };
    let rooms = CalendarChange { rooms: Some(Some(9)), ..CalendarChange::default() };
    assert_eq!(set(rooms), [(EventType::AvailabilityUpdated, vec![9, 9])]);
    let closed = CalendarChange { stop_sell: Some(true), ..CalendarChange::default() };
    assert_eq!(set(closed), [(EventType::AvailabilityUpdated, vec![0, 0])]);
    let prices = vec![(room.rate_plans[0].id, Some(9_900))];
    let price = CalendarChange { prices, ..CalendarChange::default() };
    assert_eq!(set(price), [(EventType::RatesUpdated, vec![])]);
}
