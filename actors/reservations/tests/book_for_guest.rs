//! A booking at the desk is one command, with its numbered room and its payment.

use contracts::payments::{BankMode, Command, HotelMethod};
use contracts::reservations::{BookForGuest, DeskPayment, Guest, InvalidField, Refusal, Status};
use domain::RoomId;
use reservations::{Effect, Occasion};

use crate::common::*;
use crate::rooms::{clerk, rooms_of, with_rooms};

const CASH: DeskPayment = DeskPayment::Taken { method: HotelMethod::Cash, mode: BankMode::Live };

pub fn booking(bench: &ReservationBench, room: RoomId, payment: DeskPayment) -> BookForGuest {
    BookForGuest {
        quote: quote(bench, nights("2026-11-24", 2), 1),
        guest: guest(),
        requests: None,
        reference: None,
        payment,
        details: Default::default(),
        terms: Default::default(),
        guest_names: Vec::new(),
        agreed_price: None,
        override_reason: None,
        is_day_use: false,
        guest_id: None,
        room: Some(room),
        company: None,
    }
}

fn taken_by_type(bench: &ReservationBench) -> [u32; 2] {
    [0, 1].map(|nth| taken(bench, hotel().room_types[nth].id, date("2026-11-24")))
}

#[test]
fn it_gets_its_room_and_its_payment_link() {
    let (bench, rooms) = with_rooms();
    let booked = bench.call(&clerk(), booking(&bench, rooms[1], DeskPayment::Link)).unwrap();
    assert_eq!((booked.status(), rooms_of(&bench, &rooms, &booked)), (Status::Confirmed, vec![1, 1]));
    assert!(booked.stays[0].is_room_locked);
    assert_eq!(booked.payment_request().map(|request| request.amount), Some(booked.booked_total()));
    let is_link =
        |effect: &&Effect| matches!(effect, Effect::Mail { occasion: Occasion::PaymentRequested { .. }, .. });
    assert_eq!(bench.effects().iter().filter(is_link).count(), 1);
}

#[test]
fn a_taken_room_books_nothing() {
    let (bench, rooms) = with_rooms();
    bench.call(&clerk(), booking(&bench, rooms[1], DeskPayment::AtHotel)).unwrap();
    bench.effects();
    let refused = bench.call(&clerk(), booking(&bench, rooms[1], CASH));
    assert_eq!(refused, Err(Refusal::RoomTaken { night: date("2026-11-24") }));
    assert_eq!(
        (taken_by_type(&bench), bench.effects(), sent_except_recovery_records(&bench)),
        ([1, 0], vec![], vec![])
    );
}

#[test]
fn a_link_without_an_address_books_nothing() {
    let (bench, rooms) = with_rooms();
    let guest = Guest { email: None, ..guest() };
    let request = BookForGuest { guest, ..booking(&bench, rooms[0], DeskPayment::Link) };
    assert_eq!(bench.call(&clerk(), request), Err(Refusal::Invalid(InvalidField::NoEmail)));
    assert_eq!(taken_by_type(&bench), [0, 0]);
}

#[test]
fn a_repeated_key_books_and_pays_once() {
    let (bench, rooms) = with_rooms();
    let request = booking(&bench, rooms[0], CASH);
    let send = || bench.command_under(Some(7), &clerk(), request.clone().into()).unwrap();
    assert_eq!(send(), send());
    assert_eq!(taken_by_type(&bench), [1, 0]);
    let sent = sent_except_recovery_records(&bench);
    let [Command::BeginPayment(paid)] = sent.as_slice() else { panic!("{sent:?}") };
    assert_eq!(paid.payable.amount.amount, request.quote.total);
}

#[test]
fn a_hold_in_a_room_of_another_type_takes_and_releases_that_type() {
    let (bench, rooms) = with_rooms();
    let held = bench.call(&clerk(), booking(&bench, rooms[2], DeskPayment::Card)).unwrap();
    assert_eq!((held.status(), taken_by_type(&bench)), (Status::Held, [0, 1]));
    bench.advance_secs(3600);
    assert_eq!((taken_by_type(&bench), bench.violations()), ([0, 0], vec![]));
}

#[test]
fn a_hold_gets_its_room_when_it_is_paid() {
    let (bench, rooms) = with_rooms();
    let held = bench.call(&clerk(), booking(&bench, rooms[1], DeskPayment::Card)).unwrap();
    pay(&bench, &held, 1);
    assert_eq!((status(&bench, held.id), rooms_of(&bench, &rooms, &held)), (Status::Confirmed, vec![1, 1]));
}

#[test]
fn the_confirmation_waits_for_the_payment_that_staff_has_taken() {
    let (bench, rooms) = with_rooms();
    let confirmations = || {
        let effects = bench.effects().into_iter();
        effects.filter(|effect| matches!(effect, Effect::Mail { occasion: Occasion::Confirmed, .. })).count()
    };
    let booked = bench.call(&clerk(), booking(&bench, rooms[0], CASH)).unwrap();
    assert_eq!(confirmations(), 0, "it would ask for the total");
    pay(&bench, &booked, booked.dues.open_payment.unwrap().0);
    assert_eq!(confirmations(), 1);
    cancel(&bench, &administrator(), booked.id).unwrap();
    assert_eq!(confirmations(), 0);
}
