//! Staff adds rooms to a reservation.

use contracts::reservations::{
    AddStays, CalendarChange, CheckIn, CheckOut, DeskAction, ExtraChoice, GetOffers, InvalidField, MoveLines,
    NewLine, Nights, Payer, PostLine, Quote, Refusal, Reservation, SetCalendar, Status, Undo,
};
use domain::{Extra, ExtraId, ExtraUnit, StayDates};
use protocol::Principal;

use crate::change_stay::change_to;
use crate::common::*;
use crate::rooms::clerk;
use crate::several_rooms::{cancel_room, chosen, for_change, one_room, room};

const DAY: &str = "2026-12-24";

/// The single, on the saver rate.
fn single(bench: &ReservationBench, stay: StayDates) -> Quote {
    chosen(bench, vec![room(1, 1, stay, 1)]).unwrap().unwrap()
}

fn request(to: &Reservation, quote: Quote) -> AddStays {
    AddStays { reservation: to.id, quote, guest_names: Vec::new(), expect: None }
}

#[test]
fn a_room_of_another_type_and_with_other_dates_has_its_own_price_and_terms() {
    let bench = open();
    let booked = confirmed(&bench, &user("ann"), nights(DAY, 2));
    let quote = single(&bench, nights("2026-12-20", 2));
    let add = AddStays { guest_names: vec![Some("Byron".into())], ..request(&booked, quote.clone()) };
    let added = bench.call(&clerk(), add.clone()).unwrap();
    assert_eq!((added.stays.len(), added.stays[1].guest_name.as_deref()), (2, Some("Byron")));
    assert_eq!((&added.parts[0], &added.parts[1].policy), (&booked.parts[0], &quote.policy));
    assert_eq!(
        (added.total().amount, added.totals().due),
        (booked.total().amount + quote.total, quote.total)
    );
    assert_eq!(added.folio.lines[..booked.folio.lines.len()], booked.folio.lines[..]);
    assert_eq!((added.dates(), added.price().nights_with_rooms().count()), (nights("2026-12-20", 6), 4));
    assert_eq!(bench.call(&clerk(), add).map(|again| again.version), Ok(added.version));
    assert_eq!(taken(&bench, quote.room_type, date("2026-12-20")), 1);
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn guests_in_the_house_get_the_same_room_twice_and_each_changes_alone() {
    let bench = open();
    let booked = confirmed(&bench, &user("ann"), nights(DAY, 2));
    bench.set_now(at("2026-12-24T16:00:00Z"));
    bench.call(&clerk(), CheckIn::all(booked.id)).unwrap();
    let later = quote(&bench, nights("2026-12-26", 1), 1);
    let once = bench.call(&clerk(), request(&booked, later.clone())).unwrap();
    let twice =
        bench.call(&clerk(), AddStays { expect: Some(once.version), ..request(&booked, later) }).unwrap();
    assert_eq!((twice.status(), twice.rooms(), twice.parts.len()), (Status::CheckedIn, 3, 3));
    let longer =
        for_change(&bench, &clerk(), &twice, one_room(3, nights("2026-12-26", 2), 2)).unwrap().remove(0);
    let changed = change_to(&bench, &clerk(), &twice, longer, None).unwrap().reservation;
    assert_eq!(changed.stays.iter().map(|stay| stay.nights.len()).collect::<Vec<_>>(), [2, 1, 2]);
    assert_eq!(bench.violations(), [] as [String; 0]);
}

/// A hotel with breakfast at 10.00 for each person and night.
fn with_breakfast() -> (ReservationBench, ExtraId) {
    with_breakfast_for(ExtraUnit::PersonNight)
}

fn with_breakfast_for(per: ExtraUnit) -> (ReservationBench, ExtraId) {
    let mut hotel = hotel();
    let (id, name) = (ExtraId::of_name(hotel.id, "Breakfast"), "Breakfast".to_owned());
    hotel.extras = vec![Extra {
        id,
        name,
        amount: 1_000,
        per,
        quantity_max: None,
        tax: None,
        is_compulsory: false,
        room_type_names: Vec::new(),
    }];
    (open_with(hotel), id)
}

#[test]
fn the_breakfast_of_an_added_room_follows_that_room() {
    let (bench, id) = with_breakfast();
    let booked = confirmed(&bench, &user("ann"), nights(DAY, 2));
    let breakfasts = |of: &Reservation| {
        assert_eq!(bench.violations(), [] as [String; 0]);
        let lines = of.folio.standing().filter(|(_, line)| line.item.is_extra());
        lines.map(|(_, line)| (line.stay, line.amount)).collect::<Vec<_>>()
    };
    let choice = |quantity| vec![ExtraChoice { extra: id, quantity: Some(quantity) }];
    let wanted = GetOffers {
        chosen_rooms: vec![room(1, 1, nights(DAY, 2), 1)],
        extras: Some(choice(1)),
        ..GetOffers::new(hotel().id, nights(DAY, 2), 1, 1)
    };
    let offer = bench.call(&clerk(), wanted).unwrap().offers.remove(0).quote;
    let added = bench.call(&clerk(), request(&booked, offer)).unwrap();
    assert_eq!(breakfasts(&added), [(Some(2), 1_000); 2]);
    // The desk's form repeats the quantity that is booked.
    let longer = GetOffers { extras: Some(choice(1)), ..one_room(2, nights(DAY, 3), 1) };
    let offers = for_change(&bench, &clerk(), &added, longer).unwrap();
    let changed = change_to(&bench, &clerk(), &added, offers[0].clone(), None).unwrap().reservation;
    assert_eq!(breakfasts(&changed), [(Some(2), 1_000); 3]);
    let without = GetOffers { extras: Some(choice(0)), ..one_room(2, nights(DAY, 3), 1) };
    assert!(for_change(&bench, &clerk(), &changed, without).unwrap()[0].extras.is_empty());
    assert!(breakfasts(&cancel_room(&bench, &clerk(), &changed, 2).unwrap().reservation).is_empty());
}

#[test]
fn the_breakfast_of_a_room_stays_with_it() {
    let ((bench, id), hotel) = (with_breakfast(), hotel());
    let extras = Some(vec![ExtraChoice { extra: id, quantity: None }]);
    let wanted = GetOffers { extras, ..GetOffers::new(hotel.id, nights(DAY, 2), 2, 1) };
    let offer = bench.call(&Principal::anonymous(), wanted).unwrap().offers.remove(0);
    let held = hold(&bench, &user("ann"), offer.quote).unwrap();
    pay(&bench, &held, 1);
    let added = bench.call(&clerk(), request(&held, single(&bench, nights(DAY, 3)))).unwrap();
    let longer = for_change(&bench, &clerk(), &added, one_room(2, nights(DAY, 4), 1)).unwrap().remove(0);
    let changed = change_to(&bench, &clerk(), &added, longer, None).unwrap().reservation;
    let lines = changed.folio.lines.iter().filter(|line| line.item.is_extra());
    assert_eq!(lines.map(|line| (line.stay, line.amount)).collect::<Vec<_>>(), [(Some(1), 2_000); 2]);
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn the_first_room_takes_its_breakfast_along_and_an_added_one_gets_none() {
    const LATER: &str = "2027-01-10";
    let all = GetOffers::new(hotel().id, nights(LATER, 3), 3, 2);
    for (added, change, expected) in [
        (nights("2026-12-25", 2), all, nights(LATER, 2)),
        (nights(DAY, 2), one_room(1, nights(LATER, 2), 2), nights(LATER, 2)),
        (nights(DAY, 2), one_room(2, nights(DAY, 3), 1), nights(DAY, 2)),
        (nights("2026-12-25", 2), one_room(1, nights(DAY, 3), 2), nights(DAY, 3)),
    ] {
        let (bench, id) = with_breakfast();
        let extras = Some(vec![ExtraChoice { extra: id, quantity: None }]);
        let wanted = GetOffers { extras, ..GetOffers::new(hotel().id, nights(DAY, 2), 2, 1) };
        let offer = bench.call(&Principal::anonymous(), wanted).unwrap().offers.remove(0);
        let held = hold(&bench, &user("ann"), offer.quote).unwrap();
        pay(&bench, &held, 1);
        let both = bench.call(&clerk(), request(&held, single(&bench, added))).unwrap();
        let quote = for_change(&bench, &clerk(), &both, change).unwrap().remove(0);
        let changed = change_to(&bench, &clerk(), &both, quote, None).unwrap().reservation;
        let lines = changed.folio.standing().filter(|(_, line)| line.item.is_extra());
        assert_eq!(
            lines.map(|(_, line)| (line.stay, line.date, line.amount)).collect::<Vec<_>>(),
            expected.nights().map(|night| (Some(1), night, 2_000)).collect::<Vec<_>>()
        );
        assert_eq!(bench.violations(), [] as [String; 0]);
    }
}

#[test]
fn adding_a_room_replaces_no_line_of_an_extra() {
    for per in [ExtraUnit::Night, ExtraUnit::PersonNight] {
        for rooms in [1, 2] {
            let (bench, id) = with_breakfast_for(per);
            let extras = Some(vec![ExtraChoice { extra: id, quantity: Some(rooms) }]);
            let wanted = GetOffers { extras, ..GetOffers::new(hotel().id, nights(DAY, 2), 2, rooms) };
            let offer = bench.call(&Principal::anonymous(), wanted).unwrap().offers.remove(0);
            let held = hold(&bench, &user("ann"), offer.quote).unwrap();
            pay(&bench, &held, 1);
            let before = read(&bench, &clerk(), held.id).unwrap().folio.lines.len();
            let added =
                bench.call(&clerk(), request(&held, single(&bench, nights("2026-12-27", 1)))).unwrap();
            assert!(added.folio.lines[before..].iter().all(|line| !line.item.is_extra()), "{per:?} {rooms}");
            assert_eq!(bench.violations(), [] as [String; 0]);
        }
    }
}

#[test]
fn an_undone_departure_gives_an_extra_that_has_passed_to_a_stay_its_discount_and_payer_back() {
    let (bench, id) = with_breakfast_for(ExtraUnit::Night);
    let extras = Some(vec![ExtraChoice { extra: id, quantity: Some(1) }]);
    let wanted = GetOffers { extras, ..GetOffers::new(hotel().id, nights(DAY, 2), 2, 1) };
    let offer = bench.call(&Principal::anonymous(), wanted).unwrap().offers.remove(0);
    let held = hold(&bench, &user("ann"), offer.quote).unwrap();
    pay(&bench, &held, 1);
    let (reservation, stay) = (held.id, Some(1));
    let folio = read(&bench, &clerk(), reservation).unwrap().folio;
    let lines = vec![folio.standing().filter(|(_, line)| line.item.is_extra()).last().unwrap().0];
    let discount = NewLine::discount(400, &lines);
    bench.call(&clerk(), PostLine::new(reservation, discount)).unwrap();
    bench.call(&clerk(), MoveLines { reservation, lines, payer: Payer::Guest(1), expect: None }).unwrap();
    bench.call(&clerk(), request(&held, single(&bench, nights("2026-12-27", 1)))).unwrap();

    bench.set_now(at("2026-12-24T16:00:00Z"));
    let before = bench.call(&clerk(), CheckIn { stay, ..CheckIn::all(reservation) }).unwrap();
    bench.set_now(at("2026-12-25T09:00:00Z"));
    let left = bench.call(&clerk(), CheckOut { stay, ..CheckOut::all(reservation) }).unwrap();
    assert_eq!(left.folio.discount(), 0);
    let undo = Undo { reservation, stay, expect: None, action: DeskAction::CheckOut };
    let back = bench.call(&clerk(), undo).unwrap();
    let of_guest =
        back.folio.lines.iter().filter(|line| line.item.is_charge() && line.payer == Payer::Guest(1));
    assert_eq!(of_guest.map(|line| line.amount).sum::<i64>(), 600);
    assert_eq!(back.folio.discount(), before.folio.discount());
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn a_room_that_could_not_be_booked_is_not_added() {
    let bench = open();
    let [booked, cancelled] = [0, 1].map(|_| confirmed(&bench, &user("ann"), nights(DAY, 2)));
    cancel(&bench, &user("ann"), cancelled.id).unwrap();
    let [free, sold, closed, far] =
        [DAY, "2026-12-27", "2026-12-29", "2027-03-01"].map(|day| single(&bench, nights(day, 1)));
    let held = hold(&bench, &user("bob"), sold.clone()).unwrap();
    let night = Nights { from: date("2026-12-29"), to: date("2026-12-29") };
    let stop = CalendarChange { stop_sell: Some(true), ..CalendarChange::default() };
    bench.call(&clerk(), SetCalendar::one(hotel().id, closed.room_type, night, stop)).unwrap();
    let good = request(&booked, free.clone());
    for (wrong, refusal) in [
        (request(&booked, sold), Refusal::SoldOut { night: date("2026-12-27") }),
        (request(&booked, closed), Refusal::StopSell { night: night.from }),
        (request(&booked, far), Refusal::Invalid(InvalidField::RoomsApart)),
        (request(&held, free.clone()), Refusal::WrongStatus { status: Status::Held }),
        (request(&cancelled, free), Refusal::WrongStatus { status: Status::Cancelled }),
        (AddStays { expect: Some(99), ..good.clone() }, Refusal::Changed),
        (
            AddStays { guest_names: vec![None, Some("Byron".into())], ..good.clone() },
            Refusal::Invalid(InvalidField::GuestName { chars_max: 120 }),
        ),
    ] {
        assert_eq!(bench.call(&clerk(), wrong), Err(refusal));
    }
    let neighbour = staff(hotel_in("other", "UTC").id);
    assert_eq!(bench.call(&neighbour, good.clone()), Err(Refusal::NoSuchReservation));
    bench.advance_secs(31 * 60);
    assert_eq!(bench.call(&clerk(), good), Err(Refusal::OfferExpired));
    assert_eq!(read(&bench, &clerk(), booked.id).unwrap().version, booked.version);
    assert_eq!(bench.violations(), [] as [String; 0]);
}
