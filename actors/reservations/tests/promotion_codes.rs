//! The limits of promotion codes: their uses, guesses, and who reads them.

use contracts::HotelRole;
use contracts::reservations::{
    GetManagedHotel, GetOffers, InvalidField, ListManagedHotels, Quote, Refusal, Status,
};
use protocol::Principal;
use serde_json::{Value, json};

use crate::change_stay::{change_to, check};
use crate::common::*;
use crate::price_rules::{line, of_line, quotes};
use crate::services::test_api;

const DAY: &str = "2026-12-24";

fn with_code(promotion: Value) -> Value {
    let mut line = line(json!([{}]));
    line["promotions"] = json!([promotion]);
    line
}

fn used_once() -> ReservationBench {
    open_with(of_line(&with_code(json!({"code": "ONCE", "percent": 50, "max_uses": 1}))))
}

fn request(length: i32) -> GetOffers {
    GetOffers { promo_code: Some("once".into()), ..GetOffers::new(hotel().id, nights(DAY, length), 2, 1) }
}

fn discounted(bench: &ReservationBench, caller: &Principal, request: GetOffers) -> Result<Quote, Refusal> {
    Ok(quotes(bench, caller, request)?.remove(0))
}

#[test]
fn a_code_is_used_by_a_limited_number_of_bookings() {
    let (bench, ann, bob) = (used_once(), user("ann"), user("bob"));
    let quote = discounted(&bench, &ann, request(2)).unwrap();
    let booked = hold(&bench, &ann, quote.clone()).unwrap();
    pay(&bench, &booked, 1);
    assert_eq!(hold(&bench, &bob, quote.clone()), Err(Refusal::OfferExpired));
    assert_eq!(discounted(&bench, &bob, request(2)), Err(Refusal::Invalid(InvalidField::UnknownPromoCode)));
    // The booking that has used it keeps it.
    let shorter = discounted(&bench, &ann, GetOffers { change_of: Some(booked.id), ..request(1) }).unwrap();
    assert_eq!(change_to(&bench, &ann, &booked, shorter, None).unwrap().reservation.total().amount, 5_000);
    check(&bench);
    cancel(&bench, &ann, booked.id).unwrap();
    hold(&bench, &bob, quote).unwrap();
    check(&bench);
}

#[test]
fn neither_a_change_nor_a_late_payment_uses_a_code_too_often() {
    let (bench, ann, bob) = (used_once(), user("ann"), user("bob"));
    let late = hold(&bench, &ann, discounted(&bench, &ann, request(2)).unwrap()).unwrap();
    bench.advance_secs(3600);
    let without = confirmed(&bench, &ann, nights(DAY, 1));
    let longer = discounted(&bench, &ann, GetOffers { change_of: Some(without.id), ..request(2) }).unwrap();
    hold(&bench, &bob, discounted(&bench, &bob, request(2)).unwrap()).unwrap();
    assert_eq!(change_to(&bench, &ann, &without, longer, None), Err(Refusal::OfferExpired));
    pay(&bench, &late, 1);
    assert_eq!(status(&bench, late.id), Status::Expired);
    check(&bench);
}

#[test]
fn only_those_who_set_prices_can_read_the_codes() {
    let bench = open_with(of_line(&with_code(json!({"code": "SECRET", "percent": 50}))));
    let codes = HotelRole::ALL.map(|role| {
        let caller = Principal { resources: vec![role.in_token(hotel().id)], ..staff(hotel().id) };
        let one = bench.call(&caller, GetManagedHotel { hotel: hotel().id }).unwrap();
        let listed = bench.call(&caller, ListManagedHotels { after: None, limit: 1 }).unwrap();
        assert_eq!(listed[0], one);
        (role.as_str(), one.hotel.promotions.len())
    });
    assert_eq!(codes, [("manager", 1), ("receptionist", 0), ("revenue_manager", 1), ("housekeeper", 0)]);
}

#[tokio::test]
async fn guesses_are_slowed_and_a_known_code_does_not_reset_the_delay() {
    let (api, anybody) = (test_api(false), Principal::anonymous());
    let line = with_code(json!({"code": "KNOWN", "percent": 5})).to_string();
    assert_eq!(api.send(&administrator(), "POST", "/v1/hotels/import", Some(line), &[]).await.status, 200);
    let status = async |code: &str| {
        let path =
            format!("/v1/hotels/{}/offers?check_in={DAY}&check_out=2026-12-26&promo_code={code}", hotel().id);
        api.get(&anybody, &path).await.status
    };
    let mut guesses = Vec::new();
    for guess in 0..30 {
        assert_eq!((status("known").await, status("").await), (200, 200));
        guesses.push(status(&format!("GUESS{guess}")).await);
    }
    // The delay doubles, so that even a slow machine meets it.
    assert!(guesses[..10] == [422; 10] && guesses.contains(&429), "{guesses:?}");
}
