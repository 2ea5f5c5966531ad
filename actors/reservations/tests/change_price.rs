//! Prices that staff agrees for rooms that are already booked.

use contracts::reservations::{
    AgreedPrice, CheckIn, FolioItem, InvalidField, PreviewPrice, Quote, Refusal, Reservation,
};
use domain::Hotel;

use crate::change_stay::{change_to, check, offer};
use crate::common::*;
use crate::folio::unpaid;

const DAY: &str = "2026-12-24";

/// Makes the change, which must cost as much as its preview.
fn agree(
    bench: &ReservationBench,
    of: &Reservation,
    stay: Option<u16>,
    quote: Option<Quote>,
    price: AgreedPrice,
) -> Result<Reservation, Refusal> {
    let desk = staff(of.hotel);
    let shown = bench.call(&desk, PreviewPrice { reservation: of.id, stay, quote, price })?;
    let changed = change_to(bench, &desk, of, shown.quote.clone(), None).unwrap().reservation;
    assert_eq!(changed.total().amount, shown.quote.total);
    check(bench);
    Ok(changed)
}

fn with_vat_only() -> ReservationBench {
    open_with(Hotel { taxes: hotel().taxes[..1].to_vec(), ..hotel() })
}

#[test]
fn a_longer_stay_gets_an_agreed_price_for_each_night() {
    let bench = with_vat_only();
    let booked = agree(&bench, &unpaid(&bench, 3), None, None, AgreedPrice::Night(9_500)).unwrap();
    let longer = offer(&bench, &staff(booked.hotel), &booked, nights(DAY, 4), 1, 0).unwrap();
    assert_eq!(longer.nightly, [9_500, 9_500, 9_500, 10_000]);
    let changed = agree(&bench, &booked, None, Some(longer), AgreedPrice::Night(9_500)).unwrap();
    assert_eq!(changed.as_quote().nightly, [9_500; 4]);
    assert!(changed.folio.lines.iter().all(|line| matches!(line.item, FolioItem::RoomNight { .. })));
}

#[test]
fn an_agreed_total_is_met_to_the_cent_and_leaves_past_nights_alone() {
    let bench = open();
    let booked = unpaid(&bench, 4);
    for total in [0, 32_000, 42_000] {
        let changed = agree(&bench, &booked, None, None, AgreedPrice::Stay(total)).unwrap();
        assert_eq!(changed.total().amount, total);
    }
    bench.set_now(at("2026-12-24T16:00:00Z"));
    let arrived = bench.call(&staff(booked.hotel), CheckIn::all(booked.id)).unwrap();
    bench.set_now(at("2026-12-25T12:00:00Z"));
    // The tax of 5 % that is added skips one in 21 totals.
    for total in 30_000..30_022 {
        let changed = agree(&bench, &booked, None, None, AgreedPrice::Stay(total)).unwrap();
        assert_eq!(changed.total().amount, total);
        assert!(changed.folio.lines[arrived.folio.lines.len()..].iter().all(|line| line.date > date(DAY)));
    }
    let changed = agree(&bench, &booked, None, None, AgreedPrice::Night(8_000)).unwrap();
    assert_eq!(changed.total().amount, 10_500 + 3 * 8_000);
    let too_low = agree(&bench, &booked, None, None, AgreedPrice::Stay(10_499));
    assert_eq!(too_low.unwrap_err(), Refusal::Invalid(InvalidField::Total));
}

#[test]
fn one_room_or_all_get_a_price_while_their_type_is_sold_out() {
    let (bench, ann, rooms) = (with_vat_only(), user("ann"), hotel().room_types[0].rooms);
    let booked = hold(&bench, &ann, quote(&bench, nights(DAY, 2), rooms)).unwrap();
    pay(&bench, &booked, 1);
    let price = AgreedPrice::Stay(15_000);
    let elsewhere = staff(hotel_in("other", "Europe/Berlin").id);
    let request = PreviewPrice { reservation: booked.id, stay: None, quote: None, price };
    assert_eq!(bench.call(&elsewhere, request).unwrap_err(), Refusal::NoSuchReservation);

    let changed = agree(&bench, &booked, Some(2), None, price).unwrap();
    assert_eq!([0, 1].map(|stay| changed.stays[stay].nights[0].price), [10_000, 7_500]);
    assert_eq!(changed.change().unwrap().refund, 5_000);
    let changed = agree(&bench, &booked, None, None, AgreedPrice::Night(11_000)).unwrap();
    assert!(changed.stays.iter().flat_map(|stay| &stay.nights).all(|night| night.price == 11_000));
}
