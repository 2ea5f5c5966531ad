//! Guests' profiles, online check-in and day use.

use contracts::privacy::AddressHash;
use contracts::reservations::{
    AddNote, BookForGuest, CheckIn, CheckOut, DeskPayment, EraseGuest, ErasureCause, GetGuestProfile,
    GetReport, InvalidField, Nights, PostalAddress, Refusal, Register, RegisteredGuest, Reservation,
};
use reservations::{Effect, Occasion};

use crate::common::*;
use crate::rooms::clerk;

fn register(booked: &Reservation, guests: usize) -> Register {
    let guest = RegisteredGuest { name: "Ann".into(), born_on: Some(date("1980-05-01")), nationality: None };
    let address = PostalAddress {
        street: "Rynek 1".into(),
        postcode: String::new(),
        city: "Kraków".into(),
        country: "PL".into(),
    };
    Register {
        reservation: booked.id,
        guests: vec![guest; guests],
        address,
        arrival: "18:00".parse().ok(),
        expect: None,
    }
}

#[test]
fn guests_who_have_not_checked_in_online_are_invited_once() {
    let bench = open();
    let [early, late] = ["ann", "bob"].map(|name| confirmed(&bench, &user(name), nights("2026-12-24", 2)));
    assert_eq!(bench.call(&user("bob"), register(&early, 1)), Err(Refusal::NoSuchReservation));
    assert_eq!(
        bench.call(&user("ann"), register(&early, 3)),
        Err(Refusal::Invalid(InvalidField::RegisteredGuests { max: 2 }))
    );
    assert_eq!(bench.call(&user("ann"), register(&early, 2)).unwrap().details.country.as_deref(), Some("PL"));
    let invited = |time| {
        bench.set_now(at(time));
        bench.advance_secs(0);
        let is_invitation = |effect| match effect {
            Effect::Mail { reservation, occasion: Occasion::RegistrationInvited, .. } => Some(reservation),
            _ => None,
        };
        bench.effects().into_iter().filter_map(is_invitation).collect::<Vec<_>>()
    };
    assert_eq!(
        ["2026-12-22T07:59:00Z", "2026-12-22T08:01:00Z", "2026-12-23T08:01:00Z"].map(invited),
        [vec![], vec![late.id], vec![]]
    );
}

#[test]
fn a_profile_has_the_stays_and_notes_of_a_guest_until_they_are_erased() {
    let bench = open();
    let [first, second] =
        ["2026-12-10", "2026-12-24"].map(|day| confirmed(&bench, &user("ann"), nights(day, 1)));
    for (text, is_about_guest) in [("Likes room 2", true), ("Late today", false)] {
        bench
            .call(
                &clerk(),
                AddNote { reservation: first.id, text: text.into(), is_about_guest, expect: None },
            )
            .unwrap();
    }
    bench.call(&clerk(), register(&first, 1)).unwrap();
    let profile = || {
        let profile = bench.call(&clerk(), GetGuestProfile { reservation: second.id }).unwrap();
        (
            profile.reservations.len(),
            profile.notes().iter().map(|(_, note)| note.text.clone()).collect::<Vec<_>>(),
        )
    };
    assert_eq!(profile(), (2, vec!["Likes room 2".to_owned()]));
    let cause = ErasureCause::Request {
        hotel: first.hotel,
        address: Some(AddressHash::of(&first.guest.email)),
        account: None,
    };
    bench.call(&protocol::Principal::service("ui"), EraseGuest { reservation: first.id, cause }).unwrap();
    assert_eq!((profile(), read(&bench, &clerk(), first.id).unwrap().registration), ((1, Vec::new()), None));
}

#[test]
fn a_day_use_has_no_night_and_frees_its_room_at_check_out() {
    let (bench, day) = (open(), date("2026-12-24"));
    let book = |length| {
        let request = BookForGuest {
            quote: quote(&bench, nights("2026-12-24", length), 1),
            guest: guest(),
            requests: None,
            reference: None,
            payment: DeskPayment::AtHotel,
            details: Default::default(),
            guest_names: Vec::new(),
            agreed_price: Some(5_000),
            override_reason: None,
            is_day_use: true,
            room: None,
        };
        bench.call(&clerk(), request)
    };
    assert_eq!(book(2), Err(Refusal::Invalid(InvalidField::DayUse)));
    assert_eq!(cancel(&bench, &clerk(), book(1).unwrap().id).unwrap().folio.balance(), 0);
    let booked = book(1).unwrap();
    assert_eq!((booked.folio.balance(), taken(&bench, booked.room_type(), day)), (5_000, 1));
    bench.set_now(at("2026-12-24T09:00:00Z"));
    bench.call(&clerk(), CheckIn::all(booked.id)).unwrap();
    let left = bench.call(&clerk(), CheckOut::all(booked.id)).unwrap();
    assert_eq!((left.folio.balance(), taken(&bench, booked.room_type(), day)), (5_000, 0));
    let report = bench
        .call(&clerk(), GetReport { hotel: booked.hotel, nights: Nights { from: day, to: day } })
        .unwrap()
        .period;
    assert_eq!((report.days[0].1.rooms_sold, report.days[0].1.room_revenue), (0, 0));
    assert_eq!(bench.violations(), [] as [String; 0]);
}
