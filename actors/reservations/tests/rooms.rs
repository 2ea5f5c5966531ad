//! Numbered rooms: assignment, moves, periods out of order and housekeeping.

use contracts::HotelRole;
use contracts::reservations::{
    AddOutage, AddRooms, AssignRoom, AuditTask, CalendarChange, CheckIn, CheckOut, Condition, DeskAction,
    EndOutage, GetNightAudit, GetRooms, GetTapeChart, ListRooms, Nights, NoShow, Refusal, Reservation,
    RoomWarning, SetCalendar, SetCondition, SwapRooms, SwappedStay, Undo,
};
use domain::{Date, RoomId, StayDates};
use proptest::prelude::*;
use protocol::Principal;

use crate::change_stay::change;
use crate::common::*;

pub fn clerk() -> Principal {
    staff(hotel().id)
}

/// The doubles 1 and 2, and the single 3.
pub fn with_rooms() -> (ReservationBench, Vec<RoomId>) {
    let (bench, hotel) = (open(), hotel());
    let rooms = [("1", 0), ("2", 0), ("3", 1)]
        .map(|(number, nth)| (number.to_owned(), hotel.room_types[nth].id))
        .into();
    let added = bench.call(&clerk(), AddRooms { hotel: hotel.id, rooms }).unwrap();
    (bench, added.iter().map(|room| room.id).collect())
}

fn book(bench: &ReservationBench, stay: StayDates) -> Reservation {
    confirmed(bench, &client("agency"), stay)
}

/// The index of the room of each night.
pub fn rooms_of(bench: &ReservationBench, rooms: &[RoomId], booked: &Reservation) -> Vec<usize> {
    assert_eq!(bench.violations(), [] as [String; 0]);
    let now = read(bench, &clerk(), booked.id).unwrap();
    now.nights().filter_map(|night| rooms.iter().position(|room| Some(*room) == night.room)).collect()
}

fn assign(
    bench: &ReservationBench,
    booked: &Reservation,
    room: RoomId,
    from: Option<&str>,
) -> Result<Reservation, Refusal> {
    bench.call(
        &clerk(),
        AssignRoom { reservation: booked.id, expect: None, stay: 1, room: Some(room), from: from.map(date) },
    )
}

#[test]
fn a_room_is_never_given_twice_and_an_upgrade_keeps_the_price() {
    let (bench, rooms) = with_rooms();
    let (one, other) = (book(&bench, nights("2026-11-24", 3)), book(&bench, nights("2026-11-25", 2)));
    assert_eq!((rooms_of(&bench, &rooms, &one), rooms_of(&bench, &rooms, &other)), (vec![0; 3], vec![1; 2]));
    assert_eq!(assign(&bench, &one, rooms[1], None), Err(Refusal::RoomTaken { night: date("2026-11-25") }));
    let moved = assign(&bench, &one, rooms[2], Some("2026-11-26")).unwrap();
    assert_eq!((rooms_of(&bench, &rooms, &one), moved.total()), (vec![0, 0, 2], one.total()));
    let taken = [0, 1].map(|nth| taken(&bench, hotel().room_types[nth].id, date("2026-11-26")));
    assert_eq!(taken, [1, 1]);
    cancel(&bench, &clerk(), one.id).unwrap();
    assert_eq!(bench.violations(), [] as [String; 0]);
}

fn swap(bench: &ReservationBench, sides: [(&Reservation, u16, RoomId); 2]) -> Result<Reservation, Refusal> {
    let [one, other] = sides.map(|(booked, stay, room)| SwappedStay {
        reservation: booked.id,
        expect: None,
        stay,
        room,
        from: None,
    });
    bench.call(&clerk(), SwapRooms { one, other })
}

#[test]
fn guests_swap_rooms_of_different_types_in_a_full_house() {
    let (bench, rooms) = with_rooms();
    let stay = nights("2026-11-24", 3);
    let single = assign(&bench, &book(&bench, stay), rooms[2], None).unwrap();
    let (double, third) = (book(&bench, stay), book(&bench, stay));
    bench.set_now(at("2026-11-24T15:00:00Z"));
    for booked in [&single, &double] {
        bench.call(&clerk(), CheckIn::all(booked.id)).unwrap();
    }
    bench.set_now(at("2026-11-25T15:00:00Z"));
    let sides = [(&double, 1, rooms[2]), (&single, 1, rooms[0])];
    let swapped = swap(&bench, sides).unwrap();
    assert_eq!(swap(&bench, sides).as_ref(), Ok(&swapped), "a retry changes nothing");
    let after = [&double, &single, &third].map(|booked| rooms_of(&bench, &rooms, booked));
    assert_eq!(after, [[0, 2, 2], [2, 0, 0], [1, 1, 1]]);
    assert_eq!(swapped.total(), double.total());
}

