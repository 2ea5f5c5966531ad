//! Lines that staff posts, agreed prices and overridden restrictions.

use contracts::reservations::{
    BookForGuest, CalendarChange, DeskPayment, GetOffers, NewLine, Nights, PostLine, Refusal, ReverseLine,
    SetCalendar,
};
use domain::{Money, Percent};

use crate::common::*;

#[test]
fn an_incidental_is_no_fee_and_outlasts_a_cancellation() {
    let (bench, clerk) = (open_with(with_other_vat(hotel())), staff(hotel().id));
    let booked = confirmed(&bench, &user("ann"), nights("2026-12-24", 2));
    let line = NewLine::Charge {
        description: "Flowers".into(),
        amount: 1_190,
        tax: Percent::from_basis_points(1_900),
    };
    let post = |caller| bench.call(caller, PostLine::new(booked.id, line.clone()));
    let guest = user("ann");
    let posted = post(&clerk).unwrap().reservation;
    assert_eq!((posted.totals().due, posted.unpaid_fees(), posted.total()), (1_190, 0, booked.total()));
    assert_eq!(posted.folio.lines.last().unwrap().taxes[0].amount, 190);
    pay_sum(&bench, &posted, 2, Money::new(1_190, posted.currency));
    let promised = read(&bench, &clerk, booked.id).unwrap().refund_at(bench.now()).amount;
    cancel(&bench, &guest, booked.id).unwrap();
    let refunded: i64 = refunds_ordered(&bench).iter().map(|(_, amount, _)| amount).sum();
    assert_eq!((promised, refunded), (21_000, 21_000));
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn only_lines_of_staff_are_reversed_and_only_once() {
    let (bench, clerk) = (open(), staff(hotel().id));
    let reservation = confirmed(&bench, &user("ann"), nights("2026-12-24", 2)).id;
    let discount = |amount| bench.call(&clerk, PostLine::new(reservation, NewLine::discount(amount, &[])));
    assert!(discount(21_001).is_err());
    let line = discount(1_000).unwrap().number;
    for _ in 0..2 {
        let reversal =
            bench.call(&clerk, ReverseLine { reservation, line, reason: None, expect: None }).unwrap();
        assert_eq!((reversal.number, reversal.reservation.folio.balance()), (line + 1, 0));
    }
    assert_eq!(
        bench.call(&clerk, ReverseLine { reservation, line: 1, reason: None, expect: None }),
        Err(Refusal::NotReversible)
    );
}

#[test]
fn a_discount_shrinks_with_the_stay() {
    let (bench, clerk) = (open(), staff(hotel().id));
    let reservation = confirmed(&bench, &user("ann"), nights("2026-12-14", 3)).id;
    let booked =
        bench.call(&clerk, PostLine::new(reservation, NewLine::discount(9_000, &[]))).unwrap().reservation;
    crate::change_stay::change(&bench, &clerk, &booked, nights("2026-12-14", 2), 1).unwrap();
    assert_eq!(read(&bench, &clerk, reservation).unwrap().folio.discount(), 6_000);
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn staff_books_a_closed_night_at_an_agreed_price() {
    let (bench, clerk, hotel, stay) = (open(), staff(hotel().id), hotel(), nights("2026-12-24", 3));
    let (nights, change) = (
        Nights { from: stay.check_in(), to: stay.check_in() },
        CalendarChange { stop_sell: Some(true), ..Default::default() },
    );
    bench.call(&clerk, SetCalendar::one(hotel.id, hotel.room_types[0].id, nights, change)).unwrap();
    let request = GetOffers { overrides_restrictions: true, ..GetOffers::new(hotel.id, stay, 2, 1) };
    assert_eq!(bench.call(&user("ann"), request.clone()).unwrap().offers, []);
    let quote = bench.call(&clerk, request).unwrap().offers.remove(0).quote;
    let book = |reason: Option<&str>| {
        let request = BookForGuest {
            quote: quote.clone(),
            guest: guest(),
            requests: None,
            reference: None,
            payment: DeskPayment::AtHotel,
            details: Default::default(),
            terms: Default::default(),
            guest_names: Vec::new(),
            agreed_price: Some(25_003),
            override_reason: reason.map(str::to_owned),
            is_day_use: false,
            guest_id: None,
            room: None,
            company: None,
        };
        bench.call(&clerk, request)
    };
    assert_eq!(book(None), Err(Refusal::StopSell { night: stay.check_in() }));
    let booked = book(Some("A regular")).unwrap();
    assert_eq!((booked.folio.balance(), booked.correspondence.notes[0].is_override), (25_003, true));
    assert_eq!(bench.violations(), [] as [String; 0]);
}
