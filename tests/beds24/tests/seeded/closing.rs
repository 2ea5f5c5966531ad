//! Closing the rooms before switching off.

use contracts::channels::{CloseConnection, ConnectionState};
use serde_json::{Value, json};

use super::cases::{case_with, wait};
use super::hotel::{Setup, staff};

#[test]
fn the_connection_stays_on_until_the_rooms_are_closed_and_opens_them_again() {
    case_with(Setup::default(), async |hotel, network, _| {
        network.control("settings", json!({ "down": true }));
        network.groups.channels.call(&staff(), CloseConnection { hotel: hotel.id, expect: None }).unwrap();
        hotel.book("booking", "4001", json!({}));
        wait(120).await;
        assert_eq!(hotel.connection().state, ConnectionState::On);

        network.control("settings", json!({ "down": false }));
        // A write without a response is read back for ten minutes.
        wait(700).await;
        assert_eq!(hotel.connection().state, ConnectionState::Off);
        assert!(hotel.reservation("4001").is_some());
        for days in [0, 9, 499] {
            let night = hotel.night(days);
            assert_eq!([&night["inventory"], &night["price1"]], [&json!(0), &Value::Null]);
        }

        hotel.switch_on(hotel.mapping());
        wait(60).await;
        hotel.compare_calendars().unwrap();
    });
}
