//! Prices by party, season and length of stay, derived rate plans, restrictions and promotion codes.

use crate::change_stay::{change_to, check};
use crate::common::*;
use crate::services::test_api;
use contracts::reservations::{
    CalendarChange, GetHotel, GetOffers, InvalidField, Nights, Quote, Refusal, Reservation, SetCalendar,
};
use domain::Hotel;
use protocol::Principal;
use serde_json::{Value, json};

/// A Monday, 14 days after the bench's date.
const MONDAY: &str = "2026-12-07";

/// [`hotel`] without taxes, with one room type whose rate plans have these members. The first costs 100.
pub fn line(plans: Value) -> Value {
    let plans = (0..).zip(plans.as_array().unwrap()).map(|(index, members)| {
        let mut plan = json!({"name": format!("Plan {index}"), "amount": 10_000, "cancellation": {"free_until_hours": 24, "fee_percent": 100}});
        plan.as_object_mut().unwrap().extend(members.as_object().unwrap().clone());
        plan
    });
    json!({"reference": "grand", "name": "Grand Hotel", "city": "München", "country": "DE", "latitude": 48.1, "longitude": 11.6,
        "time_zone": "Europe/Berlin", "currency": "EUR",
        "room_types": [{"name": "Double", "sleeps": 4, "cots": 1, "rooms": 9, "rate_plans": plans.collect::<Vec<_>>()}]})
}

pub fn of_line(line: &Value) -> Hotel {
    imported(line.clone()).unwrap()
}

fn request(from: &str, length: i32, adults: u32, children: &[u8]) -> GetOffers {
    let request = GetOffers::new(hotel().id, nights(from, length), adults + children.len() as u32, 1);
    GetOffers { children: Some(children.to_vec()), ..request }
}

pub fn quotes(
    bench: &ReservationBench,
    caller: &Principal,
    request: GetOffers,
) -> Result<Vec<Quote>, Refusal> {
    Ok(bench.call(caller, request)?.offers.into_iter().map(|offer| offer.quote).collect())
}

fn totals(bench: &ReservationBench, request: GetOffers) -> Vec<i64> {
    quotes(bench, &user("ann"), request).unwrap().iter().map(|quote| quote.total).collect()
}

/// Ann's paid reservation of the first offer.
pub fn book(bench: &ReservationBench, request: GetOffers) -> Reservation {
    let held = hold(bench, &user("ann"), quotes(bench, &user("ann"), request).unwrap().remove(0)).unwrap();
    open_payment(bench, held.id, held.id.0);
    pay(bench, &held, held.id.0);
    read(bench, &user("ann"), held.id).unwrap()
}

fn by_party() -> Value {
    json!({"adult_amounts": {"1": 8_000, "3": 13_000}, "child_amounts": [{"below_age": 2, "amount": 0}, {"below_age": 12, "amount": 2_000}]})
}

fn set_price(bench: &ReservationBench, hotel: &Hotel, plan: usize, night: &str, price: i64) {
    let room = &hotel.room_types[0];
    let change =
        CalendarChange { prices: vec![(room.rate_plans[plan].id, Some(price))], ..CalendarChange::default() };
    let nights = Nights { from: date(night), to: date(night) };
    let request = SetCalendar::one(hotel.id, room.id, nights, change);
    bench.call(&administrator(), SetCalendar { allows_zero_price: true, ..request }).unwrap();
}

#[test]
fn the_price_depends_on_who_stays() {
    let bench = open_with(of_line(&line(json!([by_party()]))));
    for (adults, children, total) in [
        (1, &[][..], Some(8_000)),
        (2, &[], Some(10_000)),
        (3, &[], Some(13_000)),
        (4, &[], Some(13_000)),
        (2, &[1, 11], Some(12_000)),
        (2, &[12], Some(13_000)),
        (1, &[5, 7], Some(12_000)),
        // The room has four beds and one cot.
        (4, &[1], Some(13_000)),
        (4, &[2], None),
        (4, &[0, 1], None),
    ] {
        assert_eq!(
            totals(&bench, request(MONDAY, 1, adults, children)).first().copied(),
            total,
            "{adults} {children:?}"
        );
    }
}

