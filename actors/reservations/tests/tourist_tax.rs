//! Per-person, per-night taxes, and the ages of children that they depend on.

use crate::common::*;
use crate::services::test_api;
use contracts::reservations::{
    BookForGuest, BookForParty, ChangeStatus, ChangeStay, ChangeStayOfParty, DeskPayment, GetParty,
    GetPartyOffers, GetStayDetails, GuestDetails, Hold, HoldForParty, HoldStay, InvalidField, Party,
    PartyError, PartyOffers, Quote, Refusal, Reservation, SetMealPlans, SetTouristTaxes, WithdrawChange,
};
use domain::{MealPlan, Stay, TaxDue, TouristTax};
use protocol::Principal;
use serde_json::{Value, json};

fn tax(name: &str, due: TaxDue) -> TouristTax {
    TouristTax { name: name.into(), amount: 300, exempt_below_age: Some(10), nights_max: Some(5), due }
}

/// A hotel with a tax that is paid online, and one that is paid at the hotel.
fn open_taxed() -> ReservationBench {
    let bench = open();
    let taxes = vec![tax("City tax", TaxDue::Online), tax("Kurtaxe", TaxDue::AtHotel)];
    bench.call(&staff(hotel().id), SetTouristTaxes { hotels: vec![(hotel().id, taxes)] }).unwrap();
    bench
}

fn party_offers(
    bench: &ReservationBench,
    caller: &Principal,
    stay: Stay,
    guests: u32,
    children: Option<&[u8]>,
    change_of: Option<&Reservation>,
) -> Result<PartyOffers, Refusal> {
    let request = GetPartyOffers {
        hotel: hotel().id,
        stay,
        guests,
        rooms: 2,
        children: children.map(<[u8]>::to_vec),
        change_of: change_of.map(|reservation| reservation.id),
    };
    bench.call(caller, request)
}

fn first(offers: PartyOffers) -> Quote {
    offers.offers.offers[0].quote.clone()
}

fn hold_for(bench: &ReservationBench, quote: Quote, children: &[u8]) -> Result<Reservation, Refusal> {
    let admission = admit(bench, &user("ann"), &quote, HERE)?;
    let hold = Hold { quote, guest: guest(), requests: None, reference: None, admission };
    let request = HoldForParty { hold, details: GuestDetails::default(), children: children.to_vec() };
    bench.call(&user("ann"), request)
}

fn party(bench: &ReservationBench, reservation: &Reservation) -> Party {
    bench.call(&user("ann"), GetParty { reservation: reservation.id }).unwrap()
}

/// The ages, and the amount due at the hotel.
fn found(party: Party) -> (Vec<u8>, i64) {
    (party.children, party.taxes_at_hotel.iter().map(|tax| tax.amount).sum())
}

#[test]
fn an_offer_has_the_tax_that_is_paid_online_and_a_reservation_the_other_one() {
    let bench = open_taxed();
    let stay = nights("2026-12-24", 2);
    let plain = quote(&open(), stay, 2);
    let offers = party_offers(&bench, &user("ann"), stay, 4, Some(&[9, 10]), None).unwrap();
    assert_eq!(found(offers.party.clone()), (vec![9, 10], 3 * 2 * 300));
    let quote = first(offers);
    let tax = quote.taxes.last().unwrap();
    assert_eq!((tax.name.as_str(), tax.amount, tax.included), ("City tax", 1_800, false));
    assert_eq!(quote.total, plain.total + 1_800);
    let held = hold_for(&bench, quote.clone(), &[9, 10]).unwrap();
    assert_eq!(held.quote.total, quote.total);
    assert_eq!(found(party(&bench, &held)), (vec![9, 10], 1_800));
    // All guests of older clients are adults.
    let adults =
        hold(&bench, &user("ann"), crate::common::quote(&bench, nights("2027-01-04", 2), 1)).unwrap();
    assert_eq!(found(party(&bench, &adults)), (vec![], i64::from(adults.quote.guests) * 2 * 300));
    let other = GetParty { reservation: held.id };
    assert_eq!(bench.call(&user("eve"), other), Err(Refusal::NoSuchReservation));
    // Bookings keep the taxes that they were made with.
    bench.call(&staff(hotel().id), SetTouristTaxes { hotels: vec![(hotel().id, Vec::new())] }).unwrap();
    assert_eq!(found(party(&bench, &held)), (vec![9, 10], 1_800));
    assert_eq!(bench.violations(), [] as [String; 0]);
}

