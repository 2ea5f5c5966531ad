//! Every fee is calculated from the discounted prices.

use contracts::payments::{Payments, RefundReason};
use contracts::reservations::{
    ChangeStay, CheckIn, CheckOut, FolioItem, GetOffers, InvalidField, NewLine, NoShow, PostLine, Refusal,
    Reservation,
};
use domain::{Hotel, Money, Percent, TaxKind, TaxRule};
use serde_json::{Value, json};

use crate::change_stay::{change, change_to, check, offer, pay_change};
use crate::collection::{DAY, now};
use crate::common::*;
use crate::price_rules::{book, line, of_line, quotes};
use crate::rooms::clerk;
use crate::several_rooms::cancel_room;

/// Ann's paid rooms, at 100 a night and without taxes.
fn booked(cancellation: &Value, length: i32, rooms: u32) -> (ReservationBench, Reservation) {
    let bench = open_with(of_line(&line(json!([{"cancellation": cancellation}]))));
    let paid = book(&bench, GetOffers::new(hotel().id, nights(DAY, length), rooms, rooms));
    (bench, paid)
}

fn post(bench: &ReservationBench, of: &Reservation, line: NewLine) -> Reservation {
    bench.call(&clerk(), PostLine::new(of.id, line)).unwrap().reservation
}

/// Goodwill: a discount on the nights, and its refund from the first payment.
pub fn give_back(bench: &ReservationBench, paid: &Reservation, amount: i64) {
    post(bench, paid, NewLine::discount(amount, &[]));
    report_refunds(bench, paid, paid.id.0, refunded(amount));
    bench.sent::<Payments>();
}

fn fees(of: &Reservation) -> i64 {
    of.folio.sum(FolioItem::is_fee)
}

#[test]
fn goodwill_lowers_the_fee_and_the_refund_of_a_cancellation() {
    for (cancellation, shown, fee) in [
        (json!({"free_until_hours": 24, "fee_percent": 100}), 20_000, 0),
        (json!({"fee_percent": 100}), 20_000, 20_000),
        (json!({"fee_percent": 50}), 10_000, 10_000),
        (json!({"fee_nights": 1}), 6_666, 6_666),
    ] {
        let (bench, paid) = booked(&cancellation, 3, 1);
        give_back(&bench, &paid, 10_000);
        let found = now(&bench, &paid);
        let refund = 20_000 - fee;
        assert_eq!((found.fee_quote().penalty(), found.refund_at(bench.now()).amount), (shown, refund));
        let cancelled = cancel(&bench, &user("ann"), paid.id).unwrap();
        assert_eq!((fees(&cancelled), cancelled.folio.discount()), (fee, 0), "{cancellation}");
        let order = (refund > 0).then_some((paid.id.0, 10_000 + refund, RefundReason::Cancelled));
        assert_eq!(refunds_ordered(&bench), Vec::from_iter(order), "{cancellation}");
        check(&bench);
    }
}

#[test]
fn a_no_show_and_an_early_departure_cost_a_share_of_the_discounted_nights() {
    let arrival = || {
        let (bench, paid) = booked(&json!({"fee_percent": 50}), 3, 1);
        give_back(&bench, &paid, 9_000);
        bench.set_now(at("2026-12-24T16:00:00Z"));
        (bench, paid)
    };
    let (bench, paid) = arrival();
    assert_eq!(fees(&bench.call(&clerk(), NoShow::all(paid.id)).unwrap()), 10_500);
    let too_high = Refusal::Invalid(InvalidField::FeeAboveDifference { difference: 14_000 });
    for (penalty, keep_price, fee) in
        [(None, false, Ok(7_000)), (None, true, Ok(14_000)), (Some(14_001), false, Err(too_high))]
    {
        let (bench, paid) = arrival();
        bench.call(&clerk(), CheckIn::all(paid.id)).unwrap();
        bench.set_now(at("2026-12-25T09:00:00Z"));
        let penalty = penalty.map(|amount| Money::new(amount, paid.currency));
        let left = bench.call(&clerk(), CheckOut { penalty, keep_price, ..CheckOut::all(paid.id) });
        assert_eq!(left.map(|left| fees(&left)), fee);
        check(&bench);
    }
}