#[test]
fn an_automatically_assigned_arrival_makes_way_for_a_swap() {
    let (bench, rooms) = with_rooms();
    let [short, long, next] = [("2026-11-24", 1), ("2026-11-24", 2), ("2026-11-25", 20)]
        .map(|(from, count)| book(&bench, nights(from, count)));
    assert_eq!(rooms_of(&bench, &rooms, &next), [0; 20]);
    swap(&bench, [(&short, 1, rooms[1]), (&long, 1, rooms[0])]).unwrap();
    let after = [&short, &long, &next].map(|booked| rooms_of(&bench, &rooms, booked));
    assert_eq!(after, [vec![1], vec![0, 0], vec![1; 20]]);
}

#[test]
fn a_swap_that_does_not_fit_moves_nobody() {
    let (bench, rooms) = with_rooms();
    let [short, long, next] = [("2026-11-24", 1), ("2026-11-24", 2), ("2026-11-25", 1)]
        .map(|(from, count)| book(&bench, nights(from, count)));
    assign(&bench, &next, rooms[0], None).unwrap();
    let taken = |night| Refusal::RoomTaken { night: date(night) };
    for (other, refusal) in [
        ((&long, 1, rooms[0]), taken("2026-11-25")),
        ((&long, 1, rooms[1]), taken("2026-11-24")),
        ((&next, 1, rooms[0]), taken("2026-11-24")),
    ] {
        assert_eq!(swap(&bench, [(&short, 1, rooms[1]), other]), Err(refusal));
    }
    assert_eq!(swap(&bench, [(&short, 1, rooms[0]), (&short, 1, rooms[2])]), Err(Refusal::NoSuchStay));
    let after = [&short, &long, &next].map(|booked| rooms_of(&bench, &rooms, booked));
    assert_eq!(after, [vec![0], vec![1, 1], vec![0]]);
}

#[test]
fn guests_in_the_house_keep_their_room_when_they_stay_longer() {
    let (bench, rooms) = with_rooms();
    let (staying, next) = (book(&bench, nights("2026-11-24", 1)), book(&bench, nights("2026-11-25", 2)));
    assert_eq!(rooms_of(&bench, &rooms, &next), [0, 0]);
    bench.set_now(at("2026-11-24T15:00:00Z"));
    let staying = bench.call(&clerk(), CheckIn::all(staying.id)).unwrap();
    change(&bench, &clerk(), &staying, nights("2026-11-24", 2), 1).unwrap();
    assert_eq!(
        (rooms_of(&bench, &rooms, &staying), rooms_of(&bench, &rooms, &next)),
        (vec![0, 0], vec![1, 1])
    );
}

#[test]
fn a_stay_gets_the_room_with_the_smallest_gap_before_it_and_then_after_it() {
    // The nights in room 2, and the room of a stay on the 14th and 15th. Room 1 is taken on the 11th and the 19th.
    for (taken, expected) in [
        (["2026-12-12", "2026-12-21"], 1),
        (["2026-12-10", "2026-12-16"], 0),
        (["2026-12-11", "2026-12-17"], 1),
        (["2026-12-11", "2026-12-19"], 0),
        (["2026-12-13", "2026-12-15"], 0),
    ] {
        let (bench, rooms) = with_rooms();
        for (room, days) in [(rooms[0], ["2026-12-11", "2026-12-19"]), (rooms[1], taken)] {
            let booked = days.map(|day| book(&bench, nights(day, 1)));
            booked.iter().for_each(|one| drop(assign(&bench, one, room, None).unwrap()));
        }
        let booked = book(&bench, nights("2026-12-14", 2));
        assert_eq!(rooms_of(&bench, &rooms, &booked), [expected; 2], "{taken:?}");
    }
}

#[test]
fn a_stay_that_fits_no_vacancy_moves_another() {
    let (bench, rooms) = with_rooms();
    let (first, second) = (book(&bench, nights("2026-11-24", 1)), book(&bench, nights("2026-11-25", 1)));
    assign(&bench, &first, rooms[1], None).unwrap();
    let both = book(&bench, nights("2026-11-24", 2));
    assert_eq!((rooms_of(&bench, &rooms, &both), rooms_of(&bench, &rooms, &second)), (vec![0, 0], vec![1]));
}

