//! The allowance for overbooking of a room type.

use contracts::reservations::{CalendarChange, GetNightAudit, Nights, Refusal, SetCalendar};

use crate::change_stay::check;
use crate::common::*;

const DAY: &str = "2026-12-24";

/// Two doubles, and an allowance of two more.
fn with_allowance() -> ReservationBench {
    let mut hotel = hotel();
    hotel.room_types[0].overbooking_max = 2;
    open_with(hotel)
}

fn doubles_left(bench: &ReservationBench) -> u32 {
    offers(bench, nights(DAY, 1), 2, 1).unwrap().first().map_or(0, |offer| offer.rooms_left)
}

fn oversold(bench: &ReservationBench) -> Vec<u32> {
    let audit = bench.call(&staff(hotel().id), GetNightAudit { hotel: hotel().id }).unwrap();
    audit.overbookings.iter().map(|night| night.rooms).collect()
}

fn set_rooms(bench: &ReservationBench, rooms: u32) -> Result<(), Refusal> {
    let night = Nights { from: date(DAY), to: date(DAY) };
    let change = CalendarChange { rooms: Some(Some(rooms)), ..CalendarChange::default() };
    bench
        .call(&administrator(), SetCalendar::one(hotel().id, hotel().room_types[0].id, night, change))
        .map(drop)
}

#[test]
fn a_night_is_oversold_up_to_the_allowance() {
    let bench = with_allowance();
    let early = quote(&bench, nights(DAY, 1), 1);
    for (left, beyond_the_rooms) in [(4, vec![]), (3, vec![]), (2, vec![1]), (1, vec![2])] {
        assert_eq!(doubles_left(&bench), left);
        confirmed(&bench, &user("ann"), nights(DAY, 1));
        assert_eq!(oversold(&bench), beyond_the_rooms);
    }
    assert_eq!(hold(&bench, &user("bob"), early), Err(Refusal::SoldOut { night: date(DAY) }));
    check(&bench);
}

#[test]
fn a_night_without_rooms_is_not_sold() {
    let bench = with_allowance();
    set_rooms(&bench, 0).unwrap();
    assert_eq!(doubles_left(&bench), 0);
}

#[test]
fn the_rooms_can_be_lowered_within_the_allowance_and_the_allowance_at_any_time() {
    let bench = with_allowance();
    let booked = [(); 3].map(|()| confirmed(&bench, &user("ann"), nights(DAY, 1)));
    assert!(matches!(set_rooms(&bench, 0), Err(Refusal::InventoryBelowTaken { taken: 3, .. })));
    let lower = |rooms, overbooking_max| {
        let changed = change_hotel(&bench, |hotel| {
            (hotel.room_types[0].rooms, hotel.room_types[0].overbooking_max) = (rooms, overbooking_max);
        });
        check(&bench);
        changed.is_ok()
    };
    assert_eq!([lower(1, 1), lower(1, 2), lower(1, 0)], [false, true, true]);
    assert_eq!((doubles_left(&bench), oversold(&bench)), (0, vec![2]));
    cancel(&bench, &user("ann"), booked[0].id).unwrap();
    assert_eq!((doubles_left(&bench), oversold(&bench)), (0, vec![1]));
    check(&bench);
}
