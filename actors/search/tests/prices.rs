//! The lowest prices of nights.

use crate::common::*;
use contracts::search::{GetNightPrices, Night, NightPrice, Refusal, ReplaceNights};
use domain::{HotelId, TaxRule};

#[test]
fn each_night_has_its_lowest_price_and_what_its_day_allows() {
    let bench = bench();
    let double = room("Double", 2, 2, vec![plan("Flexible", 10_000), plan("Saver", 9_000)]);
    let mut made = hotel("a", vec![double, room("Suite", 4, 1, vec![plan("Flexible", 30_000)])]);
    made.taxes = vec![TaxRule::new("City", domain::Percent::from_basis_points(1_000), false)];
    add(&bench, &made);
    let saver = made.room_types[0].rate_plans[1].id;
    let nights = vec![
        (day(2), Night { taken: 1, prices: vec![(saver, 7_000)], ..Night::default() }),
        (day(3), Night { taken: 2, ..Night::default() }),
        (day(4), Night { min_stay: 3, closed_to_departure: true, ..Night::default() }),
        (day(5), Night { closed_to_arrival: true, ..Night::default() }),
    ];
    set_nights(&bench, &made, nights, 0);
    let get = |guests, rooms| {
        let request =
            GetNightPrices { hotel: made.id, from: day(-1), nights: 7, guests, rooms, children: Vec::new() };
        let found = ask(&bench, request).unwrap().nights;
        assert!(found.iter().zip(-1..).all(|(night, number)| night.date == day(number)));
        let row = |night: &NightPrice| (night.price, night.min_stay, night.departure);
        found.iter().map(row).collect::<Vec<_>>()
    };
    let usual = (Some(9_900), Some(1), true);
    assert_eq!(
        get(2, 1),
        [
            // Yesterday.
            (None, None, false),
            usual,
            usual,
            (Some(7_700), Some(1), true),
            // Only the suite is left.
            (Some(33_000), Some(1), true),
            // The restrictions are those of the double room.
            (Some(9_900), Some(1), true),
            (Some(9_900), Some(1), true),
        ]
    );
    // Two double rooms, which the second day has not.
    let two = get(4, 2);
    assert_eq!(two[2..5], [(Some(19_800), Some(1), true), (None, None, true), (None, None, true)]);
    assert_eq!(two[5..], [(Some(19_800), Some(3), false), (Some(19_800), None, true)]);
}

#[test]
fn unknown_hotels_and_distant_nights_have_no_prices() {
    let bench = bench();
    let made = plain("a");
    add(&bench, &made);
    let (guests, rooms, children) = (2, 1, Vec::new());
    let request = GetNightPrices { hotel: made.id, from: day(549), nights: 3, guests, rooms, children };
    let nights = ask(&bench, request.clone()).unwrap().nights;
    let priced: Vec<_> = nights.iter().map(|night| (night.price.is_some(), night.departure)).collect();
    assert_eq!(priced, [(true, true), (false, true), (false, false)]);
    let unknown = GetNightPrices { hotel: HotelId(7), ..request.clone() };
    assert_eq!(ask(&bench, unknown), Err(Refusal::NoSuchHotel));
    assert!(matches!(ask(&bench, GetNightPrices { rooms: 3, ..request }), Err(Refusal::Party(_))));
}

#[test]
fn a_whole_calendar_replaces_earlier_nights_and_keeps_later_ones() {
    let bench = bench();
    let made = hotel("a", vec![room("Double", 2, 1, vec![plan("Flexible", 10_000)])]);
    add(&bench, &made);
    take(&bench, &made, 1, &[1], 0);
    take(&bench, &made, 3, &[1], 20);
    let nights = vec![(day(2), Night { stop_sell: true, ..Night::default() })];
    apply(&bench, ReplaceNights { hotel: made.id, room_type: made.room_types[0].id, nights, at: at(10) });
    let request =
        GetNightPrices { hotel: made.id, from: day(1), nights: 3, guests: 2, rooms: 1, children: Vec::new() };
    let prices: Vec<_> = ask(&bench, request).unwrap().nights.iter().map(|night| night.price).collect();
    assert_eq!(prices, [Some(10_000), None, None]);
    assert_valid(&bench);
}
