//! The search for guests, and the list of all bookings.

use std::collections::BTreeSet;

use contracts::reservations::{
    BookForGuest, BookingFilter, BookingNumber, CheckIn, CheckOut, ContactDetails, CreateGuest, DateType,
    DeskPayment, Guest, GuestPage, GuestPosition, ListGuests, ListHotelReservations, Refusal, Reservation,
    Status,
};
use domain::{CompanyId, HotelId};

use crate::book_for_guest::booking;
use crate::common::*;
use crate::guest_records::{book, create, night, request};
use crate::rooms::{clerk, with_rooms};

fn search(bench: &ReservationBench, text: &str, after: Option<GuestPosition>, limit: u32) -> GuestPage {
    let request = ListGuests { hotel: hotel().id, text: text.into(), after, limit, with_reservations: true };
    bench.call(&clerk(), request).unwrap()
}

/// The names of all pages, which have one guest each.
pub fn found(bench: &ReservationBench, text: &str) -> Vec<String> {
    let (mut names, mut after) = (Vec::new(), None);
    loop {
        let page = search(bench, text, after, 1);
        names.extend(page.items.into_iter().map(|record| record.details.name));
        after = page.next;
        if after.is_none() {
            return names;
        }
    }
}

#[test]
fn a_guest_is_found_by_the_details_that_they_give() {
    let bench = open();
    let [anna, lukasz, anders, taro] = ["Anna Müller-Weiß", "Łukasz Żółć", "Anders Ångström", "山田太郎"];
    let by_phone = request(&bench, 1, [anna, "a.m@example.org", "+43 664 1234567"]);
    let booked = bench.call(&clerk(), BookForGuest { reference: Some("T-7".into()), ..by_phone }).unwrap();
    let details = ContactDetails {
        name: lukasz.into(),
        phone: Some("012 345 67 89".into()),
        address: Some("Długa 5".into()),
        postcode: Some("31-147".into()),
        city: Some("Kraków".into()),
        ..ContactDetails::default()
    };
    bench.call(&clerk(), CreateGuest { hotel: hotel().id, details }).unwrap();
    create(&bench, anders, "");
    create(&bench, taro, "");
    let (id, number) = (booked.id.to_string(), BookingNumber::from(booked.id).to_string());
    let cases: [(&str, &[&str]); 6] = [
        (anna, &["muller", "mueller", "MÜL", "weiss anna", "a.m@example.org", "@example.org"]),
        (anna, &["0664 1234567", "+43 664 123", "0043664 1234567", "t-7", &id, &number]),
        (lukasz, &["luk", "zolc lukasz", "+48 12 345 67 89", "dluga", "krakow zolc", "31-147"]),
        (anders, &["angstrom", "aangstroem", "Ångström"]),
        (taro, &["山田", "太郎"]),
        ("", &["uller", "anna zolc", "0664 7654321", "other@example.org", "5", "-"]),
    ];
    for (name, texts) in cases {
        for text in texts {
            assert_eq!(found(&bench, text).join(", "), name, "{text}");
        }
    }
    // A guest with two words that match is listed once.
    assert_eq!(found(&bench, "an"), [anders, anna]);
    assert_eq!(found(&bench, "").len(), 4);
    assert_eq!(
        search(&bench, "anna", None, 10).reservations.iter().map(|one| one.id).collect::<Vec<_>>(),
        [booked.id]
    );
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn many_bookings_with_one_reference_go_on_in_the_next_page() {
    let (bench, first) = (open(), request(&open(), 1, ["", "", ""]));
    let booked = (1..=27).map(|day| {
        let guest = Guest { name: format!("Guest {day}"), ..first.guest.clone() };
        let (quote, reference) = (quote(&bench, night(day), 1), Some("TOUR".to_owned()));
        bench.call(&clerk(), BookForGuest { quote, guest, reference, ..first.clone() }).unwrap().id
    });
    let booked: BTreeSet<_> = booked.collect();
    create(&bench, "Tourneur", "");
    let page = search(&bench, "tour", None, 30);
    let next = search(&bench, "tour", page.next.clone(), 30);
    assert_eq!((page.items.len(), next.items.len(), next.next), (25, 3, None));
    let listed = page.reservations.iter().chain(&next.reservations).map(|one| one.id);
    assert_eq!(listed.collect::<BTreeSet<_>>(), booked);
    assert_eq!(found(&bench, "tour").len(), 28);
}

#[test]
fn a_room_finds_its_guest_from_the_check_in_to_the_check_out() {
    let (bench, rooms) = with_rooms();
    let booked = bench.call(&clerk(), booking(&bench, rooms[1], DeskPayment::AtHotel)).unwrap();
    bench.set_now(at("2026-11-24T14:00:00Z"));
    let in_rooms = || ["1", "2"].map(|number| found(&bench, number).len());
    assert_eq!(in_rooms(), [0, 0]);
    bench.call(&clerk(), CheckIn::all(booked.id)).unwrap();
    assert_eq!(in_rooms(), [0, 1]);
    bench.set_now(at("2026-11-26T09:00:00Z"));
    assert_eq!(in_rooms(), [0, 1]);
    bench.call(&clerk(), CheckOut::all(booked.id)).unwrap();
    assert_eq!(in_rooms(), [0, 0]);
}

#[test]
fn the_bookings_of_a_hotel_are_filtered_and_paged() {
    let bench = open();
    let long = BookForGuest {
        quote: quote(&bench, nights("2026-12-01", 3), 1),
        ..request(&bench, 1, ["Ann", "", ""])
    };
    let long = bench.call(&clerk(), long).unwrap();
    let cancelled = cancel(&bench, &clerk(), book(&bench, 5, ["Bob", "", ""]).id).unwrap();
    bench.advance_secs(86_400);
    let partner = confirmed(&bench, &client("agency"), night(3));
    hold(&bench, &user("eve"), quote(&bench, night(7), 1)).unwrap();
    let list = |filter: &BookingFilter, after| ListHotelReservations {
        hotel: hotel().id,
        filter: filter.clone(),
        after,
        limit: 2,
    };
    let dates = |date_type, from: &str, to: &str| BookingFilter {
        date_type,
        from: Some(date(from)),
        to: Some(date(to)),
        ..BookingFilter::default()
    };
    let all = BookingFilter::default;
    let cases: [(BookingFilter, &[&Reservation]); 9] = [
        (all(), &[&long, &partner, &cancelled]),
        (dates(DateType::Arrival, "2026-12-03", "2026-12-05"), &[&partner, &cancelled]),
        (dates(DateType::Stay, "2026-12-03", "2026-12-03"), &[&long, &partner]),
        (dates(DateType::Stay, "2026-12-04", "2026-12-04"), &[]),
        (dates(DateType::Booking, "2026-11-24", "2026-11-24"), &[&partner]),
        (BookingFilter { status: Some(Status::Cancelled), ..all() }, &[&cancelled]),
        (BookingFilter { source: Some("front_desk".into()), ..all() }, &[&long, &cancelled]),
        (BookingFilter { source: Some("channel".into()), ..all() }, &[]),
        (BookingFilter { company: Some(CompanyId(1)), ..all() }, &[]),
    ];
    for (filter, expected) in cases {
        let mut page = bench.call(&clerk(), list(&filter, None)).unwrap();
        if page.scanned_to.is_some() {
            page.items.extend(bench.call(&clerk(), list(&filter, page.scanned_to)).unwrap().items);
        }
        let listed: Vec<_> = page.items.iter().map(|(_, one)| one.id).collect();
        assert_eq!(listed, expected.iter().map(|one| one.id).collect::<Vec<_>>(), "{filter:?}");
    }
    let stranger = staff(HotelId::of_reference("another"));
    assert_eq!(bench.call(&stranger, list(&all(), None)), Err(Refusal::NotYourHotel));
    assert_eq!(bench.violations(), [] as [String; 0]);
}
