//! ARI agrees with offers, and `channels` is notified of each of its changes.

use contracts::channels::{AriChanged, Channels, Command};
use contracts::reservations::{
    AddOutage, AddRooms, AdvanceTestClock, Ari, AriPlan, BlockDetails, BlockRooms, BlockStatus,
    CalendarChange, Configure, CreateTestClock, DeleteTestClock, GetAri, InexpressibleRule, Nights, PutBlock,
    Refusal, RestrictionsChange, SetCalendar, Settings, UndoCalendarChange, WatchAri,
};
use domain::{Date, Hotel, RoomTypeId, StayDates};
use proptest::prelude::*;
use proptest::sample::select;
use protocol::Principal;
use serde_json::{Value, json};

use crate::common::*;
use crate::front_desk_api::today;
use crate::price_rules::{line, of_line};
use crate::services::test_api;

/// The days from the bench's date on that are compared. They span two rows of the calendar.
const DAYS: i32 = 24;
const DAY_SECS: i64 = 86_400;

fn day(after: i32) -> Date {
    date("2026-11-23").plus_days(after)
}

fn request(room_type: RoomTypeId) -> GetAri {
    GetAri { hotel: hotel().id, room_type, nights: Nights { from: day(-1), to: day(DAYS) } }
}

fn ari(bench: &ReservationBench, room_type: RoomTypeId) -> Ari {
    bench.call(&Principal::service("channels"), request(room_type)).unwrap()
}

fn set_horizon(bench: &ReservationBench, horizon_days: u32) {
    let settings = Settings { horizon_days, ..Settings::default() };
    bench.call(&administrator(), Configure { slot: hotel().id.slot(), settings }).unwrap();
}

/// The rooms and the nightly amounts that a channel sells by ARI. It shares no code with the service.
fn sold_by_channel(ari: &Ari, plan: &AriPlan, stay: StayDates, adults: u32) -> Option<(u32, Vec<i64>)> {
    let [first, last] = [stay.check_in(), stay.check_out()].map(|day| (day.0 - ari.from.0) as usize);
    let (arrival, departure) = (plan.nights[first].restrictions, plan.nights[last].restrictions);
    let rooms = ari.nights[first..last].iter().map(|night| night.available).min()?;
    let nights = &plan.nights[first..last];
    let amounts =
        nights.iter().map(|night| *night.amounts.get(adults as usize - 1)?).collect::<Option<_>>()?;
    let is_sold = rooms > 0
        && nights.iter().all(|night| !night.restrictions.closed)
        && !arrival.closed_to_arrival
        && !departure.closed_to_departure
        && (arrival.min_stay..=arrival.max_stay.unwrap_or(60)).contains(&(nights.len() as u8));
    is_sold.then_some((rooms, amounts))
}

/// An object with up to `most` of these members.
fn some_of(members: &Value, most: usize) -> impl Strategy<Value = Value> + use<> {
    let members: Vec<_> = members.as_object().unwrap().clone().into_iter().collect();
    proptest::sample::subsequence(members, 0..=most)
        .prop_map(|some| Value::Object(some.into_iter().collect()))
}

