//! The front desk: when guests are checked in and out, early departure, and undoing.

use crate::common::*;
use contracts::payments::{self, Payments};
use contracts::reservations::{
    BookForGuest, CheckIn, CheckOut, DayList, DeskAction, DeskPayment, GetDayList, GetOffers, LocalTime,
    NoShow, Refusal, Reservation, Reservations as Contract, Status, TimelineEvent, Undo,
};
use contracts::search::{self, Search};
use domain::{Date, ReservationId, TimeOfDay};
use protocol::Variant;

fn desk<M>(bench: &ReservationBench, request: M) -> Result<Reservation, Refusal>
where
    M: Variant<Contract = Contract, Reply = Reservation>,
{
    bench.call(&staff(hotel().id), request)
}

fn undo(bench: &ReservationBench, id: ReservationId, action: DeskAction) -> Result<Reservation, Refusal> {
    desk(bench, Undo { reservation: id, stay: None, expect: None, action })
}

fn double() -> domain::RoomTypeId {
    hotel().room_types[0].id
}

fn taken_on(bench: &ReservationBench, days: [&str; 3]) -> [u32; 3] {
    days.map(|day| taken(bench, double(), date(day)))
}

fn events(reservation: &Reservation) -> Vec<TimelineEvent> {
    // From the arrival on.
    let before = [TimelineEvent::Held, TimelineEvent::PaymentStarted, TimelineEvent::Confirmed];
    reservation.events().filter(|event| !before.contains(event)).collect()
}

#[test]
fn a_guest_is_checked_in_after_midnight_until_the_hour_of_check_out() {
    // Times in UTC; the hotel is one hour ahead.
    let table = [
        ("the evening before", "2026-11-23T22:59:59Z", false),
        ("from midnight on", "2026-11-23T23:00:00Z", true),
        ("half past midnight of the next day", "2026-11-24T23:30:00Z", true),
        ("before the hour of check-out", "2026-11-25T09:59:59Z", true),
        ("at the hour of check-out", "2026-11-25T10:00:00Z", false),
    ];
    for (case, now, allowed) in table {
        let bench = open();
        let paid = confirmed(&bench, &user("ann"), nights("2026-11-24", 1));
        bench.set_now(at(now));
        let found = desk(&bench, CheckIn::all(paid.id)).map(|found| found.status());
        let hour = |day: &str, hour| LocalTime { date: date(day), time: TimeOfDay::hour(hour) };
        let (from, until) = (hour("2026-11-24", 0), Some(hour("2026-11-25", 11)));
        let expected =
            if allowed { Ok(Status::CheckedIn) } else { Err(Refusal::OutsideHours { from, until }) };
        assert_eq!(found, expected, "{case}");
        // The guest then departs on the next day as booked.
        if allowed {
            bench.set_now(at("2026-11-25T10:30:00Z"));
            let departed = desk(&bench, CheckOut::all(paid.id)).unwrap();
            assert_eq!(departed.departed_on(), Some(date("2026-11-25")), "{case}");
            assert!(!events(&departed).contains(&TimelineEvent::DepartedEarly), "{case}");
        }
        assert_eq!(bench.violations(), [] as [String; 0], "{case}");
    }
    let refusal = Refusal::OutsideHours {
        from: LocalTime { date: date("2026-11-24"), time: TimeOfDay::hour(0) },
        until: Some(LocalTime { date: date("2026-11-25"), time: TimeOfDay::hour(11) }),
    };
    let text = "This is possible from 00:00 on Tue, 24 Nov 2026 until 11:00 on Wed, 25 Nov 2026.";
    assert_eq!(wording::for_developers(&refusal), text);
}

#[test]
fn a_no_show_is_recorded_from_the_hour_of_check_in_on_also_after_the_stay() {
    for (now, allowed) in
        [("2026-11-24T13:59:59Z", false), ("2026-11-24T14:00:00Z", true), ("2026-12-20T08:00:00Z", true)]
    {
        let bench = open();
        let paid = confirmed(&bench, &user("ann"), nights("2026-11-24", 1));
        bench.set_now(at(now));
        let found = desk(&bench, NoShow::all(paid.id)).map(|found| found.status());
        let from = LocalTime { date: date("2026-11-24"), time: TimeOfDay::hour(15) };
        let expected =
            if allowed { Ok(Status::NoShow) } else { Err(Refusal::OutsideHours { from, until: None }) };
        assert_eq!(found, expected, "{now}");
        assert_eq!(bench.violations(), [] as [String; 0], "{now}");
    }
}

const DAYS: [&str; 3] = ["2026-11-24", "2026-11-25", "2026-11-26"];

