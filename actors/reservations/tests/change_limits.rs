//! A change keeps what it does not name, and is no way around a restriction, a discount's length or a fee.

use contracts::reservations::{
    CalendarChange, ChangedReservation, CheckIn, GetOffers, Nights, Refusal, Reservation, RestrictionsChange,
    SetCalendar, StayChange,
};
use domain::{Hotel, StayDates};
use protocol::Principal;
use serde_json::{Value, json};

use crate::change_stay::{change, change_to, check, offer, pay_change};
use crate::common::*;
use crate::price_rules::{book, line, of_line, quotes};
use crate::services::test_api;
use crate::several_rooms::{chosen, room};

const DAY: &str = "2026-12-24";

fn set(bench: &ReservationBench, hotel: &Hotel, room_type: usize, night: &str, change: CalendarChange) {
    let nights = Nights { from: date(night), to: date(night) };
    let request = SetCalendar::one(hotel.id, hotel.room_types[room_type].id, nights, change);
    bench.call(&administrator(), request).unwrap();
}

/// A hotel with one rate plan for 100, and Ann's paid stay there.
fn booked_at(plan: &Value, dear_night: Option<&str>, stay: StayDates) -> (ReservationBench, Reservation) {
    let hotel = of_line(&line(json!([plan])));
    let bench = open_with(hotel.clone());
    if let Some(night) = dear_night {
        let prices = vec![(hotel.room_types[0].rate_plans[0].id, Some(30_000))];
        set(&bench, &hotel, 0, night, CalendarChange { prices, ..CalendarChange::default() });
    }
    let booked = book(&bench, GetOffers::new(hotel.id, stay, 1, 1));
    (bench, booked)
}

/// Ann changes her dates, and pays for that.
fn move_to(bench: &ReservationBench, booked: &Reservation, stay: StayDates) -> StayChange {
    let ChangedReservation { reservation, change } = change(bench, &user("ann"), booked, stay, 1).unwrap();
    if change.payable > 0 {
        pay_change(bench, booked.id, &change, reservation.version.into());
    }
    check(bench);
    change
}

fn charges(bench: &ReservationBench, of: &Reservation) -> i64 {
    read(bench, &user("ann"), of.id).unwrap().totals().charges
}

fn weekly(cancellation: &Value) -> Value {
    json!({"cancellation": cancellation, "stay_discounts": [{"min_stay": 7, "percent": 30}]})
}

#[tokio::test]
async fn offers_for_a_change_keep_the_rooms_and_guests_that_are_not_named() {
    let (api, partner) = (test_api(false), client("partner"));
    api.post(&administrator(), "/v1/hotels", line(json!([{}]))).await;
    let today = domain::Date(i32::try_from(api.services.now().seconds() / 86_400).unwrap());
    let first_offer = async |from: i32, query: &str| {
        let (from, to) = (today.plus_days(from), today.plus_days(from + 2));
        let path = format!("/v1/hotels/{}/offers?check_in={from}&check_out={to}&{query}", hotel().id);
        api.get(&partner, &path).await.json["items"][0]["offer"].take()
    };
    let offer = first_offer(10, "rooms=3&guests=6&children=4").await;
    let guest = json!({"name": "Ada Lovelace", "email": "ada@guest.example"});
    let held = api.post(&partner, "/v1/reservations", json!({"offer": offer, "guest": guest})).await.json;
    let id = held["id"].as_str().unwrap();
    let second = format!("stay_id={}", held["stays"][1]["id"].as_str().unwrap());
    // Each change begins with the result of the one before.
    for (from, named, rooms, guests, children) in [
        (11, "", 3, 6, json!([4])),
        (12, "rooms=2", 2, 6, json!([4])),
        (13, "guests=5", 2, 5, json!([4])),
        (14, "children=4,9", 2, 6, json!([4, 9])),
        (15, "children=", 2, 4, json!([])),
        (14, second.as_str(), 2, 4, json!([])),
    ] {
        let offer = first_offer(from, &format!("reservation_id={id}&{named}")).await;
        let changed =
            api.post(&partner, &format!("/v1/reservations/{id}/change"), json!({"offer": offer})).await;
        assert_eq!(changed.status, 200, "{named}: {}", changed.text);
        let stays = changed.json["stays"].as_array().unwrap();
        let mut ages: Vec<_> =
            stays.iter().filter_map(|stay| stay["children"].as_array()).flatten().collect();
        ages.sort_by_key(|age| age.as_u64());
        assert_eq!(
            (&changed.json["rooms"], &changed.json["guests"], json!(ages)),
            (&json!(rooms), &json!(guests), children),
            "{named}"
        );
    }
}