#[test]
fn a_long_stay_that_changes_places_with_two_short_ones_takes_all_its_nights() {
    let (bench, rooms) = with_rooms();
    let [first, short, shorter, long] =
        [("2026-11-24", 1), ("2026-11-25", 2), ("2026-11-27", 1), ("2026-11-26", 5)]
            .map(|(from, count)| book(&bench, nights(from, count)));
    assign(&bench, &first, rooms[1], None).unwrap();
    let placed = || [&short, &shorter, &long].map(|booked| rooms_of(&bench, &rooms, booked));
    assert_eq!(placed(), [vec![0; 2], vec![0], vec![1; 5]]);
    book(&bench, nights("2026-11-24", 2));
    assert_eq!(placed(), [vec![1; 2], vec![1], vec![0; 5]]);
}

#[test]
fn a_no_show_that_is_undone_gets_a_free_room() {
    let (bench, rooms) = with_rooms();
    let late = book(&bench, nights("2026-11-24", 1));
    bench.set_now(at("2026-11-24T20:00:00Z"));
    bench.call(&clerk(), NoShow::all(late.id)).unwrap();
    let walk_in = book(&bench, nights("2026-11-24", 1));
    bench
        .call(&clerk(), Undo { reservation: late.id, stay: None, expect: None, action: DeskAction::NoShow })
        .unwrap();
    assert_eq!((rooms_of(&bench, &rooms, &walk_in), rooms_of(&bench, &rooms, &late)), (vec![0], vec![1]));
}

fn overbooked(bench: &ReservationBench) -> Vec<(Date, u32)> {
    let audit = bench.call(&clerk(), GetNightAudit { hotel: hotel().id }).unwrap();
    audit.overbookings.iter().map(|one| (one.night, one.rooms)).collect()
}

fn leak(room: RoomId, night: Date) -> AddOutage {
    let nights = Nights { from: night, to: night };
    AddOutage { hotel: hotel().id, room, nights, reason: "Leak".into(), expect: None }
}

#[test]
fn an_occupied_room_goes_out_of_order_only_if_its_guests_cannot_be_moved_first() {
    let (bench, rooms) = with_rooms();
    let (staying, night) = (book(&bench, nights("2026-11-24", 3)), date("2026-11-25"));
    bench.set_now(at("2026-11-24T15:00:00Z"));
    bench.call(&clerk(), CheckIn::all(staying.id)).unwrap();
    bench.set_now(at("2026-11-25T09:00:00Z"));
    assert_eq!(bench.call(&clerk(), leak(rooms[0], night)), Err(Refusal::RoomTaken { night }));
    let arriving = book(&bench, nights("2026-11-25", 1));
    bench.call(&clerk(), leak(rooms[0], night)).unwrap();
    assert_eq!((rooms_of(&bench, &rooms, &staying), overbooked(&bench)), (vec![0], vec![(night, 1)]));
    let tasks = bench.call(&clerk(), GetNightAudit { hotel: hotel().id }).unwrap().tasks;
    assert_eq!(tasks, [(AuditTask::NoRoom, staying.id, Some(1))]);
    assign(&bench, &arriving, rooms[2], None).unwrap();
    assert_eq!((rooms_of(&bench, &rooms, &staying), overbooked(&bench)), (vec![0, 1, 1], vec![]));
}

#[test]
fn an_outage_in_a_closed_season_is_no_overbooking() {
    let (bench, rooms) = with_rooms();
    let outage = leak(rooms[0], date("2026-11-25"));
    let closed = CalendarChange { rooms: Some(Some(0)), ..CalendarChange::default() };
    bench
        .call(&clerk(), SetCalendar::one(hotel().id, hotel().room_types[0].id, outage.nights, closed))
        .unwrap();
    bench.call(&clerk(), outage).unwrap();
    assert_eq!((overbooked(&bench), bench.violations()), (vec![], vec![]));
}

#[test]
fn a_room_out_of_order_is_not_sold() {
    let (bench, rooms) = with_rooms();
    let (hotel, stay) = (hotel().id, nights("2026-11-24", 2));
    let (booked, night) = (book(&bench, stay), date("2026-11-25"));
    let close = |room| bench.call(&clerk(), leak(room, night));
    close(rooms[0]).unwrap();
    assert_eq!(rooms_of(&bench, &rooms, &booked), [1, 1]);
    close(rooms[1]).unwrap();
    assert_eq!((rooms_of(&bench, &rooms, &booked), overbooked(&bench)), (vec![], vec![(night, 1)]));
    bench.call(&clerk(), EndOutage { hotel, room: rooms[1], from: night, expect: None }).unwrap();
    assert_eq!((rooms_of(&bench, &rooms, &booked), overbooked(&bench)), (vec![1, 1], vec![]));
    assert_eq!(offers(&bench, stay, 2, 1).unwrap(), []);
    bench.call(&clerk(), EndOutage { hotel, room: rooms[0], from: night, expect: None }).unwrap();
    assert_eq!(rooms_of(&bench, &rooms, &book(&bench, stay)), [0, 0]);
}