/// Whoever holds rooms gets the details at once; everybody else reads them.
#[test]
fn the_reply_to_a_hold_has_the_details_that_are_read_later() {
    let bench = open_taxed();
    let stay = nights("2026-12-24", 2);
    let quote = first(party_offers(&bench, &user("ann"), stay, 4, Some(&[9, 10]), None).unwrap());
    let breakfast = SetMealPlans { hotels: vec![(hotel().id, vec![(quote.rate_plan, MealPlan::Breakfast)])] };
    bench.call(&staff(hotel().id), breakfast).unwrap();
    let japanese = GuestDetails { language: "ja".into(), ..GuestDetails::default() };
    let adults = (GuestDetails::default(), vec![], nights("2027-01-04", 2));
    for (details, children, stay) in [(japanese, vec![9, 10], stay), adults] {
        let quote = first(party_offers(&bench, &user("ann"), stay, 4, Some(&children), None).unwrap());
        let admission = admit(&bench, &user("ann"), &quote, HERE).unwrap();
        let hold = Hold { quote, guest: guest(), requests: None, reference: None, admission };
        let request = HoldStay { hold, guest: details.clone(), children: children.clone() };
        let held = bench.call(&user("ann"), request).unwrap();
        assert_eq!(held.details.guest, details);
        assert_eq!(held.details.party.children, children);
        assert!(!held.details.party.taxes_at_hotel.is_empty());
        assert_eq!(held.details.meal_plan, Some(MealPlan::Breakfast));
        let read = GetStayDetails { reservation: held.reservation.id };
        assert_eq!(bench.call(&user("ann"), read), Ok(held.details));
        assert_eq!(bench.call(&user("eve"), read), Err(Refusal::NoSuchReservation));
    }
}

#[test]
fn children_have_an_age_and_somebody_who_is_older() {
    let bench = open_taxed();
    let stay = nights("2026-12-24", 2);
    let refused = Err(Refusal::Invalid(InvalidField::Party(PartyError::Children)));
    for children in [&[18][..], &[4, 5, 6, 7]] {
        assert_eq!(party_offers(&bench, &user("ann"), stay, 4, Some(children), None).map(|_| ()), refused);
        let quote = Quote { guests: 4, ..quote(&bench, stay, 2) };
        assert_eq!(hold_for(&bench, quote, children).map(|_| ()), refused);
    }
    assert_eq!(taken(&bench, hotel().room_types[0].id, date("2026-12-24")), 0);
}

#[test]
fn staff_books_for_a_family() {
    let bench = open_taxed();
    let clerk = staff(hotel().id);
    let quote = first(party_offers(&bench, &clerk, nights("2026-12-24", 1), 3, Some(&[2]), None).unwrap());
    let payment = DeskPayment::AtHotel;
    let booking = BookForGuest { quote, guest: guest(), requests: None, reference: None, payment };
    let request = BookForParty { booking, details: GuestDetails::default(), children: vec![2] };
    let booked = bench.call(&clerk, request).unwrap();
    let read = bench.call(&clerk, GetParty { reservation: booked.id }).unwrap();
    assert_eq!(found(read), (vec![2], 600));
}