/// A guest of three nights, checked in on the first evening.
fn in_house() -> (ReservationBench, Reservation) {
    let bench = open();
    let paid = confirmed(&bench, &user("ann"), nights(DAYS[0], 3));
    bench.set_now(at("2026-11-24T17:00:00Z"));
    let arrived = desk(&bench, CheckIn::all(paid.id)).unwrap();
    bench.sent::<Search>();
    bench.sent::<Payments>();
    (bench, arrived)
}

#[test]
fn an_early_departure_releases_the_nights_that_are_left() {
    let (bench, guest) = in_house();
    bench.set_now(at("2026-11-25T08:00:00Z"));
    let departed = desk(&bench, CheckOut::all(guest.id)).unwrap();
    assert_eq!((departed.status(), departed.departed_on()), (Status::CheckedOut, Some(date(DAYS[1]))));
    assert_eq!(
        events(&departed),
        [TimelineEvent::CheckedIn, TimelineEvent::CheckedOut, TimelineEvent::DepartedEarly]
    );
    assert_eq!(taken_on(&bench, DAYS), [1, 0, 0]);
    let freed = search::Command::from(search::TakenRooms {
        hotel: hotel().id,
        room_type: double(),
        from: date(DAYS[1]),
        taken: vec![0, 0],
        at: bench.now(),
    });
    assert_eq!(bench.sent::<Search>(), [freed]);
    // The two nights cost their fee of 80 %, and the rest is refunded when the day ends.
    assert_eq!(bench.sent::<Payments>(), []);
    let refund = departed.refund().map(|refund| refund.amount);
    assert_eq!((departed.penalty(), refund, departed.paid()), (16_800, Some(4_200), guest.paid()));
    let listed = |list, day: &str| {
        let request = GetDayList { hotel: hotel().id, date: date(day), list };
        bench.call(&staff(hotel().id), request).unwrap().len()
    };
    assert_eq!(DAYS.map(|day| listed(DayList::InHouse, day)), [1, 0, 0]);
    assert_eq!(DAYS.map(|day| listed(DayList::Departures, day)), [0, 1, 0]);
    assert_eq!(listed(DayList::Departures, "2026-11-27"), 0);
    // Both doubles can be sold again.
    hold(&bench, &user("bob"), quote(&bench, nights(DAYS[1], 2), 2)).unwrap();
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn a_departure_on_the_day_of_arrival_releases_all_nights() {
    let (bench, guest) = in_house();
    let departed = desk(&bench, CheckOut::all(guest.id)).unwrap();
    assert_eq!(departed.departed_on(), Some(date(DAYS[0])));
    assert_eq!(taken_on(&bench, DAYS), [0, 0, 0]);
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn a_check_in_is_undone_on_the_same_day() {
    let (bench, guest) = in_house();
    let undone = undo(&bench, guest.id, DeskAction::CheckIn).unwrap();
    assert_eq!((undone.status(), undone.version), (Status::Confirmed, guest.version + 1));
    assert_eq!(events(&undone), [TimelineEvent::CheckedIn, TimelineEvent::CheckInUndone]);
    // A retry returns the same reservation.
    assert_eq!(undo(&bench, guest.id, DeskAction::CheckIn), Ok(undone));
    assert_eq!(taken_on(&bench, DAYS), [1, 1, 1]);
    desk(&bench, CheckIn::all(guest.id)).unwrap();
    bench.set_now(at("2026-11-25T04:00:00Z"));
    let today = date("2026-11-25");
    assert_eq!(undo(&bench, guest.id, DeskAction::CheckIn), Err(Refusal::WrongDay { today }));
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn undoing_is_for_staff_of_the_hotel_for_the_last_action_and_for_the_expected_version() {
    let (bench, guest) = in_house();
    let request = |expect| Undo { reservation: guest.id, stay: None, expect, action: DeskAction::CheckIn };
    let other = staff(hotel_in("other", "UTC").id);
    assert_eq!(bench.call(&other, request(None)), Err(Refusal::NoSuchReservation));
    let status = Status::CheckedIn;
    assert_eq!(undo(&bench, guest.id, DeskAction::CheckOut), Err(Refusal::WrongStatus { status }));
    assert_eq!(undo(&bench, guest.id, DeskAction::NoShow), Err(Refusal::WrongStatus { status }));
    assert_eq!(desk(&bench, request(Some(guest.version - 1))), Err(Refusal::Changed));
    desk(&bench, request(Some(guest.version))).unwrap();
    // Undoing and repeating does not grow the timeline without bound.
    let refused = (0..200).find_map(|_| {
        desk(&bench, CheckIn::all(guest.id)).unwrap();
        undo(&bench, guest.id, DeskAction::CheckIn).err()
    });
    assert_eq!(refused, Some(Refusal::WrongDay { today: date(DAYS[0]) }));
}

#[test]
fn a_check_out_without_a_check_in_is_undone() {
    let bench = open();
    let booked = confirmed(&bench, &user("ann"), nights(DAYS[0], 1));
    bench.set_now(at("2026-11-26T12:00:00Z"));
    desk(&bench, CheckOut::all(booked.id)).unwrap();
    assert_eq!(undo(&bench, booked.id, DeskAction::CheckOut).unwrap().status(), Status::Confirmed);
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn an_undone_departure_takes_its_nights_again_only_if_they_are_free() {
    let (bench, guest) = in_house();
    bench.set_now(at("2026-11-25T08:00:00Z"));
    let departed = desk(&bench, CheckOut::all(guest.id)).unwrap();
    // Two doubles exist. Others hold both of them on the last night.
    let other = hold(&bench, &user("bob"), quote(&bench, nights(DAYS[2], 1), 2)).unwrap();
    let night = date(DAYS[2]);
    assert_eq!(undo(&bench, guest.id, DeskAction::CheckOut), Err(Refusal::SoldOut { night }));
    assert_eq!(read(&bench, &user("ann"), guest.id), Ok(departed));
    assert_eq!(taken_on(&bench, DAYS), [1, 0, 2]);
    cancel(&bench, &user("bob"), other.id).unwrap();
    bench.sent::<Search>();
    let undone = undo(&bench, guest.id, DeskAction::CheckOut).unwrap();
    assert_eq!((undone.status(), undone.departed_on()), (Status::CheckedIn, None));
    assert_eq!(undone.timeline.last().unwrap().event, TimelineEvent::CheckOutUndone);
    assert_eq!(taken_on(&bench, DAYS), [1, 1, 1]);
    assert_eq!(bench.sent::<Search>().len(), 1);
    assert_eq!(bench.violations(), [] as [String; 0]);
    // The next departure is the booked one, and is undone without taking a night.
    bench.set_now(at("2026-11-27T08:00:00Z"));
    desk(&bench, CheckOut::all(guest.id)).unwrap();
    assert_eq!(undo(&bench, guest.id, DeskAction::CheckOut).unwrap().status(), Status::CheckedIn);
    assert_eq!(bench.violations(), [] as [String; 0]);
}

/// The refunds that were sent to payments.
fn refunds(bench: &ReservationBench) -> Vec<i64> {
    let amount = |command| match command {
        payments::Command::RefundPayment(refund) => Some(refund.amount.amount),
        _ => None,
    };
    bench.sent::<Payments>().into_iter().filter_map(amount).collect()
}

/// A reservation of three nights for 315.00, and its no-show on the first evening. 80 % are kept.
fn absent() -> (ReservationBench, Reservation) {
    let bench = open();
    let paid = confirmed(&bench, &user("ann"), nights(DAYS[0], 3));
    bench.set_now(at("2026-11-24T22:00:00Z"));
    let marked = desk(&bench, NoShow::all(paid.id)).unwrap();
    assert_eq!((marked.penalty(), marked.refund().unwrap().amount), (25_200, 6_300));
    assert_eq!(taken_on(&bench, DAYS), [0, 0, 0]);
    assert_eq!(refunds(&bench), [] as [i64; 0], "until the day ends it can be undone");
    (bench, marked)
}

#[test]
fn a_no_show_is_refunded_at_the_end_of_the_day() {
    let (bench, marked) = absent();
    bench.set_now(at("2026-11-25T03:59:59Z"));
    assert_eq!(refunds(&bench), [] as [i64; 0]);
    bench.advance_secs(1);
    assert_eq!(refunds(&bench), [6_300]);
    let settled = read(&bench, &user("ann"), marked.id).unwrap();
    assert_eq!((settled.refund(), settled.penalty()), (marked.refund(), 25_200));
    let today = date(DAYS[1]);
    assert_eq!(undo(&bench, marked.id, DeskAction::NoShow), Err(Refusal::WrongDay { today }));
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn a_later_end_of_the_day_does_not_reopen_a_no_show_that_was_refunded() {
    let (bench, marked) = absent();
    change_hotel(&bench, |hotel| hotel.times.day_end = domain::TimeOfDay::hour(8)).unwrap();
    bench.advance_secs(7 * 3_600);
    assert_eq!(refunds(&bench), [6_300]);
    assert!(matches!(undo(&bench, marked.id, DeskAction::NoShow), Err(Refusal::WrongDay { .. })));
}

#[test]
fn an_undone_no_show_is_confirmed_again_and_nothing_is_refunded() {
    let (bench, marked) = absent();
    let undone = undo(&bench, marked.id, DeskAction::NoShow).unwrap();
    assert_eq!((undone.status(), undone.penalty(), undone.refund()), (Status::Confirmed, 0, None));
    assert_eq!(events(&undone), [TimelineEvent::NoShow, TimelineEvent::NoShowUndone]);
    assert_eq!(taken_on(&bench, DAYS), [1, 1, 1]);
    // Recorded again: the refund is sent once, although two timers fire.
    desk(&bench, NoShow::all(marked.id)).unwrap();
    bench.advance_secs(6 * 3_600);
    assert_eq!(refunds(&bench), [6_300]);
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn an_undone_no_show_stays_one_if_a_night_is_sold() {
    let (bench, marked) = absent();
    let other = hold(&bench, &user("bob"), quote(&bench, nights(DAYS[1], 1), 2)).unwrap();
    let night = date(DAYS[1]);
    assert_eq!(undo(&bench, marked.id, DeskAction::NoShow), Err(Refusal::SoldOut { night }));
    assert_eq!(taken_on(&bench, DAYS), [0, 2, 0]);
    assert_eq!(status(&bench, marked.id), Status::NoShow);
    cancel(&bench, &user("bob"), other.id).unwrap();
    bench.set_now(at("2026-11-24T22:59:00Z"));
    undo(&bench, marked.id, DeskAction::NoShow).unwrap();
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn a_night_that_is_over_is_taken_again_whatever_its_inventory_is_now() {
    // At half past midnight, last night's arrival is recorded as a no-show; then the guest arrives.
    let bench = open();
    let paid = confirmed(&bench, &user("ann"), nights(DAYS[0], 1));
    bench.set_now(at("2026-11-24T23:30:00Z"));
    desk(&bench, NoShow::all(paid.id)).unwrap();
    undo(&bench, paid.id, DeskAction::NoShow).unwrap();
    assert_eq!(desk(&bench, CheckIn::all(paid.id)).unwrap().status(), Status::CheckedIn);
    let last: Date = date(DAYS[0]);
    assert_eq!(taken(&bench, double(), last), 1);
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn a_no_show_of_last_evening_is_undone_after_midnight_unless_its_room_was_sold() {
    let (bench, marked) = absent();
    bench.set_now(at("2026-11-25T00:30:00+01:00"));
    let clerk = staff(hotel().id);
    let offers = bench.call(&clerk, GetOffers::new(hotel().id, nights(DAYS[0], 1), 4, 2)).unwrap();
    let walk_in = hold(&bench, &desk_clerk(), offers.offers[0].quote.clone()).unwrap();
    assert_eq!(undo(&bench, marked.id, DeskAction::NoShow), Err(Refusal::SoldOut { night: date(DAYS[0]) }));
    cancel(&bench, &clerk, walk_in.id).unwrap();
    assert_eq!(undo(&bench, marked.id, DeskAction::NoShow).unwrap().status(), Status::Confirmed);
    assert_eq!(taken_on(&bench, DAYS), [1, 1, 1]);
    assert_eq!(bench.violations(), [] as [String; 0]);
}

/// Staff who may also hold rooms as guests do.
fn desk_clerk() -> protocol::Principal {
    let mut clerk = staff(hotel().id);
    clerk.scopes.push(contracts::scope::RESERVATIONS_WRITE.to_owned());
    clerk
}

#[test]
fn staff_sell_the_running_night_until_the_hotel_s_day_ends() {
    let bench = open();
    let request = GetOffers::new(hotel().id, nights(DAYS[0], 1), 2, 1);
    let past = Refusal::InThePast { today: date(DAYS[1]) };
    bench.set_now(at("2026-11-25T01:30:00+01:00"));
    assert_eq!(bench.call(&user("ann"), request.clone()), Err(past.clone()));
    let quote = bench.call(&desk_clerk(), request.clone()).unwrap().offers.remove(0).quote;
    assert_eq!(hold(&bench, &user("ann"), quote.clone()), Err(past.clone()));
    let (payment, details) = (DeskPayment::AtHotel, Default::default());
    let booking = BookForGuest {
        quote,
        guest: guest(),
        requests: None,
        reference: None,
        payment,
        details,
        terms: Default::default(),
        guest_names: Vec::new(),
        agreed_price: None,
        override_reason: None,
        is_day_use: false,
        guest_id: None,
        room: None,
        company: None,
    };
    let booked = bench.call(&desk_clerk(), booking).unwrap();
    assert_eq!(desk(&bench, CheckIn::all(booked.id)).unwrap().status(), Status::CheckedIn);
    assert_eq!(taken_on(&bench, DAYS), [1, 0, 0]);

    bench.set_now(at("2026-11-25T05:00:00+01:00"));
    let quote = bench.call(&desk_clerk(), request).unwrap().offers.remove(0).quote;
    assert_eq!(hold(&bench, &desk_clerk(), quote.clone()), Err(past));
    change_hotel(&bench, |hotel| hotel.times.day_end = "06:30".parse().unwrap()).unwrap();
    assert!(hold(&bench, &desk_clerk(), quote).is_ok());
    assert_eq!(bench.violations(), [] as [String; 0]);
}