#[test]
fn each_room_has_the_price_of_its_own_guests() {
    let bench = open_with(of_line(&line(json!([by_party()]))));
    let booked = book(&bench, GetOffers { rooms: 2, ..request(MONDAY, 2, 3, &[5]) });
    let rooms: Vec<_> =
        booked.stays.iter().map(|stay| (stay.adults, stay.children.len(), stay.nights[1].price)).collect();
    assert_eq!((rooms, booked.booked_total()), (vec![(2, 0, 10_000), (1, 1, 10_000)], 40_000));
    let booked = book(&bench, GetOffers { rooms: 2, ..request(MONDAY, 2, 3, &[]) });
    assert_eq!(booked.stays.iter().map(|stay| stay.nights[1].price).collect::<Vec<_>>(), [10_000, 8_000]);
    check(&bench);
}

#[test]
fn derived_plans_follow_the_seasons_and_the_calendar_of_their_base() {
    let mut base = by_party();
    base["active"] = json!(false);
    base["seasonal_amounts"] = json!([
        {"weekdays": ["friday", "saturday"], "amount": 14_000},
        {"valid_from": "2026-12-12", "valid_until": "2026-12-13", "amount": 20_000},
    ]);
    let hotel = of_line(&line(json!([
        base,
        {"derived_from": {"rate_plan_name": "Plan 0", "percent": -12.5}},
        {"derived_from": {"rate_plan_name": "Plan 1", "amount_per_person": 1_500}},
        {"derived_from": {"rate_plan_name": "Plan 0", "amount": -3_000}},
    ])));
    let bench = open_with(hotel.clone());
    set_price(&bench, &hotel, 0, "2026-12-08", 6_000);
    set_price(&bench, &hotel, 0, "2026-12-09", 4_000);
    set_price(&bench, &hotel, 1, "2026-12-10", 5_000);
    for (night, adults, expected) in [
        (MONDAY, 2, &[8_750, 11_750, 7_000][..]),
        (MONDAY, 1, &[7_000, 8_500, 5_000]),
        ("2026-12-08", 3, &[7_875, 12_375, 6_000]),
        // A night whose price would be negative is not sold.
        ("2026-12-09", 1, &[1_750, 3_250]),
        ("2026-12-10", 1, &[3_250, 4_750, 5_000]),
        ("2026-12-11", 2, &[12_250, 15_250, 11_000]),
        ("2026-12-12", 2, &[17_500, 20_500, 17_000]),
    ] {
        assert_eq!(totals(&bench, request(night, 1, adults, &[])), expected, "{night} {adults}");
    }
}

#[test]
fn a_rate_plan_is_sold_only_within_its_restrictions() {
    let saturdays = json!({"valid_from": "2026-12-19", "weekdays": ["saturday"], "min_stay": 7});
    let no_sundays = json!({"weekdays": ["sunday"], "closed_to_arrival": true, "closed_to_departure": true});
    let restrictions = json!([{"max_stay": 10}, saturdays, no_sundays]);
    let bench = open_with(of_line(&line(
        json!([{"restrictions": restrictions, "min_advance_days": 14, "max_advance_days": 30}]),
    )));
    for (from, length, is_sold) in [
        (MONDAY, 10, true),
        (MONDAY, 11, false),
        (MONDAY, 6, false),
        ("2026-12-05", 2, false),
        ("2026-12-13", 1, false),
        ("2026-12-12", 2, true),
        ("2026-12-19", 2, false),
        ("2026-12-19", 7, true),
        ("2026-12-23", 1, true),
        ("2026-12-24", 1, false),
    ] {
        assert_eq!(!totals(&bench, request(from, length, 2, &[])).is_empty(), is_sold, "{from} {length}");
    }
    // The window has closed since, for all but the rooms and nights that are booked.
    let booked = book(&bench, request(MONDAY, 2, 2, &[]));
    bench.advance_secs(5 * 86_400);
    let changed = |from, length, rooms| {
        totals(&bench, GetOffers { change_of: Some(booked.id), rooms, ..request(from, length, 2, &[]) })
    };
    assert_eq!(changed(MONDAY, 1, 1), [10_000]);
    assert_eq!([changed(MONDAY, 3, 1), changed(MONDAY, 2, 2), changed("2026-12-09", 2, 1)].concat(), [0; 0]);
}

