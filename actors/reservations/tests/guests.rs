//! Day use.

use contracts::reservations::{
    BookForGuest, CheckIn, CheckOut, DeskPayment, GetReport, InvalidField, NewLine, Nights, PostLine,
    Refusal, Reservation,
};
use domain::{Money, Percent};

use crate::common::*;
use crate::rooms::clerk;

fn day_use(bench: &ReservationBench, length: i32) -> Result<Reservation, Refusal> {
    let request = BookForGuest {
        quote: quote(bench, nights("2026-12-24", length), 1),
        guest: guest(),
        requests: None,
        reference: None,
        payment: DeskPayment::AtHotel,
        details: Default::default(),
        terms: Default::default(),
        guest_names: Vec::new(),
        agreed_price: Some(5_000),
        override_reason: None,
        is_day_use: true,
        guest_id: None,
        room: None,
        company: None,
    };
    bench.call(&clerk(), request)
}

#[test]
fn a_day_use_has_no_night_and_frees_its_room_at_check_out() {
    let (bench, day) = (open(), date("2026-12-24"));
    let book = |length| day_use(&bench, length);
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
    // It is room revenue, but no room is sold for the night.
    let net: i64 = left.folio.lines.iter().map(contracts::reservations::FolioLine::net).sum();
    assert_eq!((report.days[0].1.rooms_sold, report.days[0].1.room_revenue), (0, net));
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn a_cancelled_day_use_keeps_its_other_incidentals() {
    let (bench, desk) = (open_with(with_other_vat(hotel())), staff(hotel().id));
    let booked = day_use(&bench, 1).unwrap();
    let line = NewLine::Charge {
        description: "Flowers".into(),
        amount: 1_190,
        tax: Percent::from_basis_points(1_900),
    };
    bench.call(&desk, PostLine::new(booked.id, line)).unwrap();
    assert_eq!(cancel(&bench, &desk, booked.id).unwrap().folio.balance(), 1_190);
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn a_prepaid_day_use_is_promised_the_refund_that_it_gets() {
    let (bench, desk) = (open(), staff(hotel().id));
    let booked = day_use(&bench, 1).unwrap();
    pay_sum(&bench, &booked, 1, Money::new(5_000, booked.currency));
    let promised = read(&bench, &desk, booked.id).unwrap().refund_with(0);
    cancel(&bench, &desk, booked.id).unwrap();
    let refunded: i64 = refunds_ordered(&bench).iter().map(|(_, amount, _)| amount).sum();
    assert_eq!((promised, refunded), (5_000, 5_000));
}
