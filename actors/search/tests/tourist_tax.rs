//! Per-person, per-night taxes, in searches.

use crate::common::*;
use contracts::search::{FindHotels, GetNightPrices, ListHotels, Refusal, UpdateHotel};
use domain::{Hotel, TaxDue, TouristTax};
use group::testing::Bench;
use search::Search;
use serde_json::{Value, json};

fn taxes() -> Vec<TouristTax> {
    let tax = |name: &str, due| TouristTax {
        id: String::new(),
        name: name.into(),
        amount: 300,
        exempt_below_age: Some(10),
        nights_max: Some(2),
        due,
        valid_from: None,
        valid_until: None,
    };
    vec![tax("City tax", TaxDue::Online), tax("\"Kurtaxe\"", TaxDue::AtHotel)]
}

fn set_taxes(bench: &Bench<Search>, hotel: &Hotel, tourist_taxes: Vec<TouristTax>, millis: i64) {
    apply(bench, UpdateHotel { hotel: Hotel { tourist_taxes, ..hotel.clone() }, at: at(millis) });
}

fn with_children(guests: u16, children: &[u8]) -> FindHotels {
    FindHotels { guests, children: children.to_vec(), ..sought(Some(stay(1, 4))) }
}

fn family_hotel() -> Hotel {
    let mut made = hotel("a", vec![room("Family", 4, 2, vec![plan("Flexible", 10_000)])]);
    made.taxes = Vec::new();
    made
}

#[test]
fn the_total_has_what_is_due_online_for_the_people_and_nights() {
    let bench = bench();
    let made = family_hotel();
    set_taxes(&bench, &made, taxes(), 1);
    let total = |search: FindHotels| {
        let found = ask(&bench, search).unwrap();
        found.hotels[0].offer.as_ref().unwrap().total
    };
    assert_eq!(total(with_children(2, &[])), 30_000 + 2 * 2 * 300);
    assert_eq!(total(with_children(4, &[9, 10])), 30_000 + 3 * 2 * 300);
    let night =
        GetNightPrices { hotel: made.id, from: day(1), nights: 1, guests: 3, rooms: 1, children: vec![4] };
    assert_eq!(ask(&bench, night).unwrap().nights[0].price, Some(10_000 + 2 * 300));
    // An older update is ignored, a later one is not.
    set_taxes(&bench, &made, Vec::new(), 0);
    assert_eq!(total(with_children(2, &[])), 31_200);
    set_taxes(&bench, &made, Vec::new(), 2);
    assert_eq!(total(with_children(2, &[])), 30_000);
    assert_valid(&bench);
}

#[test]
fn what_is_due_at_the_hotel_is_listed_beside_the_total() {
    let bench = bench();
    let (made, other) = (family_hotel(), hotel("b", family_hotel().room_types));
    add(&bench, &made);
    add(&bench, &other);
    set_taxes(&bench, &made, taxes(), 1);
    let found = found(&bench, &with_children(3, &[9])).hotels;
    let due = |hotel: &Hotel| {
        let offer = found.iter().find(|found| found.id == hotel.id).unwrap().offer.as_ref().unwrap();
        offer.taxes_at_hotel.iter().map(|tax| tax.amount).collect::<Vec<_>>()
    };
    assert_eq!((due(&made), due(&other)), (vec![1_200], vec![]));
    let page = ask(&bench, ListHotels { search: with_children(3, &[9]), count: false }).unwrap();
    let page: Value = serde_json::from_str(&page.json).unwrap();
    let offers =
        page["items"].as_array().unwrap().iter().map(|item| &item["cheapest_offer"]["taxes_at_hotel"]);
    let expected = [json!([{"name": "\"Kurtaxe\"", "amount": 1_200}])];
    assert_eq!(
        offers.filter(|taxes| !taxes.is_null()).collect::<Vec<_>>(),
        expected.iter().collect::<Vec<_>>()
    );
}

#[test]
fn at_least_one_guest_is_an_adult() {
    let bench = bench();
    add(&bench, &family_hotel());
    for (guests, children) in [(2, &[4, 5][..]), (2, &[18])] {
        let refused = ask(&bench, with_children(guests, children));
        assert!(matches!(refused, Err(Refusal::Party(error)) if error.field() == "children"), "{children:?}");
    }
}
