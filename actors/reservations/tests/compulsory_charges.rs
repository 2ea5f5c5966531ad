//! Compulsory charges: they are in every total, belong to their rooms, and keep their agreed prices.

use contracts::reservations::{
    CheckIn, ExtraChoice, FolioItem, GetOffers, NoShow, PaidBy, Payer, Quote, Refusal, Reservation, Routing,
    SetCompany, SetRouting,
};
use domain::input::{HotelInput, ImportLine};
use domain::{Extra, ExtraId, ExtraTax, ExtraUnit, Hotel, Percent};
use protocol::Principal;
use serde_json::json;

use crate::change_stay::{change_to, check};
use crate::common::*;
use crate::companies::{self, with_company};
use crate::price_rules::{book, line, quotes};
use crate::rooms::clerk;
use crate::several_rooms::{cancel_room, for_change, one_room};

const DAY: &str = "2026-12-24";

fn desk() -> Principal {
    staff(hotel().id)
}

fn charge(name: &str, amount: i64, per: ExtraUnit) -> Extra {
    Extra {
        id: ExtraId::of_name(hotel().id, name),
        name: name.into(),
        amount,
        per,
        quantity_max: None,
        tax: None,
        is_compulsory: true,
        room_type_names: Vec::new(),
    }
}

/// Cleaning costs 50 in doubles. Linen costs 10.05 for each person, plus 10 %.
fn with_charges() -> Hotel {
    let tax = ExtraTax::new("VAT", Percent::from_basis_points(1_000), false);
    let extras = vec![
        Extra { room_type_names: vec!["Double".into()], ..charge("Cleaning", 5_000, ExtraUnit::Stay) },
        Extra { tax: Some(tax), ..charge("Linen", 1_005, ExtraUnit::Person) },
    ];
    Hotel { extras, ..hotel() }
}

fn request(length: i32, guests: u32, rooms: u32) -> GetOffers {
    GetOffers::new(hotel().id, nights(DAY, length), guests, rooms)
}

/// The extras on the folio for the stays 1 to 3.
fn charged(of: &Reservation) -> [i64; 3] {
    [1, 2, 3].map(|stay| {
        let lines = of.folio.lines.iter().filter(|line| line.stay == Some(stay) && line.item.is_extra());
        lines.map(|line| line.amount).sum()
    })
}

/// The desk changes a booking to the flexible rate of a room type.
fn change(bench: &ReservationBench, of: &Reservation, request: GetOffers, room: &str) -> Reservation {
    let is_it = |quote: &Quote| quote.changed_parts().all(|part| part.room_name == room);
    let quote = for_change(bench, &desk(), of, request).unwrap().into_iter().find(is_it).unwrap();
    let changed = change_to(bench, &desk(), of, quote, None).unwrap().reservation;
    check(bench);
    changed
}

#[test]
fn each_room_of_an_offer_has_the_charges_of_its_type_whatever_is_chosen() {
    let bench = open_with(with_charges());
    let cleaning = |quantity| ExtraChoice { extra: ExtraId::of_name(hotel().id, "Cleaning"), quantity };
    for extras in [None, Some(vec![]), Some(vec![cleaning(Some(0))]), Some(vec![cleaning(Some(5))])] {
        let totals = |request| -> Vec<i64> {
            let found = quotes(&bench, &user("ann"), GetOffers { extras: extras.clone(), ..request });
            found.unwrap().iter().map(Quote::extras_total).collect()
        };
        assert_eq!(totals(request(2, 1, 1)), [6_106, 6_106, 1_106, 1_106]);
        assert_eq!(totals(request(2, 3, 2)), [13_317, 13_317, 8_317], "the last is a double and a single");
    }
    let different = quotes(&bench, &user("ann"), request(2, 3, 2)).unwrap().remove(2);
    let held = hold(&bench, &user("ann"), different).unwrap();
    pay(&bench, &held, 1);
    assert_eq!(charged(&read(&bench, &desk(), held.id).unwrap()), [7_211, 1_106, 0]);
    check(&bench);
}