#[test]
fn a_change_of_the_stay_computes_the_taxes_anew() {
    let bench = open_taxed();
    let ann = user("ann");
    let quote = first(party_offers(&bench, &ann, nights("2026-12-24", 2), 4, Some(&[9, 10]), None).unwrap());
    let held = hold_for(&bench, quote, &[9, 10]).unwrap();
    open_payment(&bench, held.id, 9);
    pay(&bench, &held, 9);
    let change = |nights_now: i32, guests: u32, children: Option<&[u8]>| {
        let stay = nights("2026-12-24", nights_now);
        let offers = party_offers(&bench, &ann, stay, guests, children, Some(&held)).unwrap();
        let children = offers.party.children.clone();
        let quote = first(offers);
        let admission = admit(&bench, &ann, &quote, HERE).unwrap();
        let change = ChangeStay { reservation: held.id, expect: None, quote, penalty: None, admission };
        bench.call(&ann, ChangeStayOfParty { change, children }).unwrap().change
    };
    // A longer stay waits for its payment, and the ages stay as they are.
    let longer = change(3, 4, None);
    assert_eq!(longer.status, ChangeStatus::AwaitingPayment);
    assert_eq!(found(party(&bench, &held)), (vec![9, 10], 1_800));
    bench.call(&ann, WithdrawChange { reservation: held.id }).unwrap();
    assert_eq!(found(party(&bench, &held)), (vec![9, 10], 1_800));
    let longer = change(3, 4, None);
    let paid_as = longer.paid_as.unwrap();
    open_payment(&bench, paid_as, 10);
    let amount = domain::Money::new(longer.payable, longer.quote.currency);
    let (reservation, payment) = (paid_as, domain::PaymentId(10));
    let paid = contracts::reservations::PaymentSucceeded { reservation, payment, amount };
    bench.call(&payments(), paid).unwrap();
    assert_eq!(found(party(&bench, &held)), (vec![9, 10], 2_700));
    // Fewer guests cost less, and their taxes are refunded.
    let fewer = change(3, 3, Some(&[9]));
    assert_eq!(fewer.refund, 3 * 300);
    assert_eq!(found(party(&bench, &held)), (vec![9], 1_800));
    assert_eq!(bench.violations(), [] as [String; 0]);
}

fn line() -> Value {
    json!({"reference": "inn", "name": "Inn by the Lake", "city": "Annecy", "country": "FR", "latitude": 45.899, "longitude": 6.128,
        "time_zone": "Europe/Paris", "currency": "EUR",
        "tourist_taxes": [{"name": "Taxe de séjour", "amount": 310, "exempt_below_age": 18, "max_nights": 7, "due": "at_hotel"}],
        "room_types": [{"name": "Double", "sleeps": 4, "rooms": 2, "rate_plans": [
            {"name": "Flexible", "amount": 10000, "cancellation": {"free_until_hours": 24, "penalty_percent": 80}}]}]})
}

#[tokio::test]
async fn the_rest_api_has_the_taxes_of_properties_offers_and_reservations() {
    let api = test_api(false);
    let created = api.post(&administrator(), "/v1/properties", line()).await;
    assert_eq!(
        (created.status, &created.json["tourist_taxes"]),
        (201, &line()["tourist_taxes"]),
        "{}",
        created.text
    );
    let id = created.json["id"].as_str().unwrap();
    let root = administrator();
    let import = |line: Value| api.post(&root, "/v1/properties/import", json!([line]));
    assert_eq!(import(line()).await.json["items"][0]["status"], "unchanged");
    let mut without = line();
    without.as_object_mut().unwrap().remove("tourist_taxes");
    assert_eq!(import(without).await.json["items"][0]["status"], "unchanged", "absent taxes stay");

    let stay = "check_in=2026-12-24&check_out=2026-12-26";
    let offers = format!("/v1/hotels/{id}/offers?{stay}&guests=4&children=4,17");
    let found = api.get(&user("ann"), &offers).await;
    let offer = &found.json["items"][0];
    let expected = json!([{"name": "Taxe de séjour", "amount": 1_240}]);
    assert_eq!(
        (&offer["taxes_at_hotel"], &offer["children"]),
        (&expected, &json!([4, 17])),
        "{}",
        found.text
    );
    assert_eq!(offer["total"]["amount"], 20_000);
    let new = json!({"offer": offer["offer"], "guest": {"name": "Ann", "email": "ann@inn.example"}});
    let booked = api.post(&user("ann"), "/v1/reservations", new).await;
    assert_eq!(booked.status, 201, "{}", booked.text);
    assert_eq!((&booked.json["taxes_at_hotel"], &booked.json["children"]), (&expected, &json!([4, 17])));
    let read =
        api.get(&user("ann"), &format!("/v1/reservations/{}", booked.json["id"].as_str().unwrap())).await;
    assert_eq!(read.json, booked.json);
    let wrong = api.get(&user("ann"), &format!("/v1/hotels/{id}/offers?{stay}&children=18")).await;
    assert_eq!((wrong.status, &wrong.json["errors"][0]["pointer"]), (400, &json!("/children")));
}
