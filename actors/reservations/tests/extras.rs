//! Extras: their price and tax, and how they follow changes, cancellations and early departures.

use crate::change_stay::{change_to, check, pay_change};
use crate::common::*;
use crate::price_rules::{book, line, of_line, quotes};
use crate::services::test_api;
use contracts::payments::{Command, Payments};
use contracts::reservations::{
    CheckIn, CheckOut, ExtraChoice, FolioItem, GetOffers, GetPayable, InvalidField, Refusal, Reservation,
};
use domain::ExtraId;
use serde_json::{Value, json};

const DAY: &str = "2026-12-24";

/// Rooms for 100 with 7 % VAT.
fn with_extras() -> Value {
    let mut line = line(json!([{"cancellation": {"fee_percent": 50}}]));
    line["taxes"] = json!([{"name": "VAT", "percent": 7, "included": true}]);
    line["extras"] = json!([
        {"name": "Breakfast", "amount": 1_190, "per": "person_night", "tax": {"name": "VAT", "percent": 19, "included": true}},
        {"name": "Parking", "amount": 1_005, "per": "night", "max_quantity": 2, "tax": {"name": "Parking tax", "percent": 10}},
        {"name": "Dog", "amount": 3_000, "per": "stay"},
        {"name": "Spa", "amount": 2_000, "per": "person"},
    ]);
    line
}

fn request(length: i32, adults: u32, extras: Option<&[(&str, Option<u32>)]>) -> GetOffers {
    let choice = |(name, quantity): &(&str, _)| ExtraChoice {
        extra: ExtraId::of_name(hotel().id, name),
        quantity: *quantity,
    };
    let extras = extras.map(|extras| extras.iter().map(choice).collect());
    GetOffers {
        children: Some(vec![1]),
        extras,
        ..GetOffers::new(hotel().id, nights(DAY, length), adults + 1, 1)
    }
}

/// The day of the month, the description and the amount of each extra that stands on the folio.
fn charges(reservation: &Reservation) -> Vec<(i8, String, i64)> {
    let lines = reservation.folio.standing().filter_map(|(_, line)| match &line.item {
        FolioItem::Extra { name, quantity, .. } => {
            Some((line.date.civil().day(), format!("{quantity} {name}"), line.amount))
        }
        _ => None,
    });
    let mut lines: Vec<_> = lines.collect();
    lines.sort();
    lines
}

#[test]
fn extras_are_priced_by_their_unit_with_their_own_tax() {
    let bench = open_with(of_line(&with_extras()));
    let extras_total = |extras| {
        quotes(&bench, &user("ann"), request(3, 2, Some(extras))).map(|found| found[0].total - 30_000)
    };
    assert_eq!(extras_total(&[("Breakfast", None)]), Ok(7_140), "the infant is not counted");
    assert_eq!(extras_total(&[("Breakfast", Some(3)), ("Dog", Some(0))]), Ok(10_710));
    assert_eq!(extras_total(&[("Parking", None)]), Ok(3_015 + 302), "the tax is rounded once");
    assert_eq!(extras_total(&[("Dog", Some(2)), ("Spa", None)]), Ok(10_000));
    assert_eq!(
        extras_total(&[("Parking", Some(3))]),
        Err(Refusal::Invalid(InvalidField::ExtraQuantity { max: 2 }))
    );
    assert_eq!(
        extras_total(&[("Spa", Some(4))]),
        Err(Refusal::Invalid(InvalidField::ExtraQuantity { max: 3 }))
    );
    assert_eq!(extras_total(&[("Cat", None)]), Err(Refusal::Invalid(InvalidField::UnknownExtra)));
    assert_eq!(
        extras_total(&[("Dog", None), ("Dog", None)]),
        Err(Refusal::Invalid(InvalidField::UnknownExtra))
    );
}

#[test]
fn a_cancellation_fee_is_not_charged_on_extras() {
    let bench = open_with(of_line(&with_extras()));
    let booked = book(&bench, request(2, 2, Some(&[("Breakfast", None)])));
    bench.sent::<Payments>();
    let cancelled = cancel(&bench, &user("ann"), booked.id).unwrap();
    assert_eq!((cancelled.penalty(), charges(&cancelled)), (10_000, vec![]));
    let [Command::RefundPayment(order)] = &sent_except_recovery_records(&bench)[..] else {
        panic!("one refund")
    };
    assert_eq!(order.amount.amount, 14_760);
    check(&bench);
}

#[test]
fn a_guest_adds_extras_later_and_they_follow_a_change_at_their_agreed_price() {
    let (bench, ann) = (open_with(of_line(&with_extras())), user("ann"));
    let booked = book(&bench, request(2, 2, None));
    let change = |request| {
        let quote =
            quotes(&bench, &ann, GetOffers { change_of: Some(booked.id), ..request }).unwrap().remove(0);
        change_to(&bench, &ann, &booked, quote, None)
    };
    let added = change(request(2, 2, Some(&[("Breakfast", None), ("Dog", None)]))).unwrap().change;
    assert_eq!((added.payable, added.penalty), (7_760, 0));
    let payable = bench
        .call(&payments(), GetPayable { reservation: booked.id, amount: None, at_hotel: false, payer: None })
        .unwrap();
    assert_eq!(payable.amount.amount, 7_760);
    pay_change(&bench, booked.id, &added, 2);
    let again = change(request(2, 2, Some(&[("Dog", None), ("Breakfast", None)]))).unwrap();
    assert_eq!(again.reservation.changes.number, 1, "another order is no change");

    change_hotel(&bench, |hotel| hotel.extras.clear()).unwrap();
    let longer = change(request(3, 3, None)).unwrap().change;
    assert_eq!(longer.quote.total, 30_000 + 9 * 1_190 + 3_000);
    pay_change(&bench, booked.id, &longer, 3);
    // The rate has a cancellation fee already, but not on extras.
    let without = change(request(3, 3, Some(&[]))).unwrap();
    assert_eq!(
        (without.change.refund, without.change.penalty, charges(&without.reservation)),
        (13_710, 0, vec![])
    );
    check(&bench);
}