#[test]
fn a_change_keeps_the_agreed_charges_and_an_added_room_has_the_current_ones() {
    let bench = open_with(with_charges());
    let booked = book(&bench, request(2, 2, 1));
    change_hotel(&bench, |hotel| {
        hotel.extras[0].amount = 6_000;
        hotel.extras.push(charge("Energy", 100, ExtraUnit::Night));
    })
    .unwrap();
    let same = for_change(&bench, &desk(), &booked, request(2, 2, 1)).unwrap().remove(0);
    assert_eq!(change_to(&bench, &desk(), &booked, same, None), Err(Refusal::NothingChanges));
    assert_eq!(charged(&change(&bench, &booked, request(3, 1, 1), "Double")), [6_106, 0, 0]);
    assert_eq!(charged(&change(&bench, &booked, request(3, 1, 1), "Single")), [1_106, 0, 0]);
    assert_eq!(charged(&change(&bench, &booked, request(3, 4, 2), "Double")), [8_211, 8_511, 0]);
    let left = cancel_room(&bench, &desk(), &booked, 1).unwrap().reservation;
    assert_eq!(charged(&left), [0, 8_511, 0]);
    let for_new_booking = quotes(&bench, &desk(), request(4, 2, 1)).unwrap().remove(0);
    assert_eq!(change_to(&bench, &desk(), &left, for_new_booking, None), Err(Refusal::OfferExpired));
    assert_eq!(cancel(&bench, &desk(), booked.id).unwrap().folio.sum(FolioItem::is_extra), 0);
    check(&bench);
}

#[test]
fn a_room_that_does_not_come_owes_no_charge_and_nights_that_are_over_stay() {
    let extras = vec![charge("Cleaning", 5_000, ExtraUnit::Stay), charge("Spa", 100, ExtraUnit::PersonNight)];
    let bench = open_with(Hotel { extras, ..hotel() });
    let booked = book(&bench, request(2, 4, 2));
    bench.set_now(at("2026-12-24T16:00:00Z"));
    bench.call(&desk(), CheckIn { stay: Some(1), ..CheckIn::all(booked.id) }).unwrap();
    let absent = bench.call(&desk(), NoShow { stay: Some(2), ..NoShow::all(booked.id) }).unwrap();
    assert_eq!((charged(&absent), absent.price().extras_total()), ([5_400, 0, 0], 5_400));
    bench.set_now(at("2026-12-25T10:00:00Z"));
    let alone = change(&bench, &booked, one_room(1, nights(DAY, 4), 1), "Double");
    assert_eq!(charged(&alone), [5_500, 0, 0]);
}

#[test]
fn whoever_pays_the_room_pays_its_charges() {
    let (bench, company) = with_company();
    change_hotel(&bench, |hotel| hotel.extras = vec![charge("Cleaning", 5_000, ExtraUnit::Stay)]).unwrap();
    let offers = quotes(&bench, &clerk(), GetOffers { company: Some(company.id), ..request(1, 2, 1) });
    let offer = offers.unwrap().remove(0);
    assert_eq!((offer.extras_total(), offer.company_total()), (5_000, offer.total));
    let booked = companies::book(&bench, &company, DAY, 1);
    assert_eq!((booked.company_total(), booked.totals().due), (15_700, 0));
    let reservation = booked.id;
    let due_with = |company| {
        let set = SetCompany { reservation, company, pays: None, expect: None };
        bench.call(&clerk(), set).unwrap().totals().due
    };
    assert_eq!([None, Some(company.id)].map(due_with), [15_700, 0]);
    let routing = Routing { rooms: PaidBy::Guests, others: PaidBy::Booker };
    let moved = bench.call(&clerk(), SetRouting { reservation, routing, moves_lines: true, expect: None });
    assert_eq!(moved.unwrap().totals_of(Payer::Guest(1)).due, 15_700);
    check(&bench);
}

#[test]
fn a_charge_names_known_room_types_and_follows_them() {
    let imported = |extra: serde_json::Value| {
        let mut line = line(json!([{}]));
        line["extras"] = json!([extra]);
        let hotel = ImportLine::read(line).and_then(|line| line.applied_to(None));
        hotel.map_err(|faults| (faults[0].path.clone(), faults[0].code.name))
    };
    let extra = |room: &str, compulsory: bool| json!({"name": "Cleaning", "amount": 1, "per": "stay", "compulsory": compulsory, "room_type_names": [room]});
    let refused = |code| Some(("/extras/0/room_type_names".to_owned(), code));
    assert_eq!(imported(extra("Suite", true)).err(), refused("unknown-name"));
    assert_eq!(imported(extra("Double", false)).err(), refused("not-compulsory"));
    let stored = imported(extra("Double", true)).unwrap();
    let mut renamed = HotelInput::of(&stored);
    renamed.room_types[0].room_type.name = "Studio".into();
    let hotel = renamed.resolve(Some(&stored), Default::default()).unwrap();
    assert_eq!(hotel.extras[0].room_type_names, ["Studio"]);
}
