//! Single cases on the same simulated time, without random faults.

use std::ops::Bound::Unbounded;
use std::time::Duration;

use contracts::channels::{Connect, DifferenceKind, FailureKind, PokeConnection, Provider, UpdateConnection};
use contracts::reservations::{CalendarChange, Nights, SetCalendar};
use group::engine::Entry;
use protocol::Principal;
use serde_json::{Value, json};
use token::Seal;

use super::hotel::{Hotel, Setup, id, staff};
use super::network::Network;

pub const DOUBLE: u64 = 50_001;

/// Runs a case of the usual hotel. The calendars agree before it, and the bookings afterwards.
pub fn case(steps: impl AsyncFnOnce(&Hotel, &Network, &Seal)) {
    case_with(Setup::default(), async |hotel, network, secrets| {
        hotel.compare_calendars().unwrap();
        assert_eq!(hotel.connection().differences, []);
        steps(hotel, network, secrets).await;
        hotel.compare_bookings().unwrap();
    });
}

/// Runs a case after the first sync, and after its nights were last read back.
pub fn case_with(setup: Setup, steps: impl AsyncFnOnce(&Hotel, &Network, &Seal)) {
    bare(async |network, secrets| {
        let hotel = Hotel::connect_with(network.clone(), secrets, setup).await;
        wait(150).await;
        steps(&hotel, network, secrets).await;
    });
}

/// Runs a case that begins without a hotel, and checks the invariants afterwards.
pub fn bare(steps: impl AsyncFnOnce(&Network, &Seal)) {
    let play = async |network: &Network, secrets: &Seal| {
        network.control("settings", json!({ "pageSize": 100, "creditLimit": 100, "record": true }));
        steps(network, secrets).await;
        assert_eq!(network.groups.channels.engine.violations().unwrap(), [""; 0]);
        assert_eq!(network.groups.reservations.engine.violations().unwrap(), [""; 0]);
        Ok::<usize, String>(0)
    };
    super::run_with(0, None, false, play).unwrap();
}

pub async fn wait(secs: u64) {
    tokio::time::sleep(Duration::from_secs(secs)).await;
}

pub fn night(hotel: &Hotel, network: &Network) -> Value {
    let date = hotel.today().plus_days(9).civil();
    network.control("calendar", json!({ "roomId": DOUBLE, "from": date, "to": date }))[0].take()
}

fn edit_at_beds24(hotel: &Hotel, network: &Network) {
    let date = hotel.today().plus_days(9).civil();
    let range = json!({ "from": date, "to": date, "price1": 5, "override": "blackout" });
    network.control("edit", json!({ "roomId": DOUBLE, "calendar": [range] }));
}

fn book(hotel: &Hotel, network: &Network) {
    let [arrival, departure] = [9, 11].map(|days| hotel.today().plus_days(days).civil());
    let room = json!({ "roomId": DOUBLE, "arrival": arrival, "departure": departure });
    network.control("book", json!({ "channel": "booking", "reference": "4001", "rooms": [room, room] }));
}

#[test]
fn a_flood_of_webhooks_costs_few_credits() {
    case(async |_, network, _| {
        let requests = || network.control("traffic", json!({}))["requests"].as_u64().unwrap();
        let before = requests();
        for _ in 0..300 {
            network
                .groups
                .channels
                .call(&Principal::service("channels"), PokeConnection { hotel: id() })
                .unwrap();
            wait(1).await;
        }
        // 15 are routine polls.
        assert!(requests() - before <= 23, "{}", requests() - before);
    });
}

#[test]
fn constant_changes_stay_within_the_limit_and_a_night_is_still_closed_at_once() {
    case(async |hotel, network, _| {
        let date = hotel.today().plus_days(9);
        let room = hotel.connection().mapping.unwrap().rooms.remove(0);
        let set = |change| {
            let request = SetCalendar::one(id(), room.room_type, Nights { from: date, to: date }, change);
            network.groups.reservations.call(&staff(), request).unwrap();
        };
        for amount in 9_000..9_400 {
            set(CalendarChange {
                prices: vec![(room.rates[0].rate_plan, Some(amount))],
                ..CalendarChange::default()
            });
            wait(1).await;
        }
        set(CalendarChange { stop_sell: Some(true), ..CalendarChange::default() });
        wait(3).await;
        assert_eq!(night(hotel, network)["numAvail"], 0);
        assert_eq!(network.control("traffic", json!({}))["throttled"], 0);
    });
}

#[test]
fn the_daily_comparison_shows_and_corrects_a_change_by_hand() {
    case(async |hotel, network, _| {
        book(hotel, network);
        wait(150).await;
        assert_eq!(hotel.connection().differences, []);
        edit_at_beds24(hotel, network);
        // One jump saves the polls of a day.
        tokio::time::advance(Duration::from_hours(24)).await;
        wait(90).await;
        hotel.compare_calendars().unwrap();
        let connection = hotel.connection();
        let price = DifferenceKind::Price { price: "1".into(), ours: Some(12_000), theirs: Some(500) };
        let expected =
            [DifferenceKind::Availability { ours: 6, theirs: 0 }, DifferenceKind::Restrictions, price];
        let found: Vec<_> =
            connection.differences.into_iter().map(|one| (one.kind, one.is_corrected)).collect();
        assert_eq!((found, connection.failure), (expected.map(|kind| (kind, true)).into(), None));
    });
}