#[test]
fn a_discount_on_one_room_lowers_only_the_fee_of_that_room() {
    let discounted = || {
        let (bench, paid) = booked(&json!({"fee_percent": 100}), 1, 2);
        post(&bench, &paid, NewLine::discount(6_000, &[1]));
        (bench, paid)
    };
    for (stay, fee) in [(1, 4_000), (2, 10_000)] {
        let (bench, paid) = discounted();
        assert_eq!(cancel_room(&bench, &user("ann"), &paid, stay).unwrap().change.penalty, fee);
    }
    let (bench, paid) = discounted();
    let folio = cancel(&bench, &user("ann"), paid.id).unwrap().folio;
    let lines = folio.lines.iter().filter(|line| line.item.is_fee());
    assert_eq!(
        lines.map(|line| (line.stay, line.amount)).collect::<Vec<_>>(),
        [(Some(1), 4_000), (Some(2), 10_000)]
    );
}

#[test]
fn a_change_keeps_the_discounted_fee_of_the_first_night() {
    let (bench, paid) = booked(&json!({"fee_nights": 1}), 3, 1);
    let ann = user("ann");
    post(&bench, &paid, NewLine::discount(10_000, &[2]));
    // The free night becomes the first one.
    assert_eq!(change(&bench, &ann, &paid, nights("2026-12-25", 2), 1).unwrap().change.penalty, 0);
    assert_eq!(now(&bench, &paid).penalty_at(bench.now()), 10_000);

    let (bench, paid) = booked(&json!({"fee_nights": 1}), 1, 1);
    give_back(&bench, &paid, 4_000);
    let longer = change(&bench, &ann, &paid, nights(DAY, 3), 1).unwrap().change;
    pay_change(&bench, paid.id, &longer, 2);
    assert_eq!(now(&bench, &paid).penalty_at(bench.now()), 6_000);
}

#[test]
fn a_change_that_keeps_the_price_keeps_the_discounted_price() {
    for (stay, nightly) in [
        (nights(DAY, 2), vec![14_500, 14_500]),
        (nights("2027-01-10", 3), vec![10_000; 3]),
        (nights("2027-01-10", 1), vec![28_000]),
    ] {
        let (bench, paid) = booked(&json!({"fee_percent": 100}), 3, 1);
        give_back(&bench, &paid, 3_000);
        let (reservation, quote) = (paid.id, offer(&bench, &clerk(), &paid, stay, 1, 0).unwrap());
        let preview = ChangeStay { keep_price: true, ..ChangeStay::new(reservation, quote.clone()) };
        assert_eq!(bench.preview(&clerk(), preview).unwrap().change.difference(), 0);
        let request =
            ChangeStay { reservation, expect: None, quote, penalty: None, address: None, keep_price: true };
        bench.call(&clerk(), request).unwrap();
        let found = now(&bench, &paid);
        assert_eq!((found.as_quote().nightly, found.totals().charges, found.balance()), (nightly, 27_000, 0));
    }
}

#[test]
fn a_waiver_of_a_percentage_tax_lowers_no_fee_and_covers_no_guest_who_is_added() {
    for (included, tax, fee) in [(true, 4_000, 12_800), (false, 5_000, 16_000)] {
        let rule =
            TaxRule::new("City tax", Percent::from_basis_points(2_500), included).of_kind(TaxKind::Tourist);
        let bench = open_with(Hotel { taxes: vec![rule], ..hotel() });
        let paid = book(&bench, GetOffers::new(hotel().id, nights(DAY, 2), 1, 1));
        let waived = post(&bench, &paid, NewLine::TaxWaiver { persons: 1, reason: "Business trip".into() });
        assert_eq!((waived.folio.discount(), waived.fee_quote().penalty()), (tax, fee));
        for (guests, exempt) in [(2, tax / 2), (1, tax)] {
            let request =
                GetOffers { change_of: Some(paid.id), ..GetOffers::new(paid.hotel, paid.dates(), guests, 1) };
            let quote = quotes(&bench, &clerk(), request).unwrap().remove(0);
            change_to(&bench, &clerk(), &paid, quote, None).unwrap();
            assert_eq!(now(&bench, &paid).folio.discount(), exempt, "{guests} guests, included: {included}");
        }
    }
}