fn with_discounts() -> Hotel {
    let discounts = json!([{"min_stay": 7, "percent": 20}, {"min_stay": 3, "percent": 10}]);
    let mut plan = by_party();
    plan["stay_discounts"] = discounts;
    let mut line = line(json!([plan, {"excludes_promotions": true}]));
    line["promotions"] = json!([
        {"code": "winter", "percent": 5, "min_stay": 2, "book_until": "2026-11-24"},
        {"code": "MONDAY", "amount": 15_000, "weekdays": ["monday"]},
    ]);
    of_line(&line)
}

#[test]
fn discounts_come_off_in_their_order() {
    let bench = open_with(with_discounts());
    let with = |code: &str, from, length| GetOffers {
        promo_code: Some(code.into()),
        ..request(from, length, 2, &[])
    };
    for (code, length, expected) in [
        ("", 2, [20_000, 20_000]),
        ("", 3, [27_000, 30_000]),
        ("", 7, [56_000, 70_000]),
        (" Winter ", 3, [25_650, 30_000]),
        ("monday", 2, [10_000, 20_000]),
    ] {
        assert_eq!(totals(&bench, with(code, MONDAY, length)), expected, "{code} {length}");
    }
    let found = quotes(&bench, &user("ann"), with("winter", MONDAY, 3)).unwrap();
    let shown: Vec<_> = found.iter().map(|quote| (quote.promo_code.as_deref(), quote.savings)).collect();
    assert_eq!(shown, [(Some("WINTER"), 4_350), (None, 0)]);

    let refusal = |request| quotes(&bench, &user("ann"), request).unwrap_err();
    assert_eq!(refusal(with("summer", MONDAY, 3)), Refusal::Invalid(InvalidField::UnknownPromoCode));
    assert_eq!(refusal(with("winter", MONDAY, 1)), Refusal::Invalid(InvalidField::PromoCodeForOtherStays));
    assert_eq!(
        refusal(with("monday", "2026-12-08", 2)),
        Refusal::Invalid(InvalidField::PromoCodeForOtherStays)
    );
    bench.advance_secs(2 * 86_400);
    assert_eq!(refusal(with("winter", MONDAY, 3)), Refusal::Invalid(InvalidField::UnknownPromoCode));
}

#[test]
fn only_staff_can_read_promotion_codes() {
    let bench = open_with(with_discounts());
    assert_eq!(bench.call(&user("ann"), GetHotel { hotel: hotel().id }).unwrap().promotions, []);
    assert_eq!(change_hotel(&bench, |hotel| hotel.stars = 5).unwrap().hotel.promotions.len(), 2);
    assert!(!format!("{:?}", bench.sent::<contracts::search::Search>()).contains("WINTER"));
}

#[test]
fn other_guests_and_discounts_change_the_agreed_price_in_proportion() {
    let bench = open_with(with_discounts());
    let booked = book(&bench, GetOffers { promo_code: Some("WINTER".into()), ..request(MONDAY, 3, 2, &[]) });
    // The code can no longer be used for new bookings, and the room has become dearer.
    bench.advance_secs(2 * 86_400);
    change_hotel(&bench, |hotel| hotel.room_types[0].rate_plans[0].amount = 12_000).unwrap();
    let changed = |length, children| {
        let request = GetOffers { change_of: Some(booked.id), ..request(MONDAY, length, 2, children) };
        quotes(&bench, &user("ann"), request).unwrap().remove(0)
    };
    assert_eq!(changed(4, &[]).nightly, [8_550, 8_550, 8_550, 10_800]);
    assert_eq!(changed(3, &[5]).nightly, [9_975; 3]);
    // Two nights lose the discount for three, and one night loses the code too.
    assert_eq!(changed(2, &[]).nightly, [9_500; 2]);
    assert_eq!((changed(1, &[]).nightly, changed(1, &[]).promo_code), (vec![10_000], None));
    let shorter = change_to(&bench, &user("ann"), &booked, changed(2, &[]), None).unwrap();
    assert_eq!((shorter.change.refund, shorter.reservation.promo_code()), (25_650 - 19_000, Some("WINTER")));
    check(&bench);
}

