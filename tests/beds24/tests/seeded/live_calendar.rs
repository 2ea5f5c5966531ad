//! Values that Beds24 does not keep, one room for each door, and refresh tokens that it replaces.

use std::time::Duration;

use contracts::channels::{CompareConnection, Mapping, RateMapping, RoomMapping};
use contracts::reservations::{CalendarChange, Nights, RestrictionsChange, SetCalendar};
use domain::RatePlanId;
use serde_json::{Value, json};

use super::cases::{DOUBLE, bare, case_with, wait};
use super::hotel::{Hotel, Setup, staff};
use super::network::Network;

fn change_doubles(hotel: &Hotel, network: &Network, days: i32, change: CalendarChange) {
    let date = hotel.today().plus_days(days);
    let request =
        SetCalendar::one(hotel.id, hotel.room_type("Double"), Nights { from: date, to: date }, change);
    network.groups.reservations.call(&staff(), request).unwrap();
}

fn close_rates(hotel: &Hotel, network: &Network, days: i32, plans: &[&str], is_closed: bool) {
    let change = RestrictionsChange { closed: Some(is_closed), ..RestrictionsChange::default() };
    let restrictions =
        plans.iter().map(|name| (RatePlanId::of_name(hotel.room_type("Double"), name), change));
    let change = CalendarChange { restrictions: restrictions.collect(), ..CalendarChange::default() };
    change_doubles(hotel, network, days, change);
}

async fn writes_within(network: &Network, secs: u64) -> u64 {
    let writes = || network.control("traffic", json!({}))["writes"].as_u64().unwrap();
    let before = writes();
    wait(secs).await;
    writes() - before
}

#[test]
fn the_limits_of_a_room_are_respected() {
    let setup = Setup { room: json!({ "minStay": 2, "maxStay": 14 }), ..Setup::default() };
    case_with(setup, async |hotel, network, _| {
        assert_eq!(writes_within(network, 120).await, 0);
        assert_eq!(hotel.connection().differences, []);
        assert_eq!(hotel.night(9)["numAvail"], 8);
    });
}

#[test]
fn a_night_without_a_price_is_no_difference() {
    case_with(Setup::default(), async |hotel, network, _| {
        close_rates(hotel, network, 9, &["Flexible", "Saver"], true);
        wait(10).await;
        assert_eq!(hotel.night(9)["numAvail"], 0);
        assert_eq!(writes_within(network, 120).await, 0);
        assert_eq!(hotel.connection().differences, []);
        close_rates(hotel, network, 9, &["Flexible"], false);
        wait(30).await;
        assert_eq!(hotel.night(9)["numAvail"], 8);
    });
}

#[test]
fn availability_that_is_not_raised_is_reported_once_and_retried_after_pauses() {
    case_with(Setup::default(), async |hotel, network, _| {
        let corrected = || Vec::from_iter(hotel.connection().differences.iter().map(|one| one.is_corrected));
        network.control("room", json!({ "id": DOUBLE, "qty": 5 }));
        change_doubles(
            hotel,
            network,
            9,
            CalendarChange { rooms: Some(Some(7)), ..CalendarChange::default() },
        );
        // The first write, three more at once, and one each after pauses of one and four minutes.
        assert_eq!(writes_within(network, 900).await, 6);
        assert_eq!(corrected(), [false]);
        assert_eq!(network.groups.channels.engine.attention().unwrap().len(), 1);

        network.control("room", json!({ "id": DOUBLE, "qty": 8 }));
        network.groups.channels.call(&staff(), CompareConnection { hotel: hotel.id }).unwrap();
        wait(90).await;
        assert_eq!(hotel.night(9)["numAvail"], 7);
        assert_eq!(corrected(), [true]);
    });
}