#[test]
fn further_items_and_nights_have_the_current_price() {
    let (bench, desk) = (open_with(of_line(&with_extras())), staff(hotel().id));
    let booked = book(&bench, request(2, 2, Some(&[("Breakfast", Some(1)), ("Dog", None)])));
    change_hotel(&bench, |hotel| hotel.extras.iter_mut().for_each(|extra| extra.amount = 5_000)).unwrap();
    let change = |request| {
        let quote = quotes(&bench, &desk, GetOffers { change_of: Some(booked.id), ..request })?.remove(0);
        Ok(change_to(&bench, &desk, &booked, quote, None)?.reservation.price().extras_total())
    };
    assert_eq!(
        change(request(3, 2, Some(&[("Breakfast", Some(2)), ("Dog", Some(2))]))),
        Ok(2 * 1_190 + 3_000 + 5 * 5_000)
    );
    change_hotel(&bench, |hotel| hotel.extras.clear()).unwrap();
    let more = change(request(3, 2, Some(&[("Dog", Some(3))])));
    assert_eq!(more, Err(Refusal::Invalid(InvalidField::ExtraQuantity { max: 2 })));
    assert_eq!(
        change(request(2, 2, Some(&[("Breakfast", Some(1)), ("Dog", Some(1))]))),
        Ok(2 * 1_190 + 3_000)
    );
    check(&bench);
}

#[test]
fn charges_for_nights_that_are_over_stay() {
    let (bench, desk) = (open_with(of_line(&with_extras())), staff(hotel().id));
    let booked = book(&bench, request(4, 2, Some(&[("Parking", None), ("Dog", None)])));
    bench.set_now(at("2026-12-24T16:00:00Z"));
    bench.call(&desk, CheckIn::all(booked.id)).unwrap();
    bench.set_now(at("2026-12-26T09:00:00Z"));
    let wanted = GetOffers {
        change_of: Some(booked.id),
        ..request(4, 2, Some(&[("Parking", Some(2)), ("Spa", Some(1))]))
    };
    let changed =
        change_to(&bench, &desk, &booked, quotes(&bench, &desk, wanted).unwrap().remove(0), None).unwrap();
    let charge = |day, text: &str, amount| (day, text.to_owned(), amount);
    let until_26th = [
        charge(24, "1 Dog", 3_000),
        charge(24, "1 Parking", 1_106),
        charge(25, "1 Parking", 1_105),
        charge(26, "1 Spa", 2_000),
        charge(26, "2 Parking", 2_211),
    ];
    assert_eq!(charges(&changed.reservation), [&until_26th[..], &[charge(27, "2 Parking", 2_211)]].concat());
    assert_eq!(changed.change.due_at_hotel, 2_000 + 2_211);
    check(&bench);

    bench.set_now(at("2026-12-27T09:00:00Z"));
    let left = bench.call(&desk, CheckOut::all(booked.id)).unwrap();
    assert_eq!(
        (charges(&left), left.price().extras_total(), left.total().amount),
        (until_26th.to_vec(), 9_422, 39_422)
    );
    check(&bench);
}

#[tokio::test]
async fn a_partner_books_extras_with_the_offer_or_with_the_reservation() {
    let (api, partner) = (test_api(false), client("partner"));
    let created = api.post(&administrator(), "/v1/hotels", with_extras()).await;
    let parking = created.json["extras"][1]["id"].as_str().unwrap();
    let day = reservations::zone::today(&reservations::zone::named("UTC"), protocol::Timestamp::wall_clock())
        .plus_days(9);
    let offers = format!("/v1/hotels/{}/offers?check_in={day}&check_out={}", hotel().id, day.plus_days(2));
    let plain = api.get(&partner, &offers).await.json["items"][0].clone();
    let with = api.get(&partner, &format!("{offers}&extras={parking}:2")).await.json["items"][0].clone();
    let expected = json!([{"extra_id": parking, "name": "Parking", "quantity": 2, "date": day.to_string(), "night_count": 2, "amount": 4_020}]);
    assert_eq!(
        (&with["extras"], &with["taxes"][1]["amount"], &with["total"]["amount"]),
        (&expected, &json!(402), &json!(24_422))
    );

    let guest = json!({"name": "Ann", "email": "ann@example.org"});
    let book = |quantity: u32| json!({"offer": plain["offer"], "guest": guest, "extras": [{"extra_id": parking, "quantity": quantity}]});
    let held = api.post(&partner, "/v1/reservations", book(2)).await.json;
    assert_eq!(
        (&held["extras"], &held["taxes"], &held["total"]),
        (&expected, &with["taxes"], &with["total"])
    );
    let refused = api.post(&partner, "/v1/reservations", book(3)).await;
    assert_eq!((refused.status, &refused.json["errors"][0]["pointer"]), (422, &json!("/extras")));
    assert_eq!(api.get(&partner, &format!("{offers}&extras=parking")).await.status, 400);
}