fn any_hotel() -> impl Strategy<Value = Hotel> {
    let prices = json!({"adult_amounts": {"1": 6_001, "3": 13_050}, "child_amounts": [{"below_age": 12, "amount": 900}],
        "seasonal_amounts": [{"weekdays": ["friday"], "amount": 9_333}, {"valid_from": "2026-12-05", "amount": 14_999}]});
    let rules = (0..9, 9..20, 1..5, 4..7).prop_flat_map(|(earliest, latest, least, most)| {
        let restrictions = json!([{"weekdays": ["friday", "saturday"], "min_stay": least}, {"valid_until": "2026-12-03", "max_stay": most},
            {"weekdays": ["sunday"], "closed_to_arrival": true}, {"weekdays": ["tuesday"], "closed_to_departure": true}]);
        let rules = json!({"min_advance_days": earliest, "max_advance_days": latest, "restrictions": restrictions,
            "stay_discounts": [{"min_stay": least + 1, "percent": 15}]});
        some_of(&rules, 3)
    });
    let derived = select(vec![("percent", -13), ("amount", -2_500), ("amount_per_person", 1_250)]);
    let charges = json!({"taxes": [{"name": "VAT", "percent": 7, "included": false}],
        "tourist_taxes": [{"name": "City tax", "amount": 250, "due": "online"}],
        "extras": [{"name": "Cleaning", "amount": 4_000, "per": "stay", "compulsory": true}]});
    let place =
        select(vec![("Europe/Berlin", "EUR"), ("Pacific/Kiritimati", "KWD"), ("Pacific/Honolulu", "ISK")]);
    let room = (1..4_u32, 0..2_u32, 0..16_usize, proptest::array::uniform7(900..1_400_u16));
    (some_of(&prices, 3), proptest::collection::vec(rules, 3), derived, some_of(&charges, 1), place, room)
        .prop_map(
            |(
                prices,
                mut plans,
                (how, by),
                charges,
                (zone, currency),
                (rooms, overbooking, off, weekdays),
            )| {
                let add = |to: &mut Value, more: Value| {
                    to.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
                };
                add(&mut plans[0], prices);
                plans[1]["derived_from"] = json!({"rate_plan_name": "Plan 0", how: by});
                let mut line = line(json!(plans));
                line["room_types"][0]["rate_plans"][1].as_object_mut().unwrap().remove("amount");
                let taxes = json!([{"name": "VAT", "percent": 7, "included": true}]);
                add(&mut line, json!({"time_zone": zone, "currency": currency, "taxes": taxes}));
                add(&mut line, charges);
                let mut hotel = of_line(&line);
                let room = &mut hotel.room_types[0];
                (room.rooms, room.overbooking_max, room.season.weekdays) = (rooms, overbooking, weekdays);
                match off {
                    0 => hotel.active = false,
                    1 => room.active = false,
                    2..5 => room.rate_plans[off - 2].active = false,
                    5..8 => room.rate_plans[off - 5].is_private = true,
                    _ => {}
                }
                hotel
            },
        )
}

/// Changes two nights of the calendar, or holds a room.
fn edit(bench: &ReservationBench, hotel: &Hotel, (after, kind, plan, size): (i32, u8, usize, u8)) {
    let (room, nights) = (&hotel.room_types[0], Nights { from: day(after), to: day(after + 1) });
    let (plan, mut change, mut own) =
        (room.rate_plans[plan].id, CalendarChange::default(), RestrictionsChange::default());
    match kind {
        0 => change.stop_sell = Some(true),
        1 => change.min_stay = Some(size),
        2 => change.closed_to_arrival = Some(true),
        3 => change.closed_to_departure = Some(true),
        4 => change.rooms = Some(Some(size.into())),
        5 | 6 => change.prices = vec![(plan, Some(i64::from(size) * 2_345))],
        7 => own.closed = Some(true),
        8 => own.min_stay = Some(size),
        9 => own.max_stay = Some(size),
        10 => own.closed_to_arrival = Some(true),
        11 => own.closed_to_departure = Some(true),
        _ => {
            let stay = StayDates::new(day(after), day(after + 2)).unwrap();
            if let Some(offer) = offers(bench, stay, 2, 1).unwrap_or_default().pop() {
                hold(bench, &administrator(), offer.quote).unwrap();
            }
        }
    }
    change.restrictions.push((plan, own));
    let request = SetCalendar::one(hotel.id, room.id, nights, change);
    let set = bench.call(&administrator(), SetCalendar { allows_zero_price: true, ..request });
    assert!(matches!(set, Ok(_) | Err(Refusal::InventoryBelowTaken { .. })), "{set:?}");
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(48))]

    #[test]
    fn a_channel_sells_exactly_the_stays_that_are_offered_at_the_same_prices(
        hotel in any_hotel(),
        edits in proptest::collection::vec((0..DAYS, 0..15_u8, 0..3_usize, 0..5_u8), 0..16),
        horizon_days in 18..30_u32,
        hours in 0..24_i64,
    ) {
        let (bench, room) = (open_with(hotel.clone()), &hotel.room_types[0]);
        set_horizon(&bench, horizon_days);
        bench.advance_secs(hours * 3_600);
        for one in edits {
            edit(&bench, &hotel, one);
        }
        let ari = ari(&bench, room.id);
        let stays = (-1..DAYS).flat_map(|from| (from + 1..=DAYS.min(from + 7)).map(move |to| (from, to)));
        for ((from, to), adults) in stays.zip((1..=5).cycle()) {
            let stay = StayDates::new(day(from), day(to)).unwrap();
            let mut offered = offers_at(&bench, hotel.id, stay, adults, 1).unwrap_or_default();
            offered.retain(|offer| offer.quote.rooms == 1);
            let sold: Vec<_> =
                ari.plans.iter().filter_map(|plan| Some((plan, sold_by_channel(&ari, plan, stay, adults)?))).collect();
            let of_channel: Vec<_> = sold.iter().map(|(plan, (rooms, _))| (plan.id, *rooms)).collect();
            let of_hotel: Vec<_> = offered.iter().map(|offer| (offer.quote.rate_plan, offer.rooms_left)).collect();
            prop_assert_eq!(of_channel, of_hotel, "{:?} for {}", stay, adults);
            for ((plan, (_, amounts)), quote) in sold.into_iter().zip(offered.into_iter().map(|offer| offer.quote)) {
                let lists = |rule| plan.inexpressible.contains(&rule);
                let nights: i64 = quote.nightly.iter().sum();
                prop_assert_eq!(amounts.iter().sum::<i64>(), nights + quote.savings);
                prop_assert!(amounts == quote.nightly || (quote.savings > 0 && lists(InexpressibleRule::StayDiscounts)));
                let has_tax = |is_tourist| quote.taxes.iter().any(|tax| !tax.included && tax.is_tourist_tax() == is_tourist);
                let added = [InexpressibleRule::AddedTaxes, InexpressibleRule::TouristTaxes, InexpressibleRule::CompulsoryCharges];
                prop_assert_eq!(added.map(lists), [has_tax(false), has_tax(true), !quote.extras.is_empty()]);
                prop_assert!(quote.total == nights || added.into_iter().any(lists));
            }
        }
    }
}

