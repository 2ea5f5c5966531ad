//! Per-person, per-night taxes, and the ages of children that they depend on.

use crate::common::*;
use crate::services::test_api;
use contracts::reservations::{
    BookForGuest, ChangeStatus, ChangeStay, DeskPayment, GetOffers, InvalidField, PartyError, Quote, Refusal,
    Reservation, WithdrawChange,
};
use domain::{Hotel, StayDates, TaxDue, TouristTax};
use protocol::Principal;
use serde_json::{Value, json};

pub fn tax(name: &str, due: TaxDue) -> TouristTax {
    let (id, name) = (String::new(), name.into());
    let (exempt_below_age, nights_max) = (Some(10), Some(5));
    TouristTax {
        id,
        name,
        amount: 300,
        exempt_below_age,
        nights_max,
        due,
        valid_from: None,
        valid_until: None,
    }
}

/// A hotel with a tax that is paid online, and one that is paid at the hotel.
fn open_taxed() -> ReservationBench {
    let tourist_taxes = vec![tax("City tax", TaxDue::Online), tax("Kurtaxe", TaxDue::AtHotel)];
    open_with(Hotel { tourist_taxes, ..hotel() })
}

/// The quote of the first offer for two rooms.
fn party_quote(
    bench: &ReservationBench,
    caller: &Principal,
    stay: StayDates,
    guests: u32,
    children: Option<&[u8]>,
    change_of: Option<&Reservation>,
) -> Result<Quote, Refusal> {
    let request = GetOffers {
        children: children.map(<[u8]>::to_vec),
        change_of: change_of.map(|reservation| reservation.id),
        ..GetOffers::new(hotel().id, stay, guests, 2)
    };
    Ok(bench.call(caller, request)?.offers.remove(0).quote)
}

/// The ages, and the amount due at the hotel.
fn party(quote: &Quote) -> (Vec<u8>, i64) {
    (quote.children.clone(), quote.taxes_at_hotel.iter().map(|tax| tax.amount).sum())
}

fn stored_party(bench: &ReservationBench, reservation: &Reservation) -> (Vec<u8>, i64) {
    party(&read(bench, &user("ann"), reservation.id).unwrap().as_quote())
}