#[test]
fn a_restored_store_corrects_the_writes_of_the_original() {
    case(async |hotel, network, _| {
        edit_at_beds24(hotel, network);
        network.groups.channels.apply(&Entry::SkipRows);
        // Availability follows in the exchange after the one that reads the bookings.
        wait(60).await;
        hotel.compare_calendars().unwrap();
    });
}

#[test]
fn after_a_loss_sales_wait_until_beds24_is_read_or_has_failed_for_two_minutes() {
    case(async |hotel, network, _| {
        for (down_secs, reference) in [(40, "4001"), (280, "4002")] {
            *network.down_until.lock() = tokio::time::Instant::now() + Duration::from_secs(down_secs);
            hotel.book("booking", reference, json!({}));
            network.groups.channels.apply(&Entry::SkipRows);
            wait(30).await;
            assert!(hotel.is_paused());
            wait(220).await;
            assert_eq!((hotel.is_paused(), hotel.reservation(reference).is_some()), (false, down_secs == 40));
            wait(300).await;
            assert!(hotel.reservation(reference).is_some());
        }
    });
}

#[test]
fn revoked_tokens_show_in_the_status_and_a_new_code_loses_no_booking() {
    case(async |hotel, network, secrets| {
        let channels = &network.groups.channels;
        let status =
            || (hotel.connection().failure.map(|one| one.kind), channels.engine.attention().unwrap().len());
        network.control("revoke", json!({ "refreshTokens": true }));
        book(hotel, network);
        wait(900).await;
        assert_eq!(status(), (Some(FailureKind::Unauthorized), 1));
        for (invite, expected) in [
            (json!({ "scopes": ["read:bookings"] }), (Some(FailureKind::MissingScopes), 1)),
            (json!({}), (None, 0)),
        ] {
            assert!(hotel.compare_bookings().is_err());
            let sealed_code = secrets.seal(&network.control("invite", invite)["code"], None);
            channels
                .call(&staff(), Connect { hotel: id(), provider: Provider::Beds24, sealed_code })
                .unwrap();
            wait(30).await;
            assert_eq!(status(), expected);
        }
    });
}

#[test]
fn a_room_that_leaves_the_mapping_is_closed_and_keeps_its_bookings() {
    case(async |hotel, network, _| {
        book(hotel, network);
        wait(30).await;
        let mut mapping = hotel.connection().mapping.unwrap();
        mapping.rooms.remove(0);
        let request = UpdateConnection { hotel: id(), mapping: Some(mapping), is_on: None, expect: None };
        network.groups.channels.call(&staff(), request).unwrap();
        wait(150).await;
        let night = night(hotel, network);
        assert_eq!((&night["inventory"], &night["price1"]), (&json!(0), &Value::Null));
        hotel.disconnect();
    });
}

#[test]
fn codes_and_tokens_are_stored_sealed() {
    case(async |_, network, _| {
        let traffic = network.control("traffic", json!({}));
        let setup = &traffic["exchanges"][0];
        let tokens: Value = serde_json::from_str(setup["response"]["body"].as_str().unwrap()).unwrap();
        let rows =
            network.groups.channels.engine.state().scan(Unbounded, Unbounded, usize::MAX, false).unwrap();
        for secret in [&setup["request"]["headers"][0][1], &tokens["token"], &tokens["refreshToken"]] {
            assert!(
                !rows.iter().any(|(_, row)| String::from_utf8_lossy(row).contains(secret.as_str().unwrap()))
            );
        }
    });
}

#[test]
fn a_corrected_number_makes_no_second_booking() {
    case(async |hotel, network, _| {
        let [arrival, departure] = [9, 11].map(|days| hotel.today().plus_days(days).civil());
        let rooms = [json!({ "roomId": DOUBLE, "arrival": arrival, "departure": departure })];
        let booked =
            network.control("book", json!({ "channel": "booking", "reference": "4001", "rooms": rooms }));
        wait(60).await;
        let free = night(hotel, network)["numAvail"].clone();
        for number in ["4010", "4001"] {
            network.control("modify", json!({ "id": booked["ids"][0], "apiReference": number }));
            wait(60).await;
            assert_eq!(night(hotel, network)["numAvail"], free);
        }
        hotel.compare_bookings().unwrap();
    });
}

#[test]
fn a_booking_that_is_made_while_the_connection_is_off_arrives_afterwards() {
    case(async |hotel, network, _| {
        hotel.switch_off();
        book(hotel, network);
        wait(300).await;
        assert!(hotel.reservation("4001").is_none());
        hotel.switch_on(hotel.mapping());
        wait(60).await;
    });
}