fn notifications(bench: &ReservationBench) -> Vec<AriChanged> {
    let of_ari = |command| if let Command::AriChanged(changed) = command { Some(changed) } else { None };
    bench.sent::<Channels>().into_iter().filter_map(of_ari).collect()
}

#[test]
fn each_change_of_a_watched_hotel_is_notified() {
    let (bench, admin, room) = (open(), administrator(), hotel().room_types[0].clone());
    let (hotel, room_type, rate_plan) = (hotel().id, room.id, room.rate_plans[0].id);
    let watch = |is_on| bench.call(&Principal::service("channels"), WatchAri { hotel, is_on }).unwrap();
    let all = [AriChanged { hotel, room_type: None, nights: None }];
    let (stay, nights) = (StayDates::new(day(10), day(12)).unwrap(), Nights { from: day(10), to: day(11) });
    let some = [AriChanged { hotel, room_type: Some(room_type), nights: Some(nights) }];
    let rooms = vec![("1".into(), room_type), ("2".into(), room_type)];
    let room = bench.call(&admin, AddRooms { hotel, rooms }).unwrap()[0].id;
    let mut known = ari(&bench, room_type);
    let mut expect = |what: &str, expected: &[AriChanged]| {
        let before = std::mem::replace(&mut known, ari(&bench, room_type));
        assert!(before != known, "{what} changes nothing");
        assert_eq!(notifications(&bench), expected, "{what}");
    };
    for _ in 0..2 {
        watch(true);
        assert_eq!(notifications(&bench), all);
    }
    hold(&bench, &user("ann"), quote(&bench, stay, 1)).unwrap();
    expect("a hold", &some);
    bench.advance_secs(3_600);
    expect("its expiry", &some);
    let change = CalendarChange { min_stay: Some(2), ..CalendarChange::default() };
    bench.call(&admin, SetCalendar::one(hotel, room_type, nights, change)).unwrap();
    expect("the calendar", &some);
    bench.call(&admin, UndoCalendarChange { hotel, number: 1 }).unwrap();
    expect("undo", &some);
    bench.call(&admin, AddOutage { hotel, room, nights, reason: "Leak".into(), expect: None }).unwrap();
    expect("an outage", &some);
    let details = BlockDetails {
        name: "Choir".into(),
        status: BlockStatus::Definite,
        cut_off: day(9),
        company: None,
        company_pays: None,
        guest_rooms_max: 3,
        is_link_closed: false,
        rooms: vec![BlockRooms {
            rate_plan,
            room_type,
            check_in: day(10),
            check_out: day(12),
            count: 1,
            amount: None,
        }],
    };
    bench.call(&admin, PutBlock { hotel, block: None, expect: None, details, new_company: None }).unwrap();
    expect("a block", &some);
    change_hotel(&bench, |hotel| hotel.room_types[0].rate_plans[0].amount += 1).unwrap();
    expect("the hotel", &all);
    set_horizon(&bench, 15);
    expect("the horizon", &all);
    let pass = |midnight| bench.advance_secs(at(midnight).seconds() - bench.now().seconds());
    for midnight in ["2026-11-24T00:00+01:00", "2026-11-25T00:00+01:00"] {
        pass(midnight);
        expect("midnight", &all);
    }
    bench.call(&admin, CreateTestClock { hotel, to: None }).unwrap();
    bench.call(&admin, AdvanceTestClock { hotel, to: at("2026-11-26T23:00+01:00") }).unwrap();
    expect("a test clock", &all);
    bench.advance_secs(3_600);
    expect("its midnight", &all);
    assert!(bench.call(&admin, DeleteTestClock { hotel }).unwrap());
    expect("its end", &all);
    watch(false);
    change_hotel(&bench, |hotel| hotel.active = false).unwrap();
    bench.advance_secs(20 * DAY_SECS);
    expect("a hotel that is not watched", &[]);
    assert_eq!(bench.call(&staff(domain::HotelId(1)), request(room_type)), Err(Refusal::NotYourHotel));
}