#[test]
fn a_rate_is_closed_although_null_is_ignored() {
    case_with(Setup::default(), async |hotel, network, _| {
        network.control("settings", json!({ "ignoredNulls": ["maxStay", "price"] }));
        close_rates(hotel, network, 9, &["Saver"], true);
        // Before the night is read back, and afterwards.
        for secs in [3, 90] {
            wait(secs).await;
            let night = hotel.night(9);
            assert_eq!([&night["price1"], &night["price2"]], [&json!(120), &Value::Null]);
            assert_eq!(night["numAvail"], 8);
        }
    });
}

#[test]
fn a_night_is_closed_while_a_closed_rate_keeps_its_price() {
    case_with(Setup::default(), async |hotel, network, _| {
        network.control("settings", json!({ "keepsPrices": true }));
        for (is_closed, rooms) in [(true, 0), (false, 8)] {
            close_rates(hotel, network, 9, &["Saver"], is_closed);
            wait(120).await;
            assert_eq!(hotel.night(9)["numAvail"], rooms);
        }
    });
}

#[test]
fn doors_share_the_free_rooms_of_their_room_type() {
    bare(async |network, secrets| {
        let rules = [json!({ "id": 1, "name": "Rate", "offer": 1, "priceFor": { "type": "maxCapacity" } })];
        let door = json!({ "name": "Door", "qty": 1, "maxPeople": 2, "priceRules": rules });
        let property = json!({ "roomTypes": [door, door, door, door] });
        let hotel = Hotel::create(network.clone(), Setup { property, ..Setup::default() });
        hotel.authorize(secrets).await;
        let doors = [50_001, 50_002, 50_003, 50_004];
        let room_type = hotel.room_type("Suite");
        let rate = RateMapping { price: "1".into(), rate_plan: RatePlanId::of_name(room_type, "Flexible") };
        let rooms =
            doors.map(|door| RoomMapping { room: door.to_string(), room_type, rates: vec![rate.clone()] });
        hotel.switch_on(Mapping { property: hotel.property.to_string(), rooms: rooms.into() });
        let [night, departure] = [9, 10].map(|days| hotel.today().plus_days(days).civil());
        let offered = || {
            doors.map(|door| {
                let days = network.control("calendar", json!({ "roomId": door, "from": night, "to": night }));
                // A booking in a closed door makes it negative.
                days[0]["numAvail"].as_i64().unwrap().max(0)
            })
        };
        wait(30).await;
        assert_eq!(offered(), [1, 1, 1, 1]);

        hotel.sell(9);
        wait(5).await;
        assert_eq!(offered(), [1, 1, 1, 0]);

        let rooms = [json!({ "roomId": doors[0], "arrival": night, "departure": departure })];
        let booked =
            network.control("book", json!({ "channel": "booking", "reference": "4001", "rooms": rooms }));
        wait(45).await;
        assert_eq!(offered(), [0, 1, 1, 0]);

        // The hotel's availability stays the same, but the first door now takes the place of the third.
        network.control("modify", json!({ "id": booked["ids"][0], "roomId": doors[3] }));
        wait(45).await;
        assert_eq!(offered(), [1, 1, 0, 0]);

        // A block takes its door, but no room of the hotel.
        let rooms =
            [json!({ "roomId": doors[0], "arrival": night, "departure": departure, "status": "black" })];
        network.control("book", json!({ "channel": "direct", "rooms": rooms }));
        wait(45).await;
        assert_eq!(offered(), [0, 1, 1, 0]);
    });
}

#[test]
fn a_replaced_refresh_token_survives_a_crash() {
    case_with(Setup::default(), async |hotel, network, _| {
        network.control("settings", json!({ "rotation": "atOnce" }));
        // A day later the access token is refreshed, and the daily comparison then reads the properties.
        network.crash_at(|request| request.url.contains("/properties"));
        tokio::time::advance(Duration::from_hours(24)).await;
        wait(60).await;
        assert!(network.has_crashed());
        hotel.book("booking", "4001", json!({}));
        wait(60).await;
        assert_eq!(hotel.connection().failure, None);
        assert!(hotel.reservation("4001").is_some());
    });
}