#[test]
fn higher_prices_and_expired_codes_make_no_change_cheaper() {
    let bench = open_with(with_discounts());
    let booked = book(&bench, GetOffers { promo_code: Some("WINTER".into()), ..request(MONDAY, 2, 2, &[]) });
    bench.advance_secs(2 * 86_400);
    let changed = |request| {
        quotes(&bench, &user("ann"), GetOffers { change_of: Some(booked.id), ..request }).unwrap().remove(0)
    };
    let moved = changed(request("2027-03-01", 2, 2, &[]));
    assert_eq!((moved.total, moved.promo_code), (20_000, None));
    change_hotel(&bench, |hotel| {
        let plan = &mut hotel.room_types[0].rate_plans[0];
        (plan.amount, plan.rules.adult_amounts[0].1) = (100_000, 80_000);
    })
    .unwrap();
    assert_eq!(changed(request(MONDAY, 2, 1, &[])).nightly, [7_600; 2]);
}

#[test]
fn a_late_change_neither_loses_nor_earns_a_discount_on_booked_nights() {
    let bench = open_with(with_discounts());
    let (week, six) = (book(&bench, request(MONDAY, 7, 2, &[])), book(&bench, request(MONDAY, 6, 2, &[])));
    bench.set_now(at("2026-12-07T08:00:00Z"));
    let change = |booked: &Reservation, length| {
        let request = GetOffers { change_of: Some(booked.id), ..request(MONDAY, length, 2, &[]) };
        let quote = quotes(&bench, &user("ann"), request).unwrap().remove(0);
        let change = change_to(&bench, &user("ann"), booked, quote, None).unwrap().change;
        (change.payable, change.penalty)
    };
    assert_eq!((change(&week, 6), change(&six, 7)), ((0, 8_000), (8_000, 0)));
}

#[tokio::test]
async fn an_import_keeps_the_rules_that_its_line_does_not_have() {
    let api = test_api(false);
    let created = api.post(&administrator(), "/v1/hotels", line(json!([by_party()]))).await;
    let import = async |line: Value| {
        api.send(&administrator(), "POST", "/v1/hotels/import", Some(line.to_string()), &[]).await;
        api.get(&administrator(), &format!("/v1/hotels/{}", hotel().id)).await.json["room_types"][0].take()
    };
    let mut older = line(json!([{}]));
    older["room_types"][0].as_object_mut().unwrap().remove("cots");
    assert_eq!(import(older).await, created.json["room_types"][0]);
    let plan = import(line(json!([{"adult_amounts": {}}]))).await["rate_plans"][0].take();
    assert_eq!(
        (&plan["adult_amounts"], &plan["child_amounts"]),
        (&Value::Null, &by_party()["child_amounts"])
    );
}