#[test]
fn an_offer_has_the_tax_that_is_paid_online_and_the_one_at_the_hotel() {
    let bench = open_taxed();
    let stay = nights("2026-12-24", 2);
    let plain = quote(&open(), stay, 2);
    let family = party_quote(&bench, &user("ann"), stay, 4, Some(&[9, 10]), None).unwrap();
    assert_eq!(party(&family), (vec![9, 10], 3 * 2 * 300));
    let tax = family.taxes.last().unwrap();
    assert_eq!((tax.name.as_str(), tax.amount, tax.included), ("City tax", 1_800, false));
    assert_eq!(family.total, plain.total + 1_800);
    assert_eq!(family.penalty(), plain.penalty(), "the tax is not part of a fee");
    assert!(plain.penalty() > 0);
    let held = hold(&bench, &user("ann"), family.clone()).unwrap();
    assert_eq!(Quote { expires_at: family.expires_at, ..held.as_quote() }, family);
    // Without ages, all guests are adults.
    let adults = hold(&bench, &user("ann"), quote(&bench, nights("2027-01-04", 2), 1)).unwrap();
    assert_eq!(stored_party(&bench, &adults), (vec![], i64::from(adults.guests()) * 2 * 300));
    // A hold keeps the taxes that it was made with.
    change_hotel(&bench, |hotel| hotel.tourist_taxes.clear()).unwrap();
    assert_eq!(stored_party(&bench, &held), (vec![9, 10], 1_800));
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn the_tax_at_the_hotel_is_that_of_the_offer_even_if_it_has_risen_since() {
    let bench = open_taxed();
    let offered =
        party_quote(&bench, &user("ann"), nights("2026-12-24", 2), 4, Some(&[9, 10]), None).unwrap();
    change_hotel(&bench, |hotel| hotel.tourist_taxes[1].amount = 900).unwrap();
    let held = hold(&bench, &user("ann"), offered).unwrap();
    assert_eq!(stored_party(&bench, &held), (vec![9, 10], 1_800));
}

#[test]
fn children_have_an_age_and_somebody_who_is_older() {
    let bench = open_taxed();
    let stay = nights("2026-12-24", 2);
    let refused = Err(Refusal::Invalid(InvalidField::Party(PartyError::Children)));
    for children in [&[18][..], &[4, 5, 6, 7]] {
        assert_eq!(party_quote(&bench, &user("ann"), stay, 4, Some(children), None).map(|_| ()), refused);
        let quote = Quote { guests: 4, children: children.to_vec(), ..quote(&bench, stay, 2) };
        assert_eq!(hold(&bench, &user("ann"), quote).map(|_| ()), refused);
    }
    assert_eq!(taken(&bench, hotel().room_types[0].id, date("2026-12-24")), 0);
}

#[test]
fn staff_books_for_a_family() {
    let bench = open_taxed();
    let clerk = staff(hotel().id);
    let quote = party_quote(&bench, &clerk, nights("2026-12-24", 1), 3, Some(&[2]), None).unwrap();
    let (payment, details) = (DeskPayment::AtHotel, Default::default());
    let request = BookForGuest {
        quote,
        guest: guest(),
        requests: None,
        reference: None,
        payment,
        details,
        terms: Default::default(),
        guest_names: Vec::new(),
        agreed_price: None,
        override_reason: None,
        is_day_use: false,
        guest_id: None,
        room: None,
        company: None,
    };
    let booked = bench.call(&clerk, request).unwrap();
    assert_eq!(party(&read(&bench, &clerk, booked.id).unwrap().as_quote()), (vec![2], 600));
}

#[test]
fn a_change_of_the_stay_computes_the_taxes_anew() {
    let bench = open_taxed();
    let ann = user("ann");
    let quote = party_quote(&bench, &ann, nights("2026-12-24", 2), 4, Some(&[9, 10]), None).unwrap();
    let held = hold(&bench, &ann, quote).unwrap();
    open_payment(&bench, held.id, 9);
    pay(&bench, &held, 9);
    let change = |nights_now: i32, guests: u32, children: Option<&[u8]>| {
        let stay = nights("2026-12-24", nights_now);
        let quote = party_quote(&bench, &ann, stay, guests, children, Some(&held)).unwrap();
        let change = ChangeStay {
            reservation: held.id,
            expect: None,
            quote,
            penalty: None,
            address: Some(HERE),
            keep_price: false,
        };
        bench.call(&ann, change).unwrap().change
    };
    // A longer stay waits for its payment, and the ages stay as they are.
    let longer = change(3, 4, None);
    assert_eq!(longer.status, ChangeStatus::AwaitingPayment);
    assert_eq!(stored_party(&bench, &held), (vec![9, 10], 1_800));
    bench.call(&ann, WithdrawChange { reservation: held.id, expect: None }).unwrap();
    assert_eq!(stored_party(&bench, &held), (vec![9, 10], 1_800));
    let longer = change(3, 4, None);
    open_payment(&bench, held.id, 10);
    let amount = domain::Money::new(longer.payable, longer.quote.currency);
    let (reservation, payment) = (held.id, domain::PaymentId(10));
    let paid = contracts::reservations::PaymentSucceeded {
        reservation,
        payment,
        amount,
        method: None,
        by: None,
        invoice: None,
        payer: None,
        value_date: None,
    };
    bench.call(&payments(), paid).unwrap();
    assert_eq!(stored_party(&bench, &held), (vec![9, 10], 2_700));
    // Fewer guests cost less, and their taxes are refunded.
    let fewer = change(3, 3, Some(&[9]));
    assert_eq!(fewer.refund, 3 * 300);
    assert_eq!(stored_party(&bench, &held), (vec![9], 1_800));
    // A mistaken age can be corrected, although the total stays the same.
    assert_eq!(change(3, 3, Some(&[8])).status, ChangeStatus::Done);
    assert_eq!(stored_party(&bench, &held), (vec![8], 1_800));
    assert_eq!(bench.violations(), [] as [String; 0]);
}

fn line() -> Value {
    json!({"reference": "inn", "name": "Inn by the Lake", "city": "Annecy", "country": "FR", "latitude": 45.899, "longitude": 6.128,
        "time_zone": "Europe/Paris", "currency": "EUR",
        "tourist_taxes": [{"id": "city", "name": "Taxe de séjour", "amount": 310, "exempt_below_age": 18, "max_nights": 7, "due": "at_hotel"}],
        "room_types": [{"name": "Double", "sleeps": 4, "rooms": 2, "rate_plans": [
            {"name": "Flexible", "amount": 10000, "cancellation": {"free_until_hours": 24, "fee_percent": 80}}]}]})
}

#[tokio::test]
async fn the_rest_api_has_the_taxes_of_hotels_offers_and_reservations() {
    let api = test_api(false);
    let created = api.post(&administrator(), "/v1/hotels", line()).await;
    assert_eq!(
        (created.status, &created.json["tourist_taxes"]),
        (201, &line()["tourist_taxes"]),
        "{}",
        created.text
    );
    let id = created.json["id"].as_str().unwrap();
    let root = administrator();
    let import = |line: Value| api.post(&root, "/v1/hotels/import", json!([line]));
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
