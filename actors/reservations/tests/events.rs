//! The service's reports to the event feed.

use crate::common::*;
use crate::external::external;
use contracts::events::{Command, EventObject, EventType, Events};
use contracts::reservations::{
    AddRooms, CalendarChange, Condition, ExternalStatus, Nights, RecordReservations, RemoveRoom, SetCalendar,
    SetCondition, Source,
};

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
        AvailabilityUpdated, FolioLinesPosted, GuestCreated, HotelCreated, ReservationCancelled,
        ReservationConfirmed, ReservationCreated, ReservationExpired, ReservationUpdated,
    };
    let bench = open();
    assert_eq!(published(&bench), [(HotelCreated, vec![])]);
    let (ann, stay) = (user("ann"), nights("2026-12-24", 2));
    let held = hold(&bench, &ann, quote(&bench, stay, 1)).unwrap();
    assert_eq!(published(&bench), [(ReservationCreated, vec![]), (AvailabilityUpdated, vec![1, 1])]);
    open_payment(&bench, held.id, 7);
    assert_eq!(published(&bench), [(ReservationUpdated, vec![])]);
    pay(&bench, &held, 7);
    assert_eq!(
        published(&bench),
        [ReservationConfirmed, FolioLinesPosted, GuestCreated].map(|kind| (kind, vec![]))
    );
    cancel(&bench, &ann, held.id).unwrap();
    let mut cancelled = published(&bench);
    cancelled.sort();
    assert_eq!(
        cancelled,
        [(ReservationCancelled, vec![]), (AvailabilityUpdated, vec![2, 2]), (FolioLinesPosted, vec![])]
    );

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

/// The types of the events since the last call that begin with `object`.
fn types_of(bench: &ReservationBench, object: &str) -> Vec<&'static str> {
    published(bench)
        .into_iter()
        .map(|(kind, _)| kind.as_str())
        .filter_map(|name| name.strip_prefix(object))
        .collect()
}

fn record(bench: &ReservationBench, source: Source, status: ExternalStatus) -> domain::ReservationId {
    // From today on, because the guests of some have arrived.
    let one = external(source, status, nights("2026-11-23", 1), 9_000, 0);
    if matches!(one.source, Source::Channel { .. }) {
        return crate::external::revise(bench, one).reservation.unwrap();
    }
    let reservations = vec![one];
    let request = RecordReservations { hotel: hotel().id, reservations };
    bench.call(&staff(hotel().id), request).unwrap()[0].reservation
}

#[test]
fn a_reservation_from_elsewhere_reports_each_status_that_it_enters() {
    use ExternalStatus::{Cancelled, CheckedIn, CheckedOut, Confirmed, NoShow};
    let import = |id: &str| Source::Import { id: id.into(), name: None };
    let portal =
        |revision| Source::Channel { name: "portal".into(), id: "A".into(), revision, commission: 0 };
    let bench = open();
    for (source, status, expected) in [
        (portal(1), Confirmed, vec!["created", "confirmed"]),
        (portal(1), Confirmed, vec![]),
        (portal(2), Confirmed, vec!["updated"]),
        (portal(3), Cancelled, vec!["cancelled"]),
        (portal(4), Confirmed, vec!["confirmed"]),
        (import("a"), Confirmed, vec!["created", "confirmed"]),
        (import("b"), CheckedIn, vec!["created", "confirmed", "checked_in"]),
        (import("c"), CheckedOut, vec!["created", "confirmed", "checked_out"]),
        (import("d"), NoShow, vec!["created", "confirmed", "no_show"]),
        (import("e"), Cancelled, vec!["created", "cancelled"]),
    ] {
        record(&bench, source.clone(), status);
        assert_eq!(types_of(&bench, "reservation."), expected, "{source:?}");
    }
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn rooms_report_their_changes_and_so_does_a_guest_in_the_house_who_gets_one() {
    let (bench, clerk, hotel) = (open(), staff(hotel().id), hotel());
    let add = |number: &str, nth: usize| {
        let rooms = vec![(number.to_owned(), hotel.room_types[nth].id)];
        bench.call(&clerk, AddRooms { hotel: hotel.id, rooms }).unwrap()[0].id
    };
    let room = add("1", 0);
    bench
        .call(&clerk, SetCondition { hotel: hotel.id, room, condition: Condition::Dirty, expect: None })
        .unwrap();
    bench.call(&clerk, RemoveRoom { hotel: hotel.id, room, expect: None }).unwrap();
    assert_eq!(types_of(&bench, "room."), ["created", "updated", "deleted"]);

    let guest = record(&bench, Source::Import { id: "a".into(), name: None }, ExternalStatus::CheckedIn);
    published(&bench);
    add("2", 1);
    assert_eq!(types_of(&bench, "reservation."), ["updated"]);
    assert_eq!(read(&bench, &clerk, guest).unwrap().version, 2);
    assert_eq!(bench.violations(), [] as [String; 0]);
}