#[tokio::test]
async fn a_rule_that_cannot_work_is_refused_by_field_and_changes_nothing() {
    let api = test_api(false);
    let created = api.post(&administrator(), "/v1/hotels", line(json!([{}]))).await;
    let path = format!("/v1/hotels/{}", hotel().id);
    let room = format!("{path}/room-types/{}", created.json["room_types"][0]["id"].as_str().unwrap());
    let from = |plan: u8, amount: i64| json!({"derived_from": {"rate_plan_name": format!("Plan {plan}"), "amount": amount}});
    let bands =
        |ages: [u8; 2]| json!([{"child_amounts": ages.map(|age| json!({"below_age": age, "amount": 0}))}]);
    for (plans, pointer) in [
        (json!([from(0, 1)]), "0/derived_from/rate_plan_name"),
        (json!([{}, from(2, 1), from(1, 1)]), "1/derived_from/rate_plan_name"),
        (json!([{}, from(7, 1)]), "1/derived_from/rate_plan_name"),
        (
            json!([{}, from(0, 1), from(1, 1), from(2, 1), from(3, 1), from(4, 1)]),
            "5/derived_from/rate_plan_name",
        ),
        (json!([{}, from(0, -10_001)]), "1/derived_from"),
        (json!([by_party(), from(0, -8_001)]), "1/derived_from"),
        (
            json!([{"seasonal_amounts": [{"weekdays": ["sunday"], "amount": 500}]}, from(0, -501)]),
            "1/derived_from",
        ),
        (json!([{}, {"derived_from": {"rate_plan_name": "Plan 0"}}]), "1/derived_from"),
        (
            json!([{}, {"derived_from": from(0, 1)["derived_from"], "adult_amounts": {"1": 1}}]),
            "1/derived_from",
        ),
        (json!([{"adult_amounts": {"1": -1}}]), "0/adult_amounts/1"),
        (json!([{"adult_amounts": {"two": 1}}]), "0/adult_amounts"),
        (bands([12, 12]), "0/child_amounts/1/below_age"),
        (bands([12, 6]), "0/child_amounts/1/below_age"),
        (json!([{"restrictions": [{"min_stay": 5, "max_stay": 4}]}]), "0/restrictions/0/max_stay"),
        (
            json!([{"restrictions": [{"min_stay": 2, "valid_from": "2027-02-02", "valid_until": "2027-02-01"}]}]),
            "0/restrictions/0/valid_until",
        ),
        (json!([{"min_advance_days": 9, "max_advance_days": 8}]), "0/max_advance_days"),
    ] {
        let line = line(plans);
        let body = json!({"rate_plans": line["room_types"][0]["rate_plans"]}).to_string();
        let refused = api.send(&administrator(), "PATCH", &room, Some(body), &[]).await;
        assert_eq!(
            (refused.status, &refused.json["errors"][0]["pointer"]),
            (400, &json!(format!("/rate_plans/{pointer}"))),
            "{}",
            refused.text
        );
        let faults = imported(line).unwrap_err();
        assert_eq!(faults[0].path, format!("/room_types/0/rate_plans/{pointer}"));
    }
    assert_eq!(api.get(&administrator(), &path).await.json, created.json);
}

#[tokio::test]
async fn rules_are_read_back_as_they_were_sent_and_survive_a_new_name_of_their_base() {
    let api = test_api(false);
    let mut base = by_party();
    base["reference"] = json!("bar");
    base["seasonal_amounts"] =
        json!([{"valid_from": "2027-07-01", "weekdays": ["friday", "sunday"], "amount": 14_000}]);
    base["stay_discounts"] = json!([{"min_stay": 7, "percent": 12.5}]);
    base["restrictions"] = json!([{"min_stay": 2, "closed_to_arrival": false, "closed_to_departure": true}]);
    (base["min_advance_days"], base["excludes_promotions"]) = (json!(3), json!(true));
    let mut sent = line(json!([base, {"derived_from": {"rate_plan_name": "bar", "percent": -10.5}}]));
    sent["promotions"] =
        json!([{"code": "WINTER", "amount": 500, "min_stay": 2, "book_until": "2027-01-31"}]);
    let created = api.post(&administrator(), "/v1/hotels", sent.clone()).await;
    let plans = &created.json["room_types"][0]["rate_plans"];
    for (name, value) in base.as_object().unwrap() {
        assert_eq!(&plans[0][name], value, "{}", created.text);
    }
    assert_eq!((&plans[1]["amount"], &created.json["promotions"]), (&json!(8_950), &sent["promotions"]));

    // The base has its id from its reference no longer.
    sent["room_types"][0]["name"] = json!("Twin");
    sent["room_types"][0]["reference"] = json!("twin");
    let room = format!(
        "/v1/hotels/{}/room-types/{}",
        hotel().id,
        created.json["room_types"][0]["id"].as_str().unwrap()
    );
    sent["room_types"][0]["rate_plans"][0]["name"] = json!("Best");
    let changed =
        api.send(&administrator(), "PATCH", &room, Some(sent["room_types"][0].to_string()), &[]).await;
    let derived = &changed.json["rate_plans"][1];
    assert_eq!(
        (&derived["id"], &derived["derived_from"]),
        (&plans[1]["id"], &json!({"rate_plan_name": "Best", "percent": -10.5})),
        "{}",
        changed.text
    );
}

fn imported(line: Value) -> Result<Hotel, input::Faults> {
    domain::input::ImportLine::read(line)?.applied_to(None)
}