#[tokio::test]
async fn one_request_has_500_days_of_15_room_types_with_12_rates() {
    let (api, admin) = (test_api(false), administrator());
    let mut plans = vec![json!({}); 12];
    plans[0] = json!({"adult_amounts": {"1": 8_000}, "child_amounts": [{"below_age": 6, "amount": 0}]});
    plans[1] = json!({"restrictions": [{"min_stay": 7}]});
    plans[2] = json!({"min_advance_days": 30});
    let mut line = line(json!(plans));
    let rate_plans = line["room_types"][0]["rate_plans"].take();
    let room =
        |number| json!({"name": format!("Type {number}"), "sleeps": 2, "rooms": 9, "rate_plans": rate_plans});
    line["room_types"] = (0..15).map(room).collect();
    api.send(&admin, "POST", "/v1/hotels/import", Some(line.to_string()), &[]).await;
    let (base, from) = (format!("/v1/hotels/{}", hotel().id), today(&api).plus_days(5));
    let room = &of_line(&line).room_types[0];
    let (room, plan, date) = (room.id.to_string(), room.rate_plans[0].id.to_string(), from.to_string());
    let update =
        json!({"from": date, "to": date, "rate_plan_restrictions": [{"rate_plan_id": plan, "max_stay": 3}]});
    let calendar = format!("{base}/room-types/{room}/calendar");
    assert_eq!(api.send(&admin, "PUT", &calendar, Some(update.to_string()), &[]).await.status, 200);

    let path = |days: i32| format!("{base}/ari?from={from}&to={}", from.plus_days(days - 1));
    let found = api.get(&admin, &path(500)).await.json;
    let items = found["items"].as_array().unwrap();
    assert_eq!(items.len(), 15 * 12 * 500);
    let first = json!({"date": date, "room_type_id": room, "rate_plan_id": plan, "available": 9, "closed": false, "min_stay": 1,
        "max_stay": 3, "closed_to_arrival": false, "closed_to_departure": false, "amounts": {"1": 8_000, "2": 10_000}});
    assert_eq!(items[0], first);
    assert_eq!((&items[500]["min_stay"], items[500].get("max_stay")), (&json!(7), None));
    assert_eq!([&items[1_000]["closed"], &items[1_030]["closed"]], [true, false]);
    assert_eq!(
        found["inexpressible_rules"][0],
        json!({"room_type_id": room, "rate_plan_id": plan, "kind": "child_amounts"})
    );
    for days in [0, 733] {
        assert_eq!(api.get(&admin, &path(days)).await.status, 422);
    }
}