#[test]
fn rooms_with_dates_of_their_own_keep_those_that_a_change_does_not_move() {
    let (bench, ann) = (open(), user("ann"));
    let rooms = vec![room(0, 0, nights(DAY, 2), 2), room(1, 0, nights("2026-12-25", 2), 1)];
    let held = hold(&bench, &ann, chosen(&bench, rooms).unwrap().unwrap()).unwrap();
    let dates_of = |stay| {
        let request = GetOffers { change_of: Some(held.id), ..GetOffers::new(hotel().id, stay, 3, 2) };
        let quote = quotes(&bench, &ann, request).unwrap().remove(0);
        quote.parts().iter().map(|part| part.stay).collect::<Vec<_>>()
    };
    assert_eq!(dates_of(nights(DAY, 4)), [nights(DAY, 2), nights("2026-12-25", 3)]);
    assert_eq!(dates_of(nights("2027-01-10", 3)), [nights("2027-01-10", 2), nights("2027-01-11", 2)]);
}

#[test]
fn a_minimum_stay_applies_to_a_stay_that_moves_there() {
    let (bench, ann) = (open(), user("ann"));
    let booked = confirmed(&bench, &ann, nights("2026-12-20", 1));
    let earlier = offer(&bench, &ann, &booked, nights(DAY, 1), 1, 0).unwrap();
    set(&bench, &hotel(), 0, DAY, CalendarChange { min_stay: Some(3), ..CalendarChange::default() });
    assert_eq!(offer(&bench, &ann, &booked, nights(DAY, 1), 1, 0).unwrap().room_name, "Single");
    assert!(matches!(change_to(&bench, &ann, &booked, earlier, None), Err(Refusal::Restricted { .. })));
}

#[test]
fn the_restrictions_of_another_room_type_apply_to_guests() {
    let (bench, ann) = (open(), user("ann"));
    let booked = confirmed(&bench, &ann, nights(DAY, 1));
    let closed = CalendarChange { closed_to_arrival: Some(true), ..CalendarChange::default() };
    for room_type in [0, 1] {
        set(&bench, &hotel(), room_type, DAY, closed.clone());
    }
    let offered = |caller: &Principal| {
        let request =
            GetOffers { change_of: Some(booked.id), ..GetOffers::new(hotel().id, nights(DAY, 2), 1, 1) };
        quotes(&bench, caller, request).unwrap().into_iter().map(|quote| quote.room_name).collect::<Vec<_>>()
    };
    assert_eq!(offered(&ann), ["Double", "Double"]);
    assert_eq!(offered(&staff(hotel().id)), ["Double", "Double", "Single", "Single"]);
}

#[test]
fn a_later_arrival_stays_within_the_advance_purchase_window() {
    // The bench's date is 31 days before.
    let (bench, booked) = booked_at(&json!({"max_advance_days": 31}), None, nights(DAY, 3));
    assert!(offer(&bench, &user("ann"), &booked, nights("2026-12-25", 2), 1, 0).is_err());
}

#[test]
fn an_earlier_night_costs_its_price_and_does_not_lower_a_fee_in_nights() {
    let (bench, booked) = booked_at(&json!({"cancellation": {"fee_nights": 1}}), Some(DAY), nights(DAY, 1));
    let longer = move_to(&bench, &booked, nights("2026-12-23", 2));
    assert_eq!((longer.penalty, charges(&bench, &booked)), (0, 40_000));
    assert_eq!(read(&bench, &user("ann"), booked.id).unwrap().penalty_at(bench.now()), 30_000);
    assert_eq!(cancel(&bench, &user("ann"), booked.id).unwrap().totals().charges, 30_000);
}

#[test]
fn a_cheap_night_that_is_left_covers_a_part_of_a_fee_in_nights() {
    let (bench, booked) = booked_at(&json!({"cancellation": {"fee_nights": 1}}), Some(DAY), nights(DAY, 2));
    assert_eq!(move_to(&bench, &booked, nights("2026-12-25", 1)).penalty, 20_000);
    assert_eq!(cancel(&bench, &user("ann"), booked.id).unwrap().totals().charges, 30_000);
}

#[test]
fn fixed_dates_that_move_by_adding_and_dropping_nights_cost_the_fee_in_nights_once() {
    let (bench, booked) = booked_at(&json!({"cancellation": {"fee_nights": 1}}), None, nights(DAY, 2));
    for (from, length, fee) in [
        (DAY, 32, 0),
        ("2026-12-25", 31, 0),
        // The last of the booked nights is given up.
        ("2027-01-23", 2, 10_000),
        ("2027-01-23", 3, 0),
        ("2027-01-23", 2, 0),
    ] {
        assert_eq!(move_to(&bench, &booked, nights(from, length)).penalty, fee, "{from} {length}");
    }
    assert_eq!(charges(&bench, &booked), 30_000);
}