#[test]
fn nights_and_departures_make_a_room_dirty_and_housekeepers_see_no_guests() {
    let (bench, rooms) = with_rooms();
    let (hotel, booked) = (hotel().id, book(&bench, nights("2026-11-24", 2)));
    let housekeeper = Principal { resources: vec![HotelRole::Housekeeper.in_token(hotel)], ..clerk() };
    let list = || bench.call(&housekeeper, ListRooms { hotel }).unwrap();
    bench.set_now(at("2026-11-24T15:00:00Z"));
    bench.call(&clerk(), CheckIn::all(booked.id)).unwrap();
    assert_eq!(list()[0].condition, Condition::Clean);
    bench.set_now(at("2026-11-25T09:00:00Z"));
    assert_eq!((list()[0].condition, list()[0].has_stayover), (Condition::Dirty, true));
    bench
        .call(
            &housekeeper,
            SetCondition { hotel, room: rooms[0], condition: Condition::Inspected, expect: None },
        )
        .unwrap();
    assert_eq!(list()[0].condition, Condition::Inspected);
    let next = book(&bench, nights("2026-11-26", 1));
    let own = || {
        let own = bench.call(&housekeeper, GetRooms::of_stays(hotel, &next.stays)).unwrap();
        assert_eq!((&own.rooms[..], own.numbered_types.len()), (&list()[..1], 2));
        own
    };
    bench.set_now(at("2026-11-26T09:00:00Z"));
    assert_eq!(next.room_warnings(&own()), [RoomWarning::Occupied("1")]);
    bench.call(&clerk(), CheckOut::all(booked.id)).unwrap();
    assert_eq!(next.room_warnings(&own()), [RoomWarning::Dirty("1")]);
    let nights = Nights { from: date("2026-11-24"), to: date("2026-11-30") };
    assert_eq!(
        bench.call(&housekeeper, GetTapeChart { hotel, nights }),
        Err(Refusal::MissingScope { scope: contracts::scope::RESERVATIONS_READ.into() })
    );
    assert_eq!(read(&bench, &housekeeper, booked.id), Err(Refusal::NoSuchReservation));
}

#[test]
fn a_check_out_is_undone_only_if_the_room_can_be_given_back() {
    let (bench, rooms) = with_rooms();
    let reservation = book(&bench, nights("2026-11-24", 3)).id;
    bench.set_now(at("2026-11-24T15:00:00Z"));
    let first = bench.call(&clerk(), CheckIn::all(reservation)).unwrap();
    bench.set_now(at("2026-11-25T15:00:00Z"));
    let leave = || {
        bench
            .call(
                &clerk(),
                CheckOut { reservation, stay: None, penalty: None, keep_price: true, expect: None },
            )
            .unwrap()
    };
    let undo =
        || bench.call(&clerk(), Undo { reservation, stay: None, expect: None, action: DeskAction::CheckOut });
    leave();
    let next = book(&bench, nights("2026-11-25", 1));
    assert_eq!(rooms_of(&bench, &rooms, &next), [0]);
    undo().unwrap();
    assert_eq!((rooms_of(&bench, &rooms, &first), rooms_of(&bench, &rooms, &next)), (vec![0; 3], vec![1]));
    leave();
    assign(&bench, &next, rooms[0], None).unwrap();
    assert_eq!(undo(), Err(Refusal::RoomTaken { night: date("2026-11-25") }));
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(16))]

    /// Short and long stays crowd two rooms, so that many of them change places. Refused steps must change nothing either.
    #[test]
    fn rooms_stay_consistent_in_a_crowded_house(
        steps in prop::collection::vec((0..10, 0..14, prop::sample::select(&[1, 1, 1, 2, 2, 6]), any::<[prop::sample::Index; 2]>()), 30),
    ) {
        let (bench, rooms) = with_rooms();
        let first = date("2026-11-24");
        let mut booked = vec![book(&bench, nights("2026-11-24", 1))];
        for (action, day, count, [one, other]) in steps {
            let [one, other] = [one, other].map(|index| index.get(&booked).clone());
            let stay = nights(&first.plus_days(day).to_string(), count);
            let room = rooms[day as usize % 2];
            match action {
                0 => drop(cancel(&bench, &clerk(), one.id)),
                1 => drop(assign(&bench, &one, room, None)),
                2 => drop(swap(&bench, [(&one, 1, rooms[0]), (&other, 1, rooms[1])])),
                _ if stay.nights().all(|night| taken(&bench, hotel().room_types[0].id, night) < 2) => {
                    booked.push(book(&bench, stay));
                }
                _ => {}
            }
            prop_assert_eq!(bench.violations(), [] as [String; 0]);
        }
    }
}