#[test]
fn a_guest_keeps_the_booked_rooms_under_a_new_restriction_and_gets_no_more() {
    let (inn, ann, none) = (of_line(&line(json!([{}]))), user("ann"), CalendarChange::default());
    let closed = RestrictionsChange { closed: Some(true), ..RestrictionsChange::default() };
    for restriction in [
        CalendarChange { stop_sell: Some(true), ..none.clone() },
        CalendarChange { closed_to_arrival: Some(true), ..none.clone() },
        CalendarChange { min_stay: Some(4), ..none.clone() },
        CalendarChange { restrictions: vec![(inn.room_types[0].rate_plans[0].id, closed)], ..none },
    ] {
        let (bench, booked) = booked_at(&json!({}), None, nights(DAY, 2));
        let more = |caller: &Principal| offer(&bench, caller, &booked, nights(DAY, 2), 5, 0);
        let earlier = more(&ann).unwrap();
        set(&bench, &inn, 0, DAY, restriction.clone());
        assert!(more(&ann).is_err() && more(&staff(inn.id)).is_ok(), "{restriction:?}");
        let refused = change_to(&bench, &ann, &booked, earlier, None);
        assert!(matches!(refused, Err(Refusal::StopSell { .. } | Refusal::Restricted { .. })), "{refused:?}");
        move_to(&bench, &booked, nights(DAY, 3));
    }
}

#[test]
fn a_room_gets_no_closed_night_because_another_room_of_the_booking_has_it() {
    let (bench, ann) = (open(), user("ann"));
    let rooms = vec![room(0, 0, nights(DAY, 1), 2), room(0, 0, nights("2026-12-25", 1), 2)];
    let held = hold(&bench, &ann, chosen(&bench, rooms).unwrap().unwrap()).unwrap();
    let longer = GetOffers::new(hotel().id, nights(DAY, 2), 2, 1);
    let request = GetOffers { change_of: Some(held.id), changed_room: Some(1), ..longer };
    let earlier = quotes(&bench, &ann, request.clone()).unwrap().remove(0);
    set(
        &bench,
        &hotel(),
        0,
        "2026-12-25",
        CalendarChange { stop_sell: Some(true), ..CalendarChange::default() },
    );
    assert!(quotes(&bench, &ann, request).unwrap().is_empty());
    let refused = change_to(&bench, &ann, &held, earlier, None);
    assert_eq!(refused.unwrap_err(), Refusal::StopSell { night: date("2026-12-25") });
}

#[test]
fn the_price_of_a_change_is_valid_until_its_offer_expires() {
    for (late_secs, refusal) in [(0, None), (1, Some(Refusal::OfferExpired))] {
        let (bench, booked) = booked_at(&json!({}), None, nights(DAY, 2));
        let quote = offer(&bench, &user("ann"), &booked, nights(DAY, 1), 1, 0).unwrap();
        bench.set_now(quote.expires_at.plus_secs(late_secs));
        assert_eq!(change_to(&bench, &user("ann"), &booked, quote, None).err(), refusal);
    }
}

#[test]
fn a_week_that_is_cut_costs_at_least_the_price_of_the_shorter_stay() {
    for (cancellation, length, cost) in [
        (json!({"free_until_hours": 24, "fee_percent": 100}), 2, 20_000),
        (json!({"fee_nights": 1}), 2, 20_000),
        (json!({"fee_percent": 10}), 2, 20_000),
        (json!({"fee_percent": 50}), 2, 14_000 + 17_500),
        (json!({"fee_percent": 100}), 2, 49_000),
        (json!({"fee_percent": 100}), 6, 60_000),
    ] {
        let (bench, booked) = booked_at(&weekly(&cancellation), None, nights(DAY, 7));
        move_to(&bench, &booked, nights(DAY, length));
        assert_eq!(charges(&bench, &booked), cost, "{cancellation} {length}");
    }
}

#[test]
fn staff_who_cut_a_week_take_its_discount_away_until_the_guest_has_arrived() {
    let (bench, booked) = booked_at(&weekly(&json!({"fee_nights": 1})), None, nights(DAY, 7));
    let desk = staff(hotel().id);
    let total = || offer(&bench, &desk, &booked, nights(DAY, 2), 1, 0).unwrap().total;
    assert_eq!(total(), 20_000);
    bench.set_now(at("2026-12-24T16:00:00Z"));
    bench.call(&desk, CheckIn::all(booked.id)).unwrap();
    assert_eq!(total(), 14_000);
}

#[test]
fn nights_that_are_given_up_and_added_again_earn_no_discount() {
    let (bench, booked) = booked_at(&weekly(&json!({"fee_nights": 1})), None, nights(DAY, 6));
    let week =
        quotes(&bench, &user("ann"), GetOffers::new(hotel().id, nights(DAY, 7), 1, 1)).unwrap().remove(0);
    let refused = change_to(&bench, &user("ann"), &booked, week, None);
    assert!(matches!(refused, Err(Refusal::Invalid(_))), "nor with an offer for a new booking");
    move_to(&bench, &booked, nights(DAY, 1));
    move_to(&bench, &booked, nights(DAY, 7));
    assert_eq!(charges(&bench, &booked), 67_000);
}
