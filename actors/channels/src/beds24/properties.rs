//! Properties, their rooms and their daily price rules.

use contracts::channels::{FailureKind, RemotePrice, RemoteProperty, RemoteRoom};
use serde_json::Value;

use super::values::{Scale, id, items, positive, text};
use crate::sync::adapter::Fault;

const SCOPES: [(&str, &str); 6] = [
    ("read", "bookings"),
    ("read", "bookings-personal"),
    ("read", "bookings-financial"),
    ("read", "inventory"),
    ("write", "inventory"),
    ("read", "properties"),
];

/// Without some of the scopes, bookings would silently lack their guests or their prices.
pub(super) fn check_scopes(details: &Value) -> Result<(), Fault> {
    if details["validToken"] == false {
        return Err((FailureKind::Unauthorized, String::new()));
    }
    let has = |method: &str, name: &str| {
        items(&details["token"]["scopes"]).contains(&format!("{method}:{name}").into())
    };
    let missing = SCOPES.iter().filter(|(method, name)| !has(method, name) && !has("all", name));
    let missing: Vec<_> = missing.map(|(method, name)| format!("{method}:{name}")).collect();
    if missing.is_empty() { Ok(()) } else { Err((FailureKind::MissingScopes, missing.join(", "))) }
}

pub(super) fn read(row: &Value) -> Option<RemoteProperty> {
    let currency = text(&row["currency"]).and_then(|code| code.parse().ok());
    let rooms = items(&row["roomTypes"]).iter().filter_map(|one| room(one, Scale::new(currency)));
    Some(RemoteProperty { id: id(&row["id"])?, name: name(row)?, currency, rooms: rooms.collect() })
}

fn room(row: &Value, scale: Scale) -> Option<RemoteRoom> {
    // Beds24 lists all 16 slots for prices. Those in use have a name, but a room's only price needs none.
    let rules = items(&row["priceRules"]);
    let has_names = rules.iter().any(|rule| text(&rule["name"]).is_some());
    let used = rules.iter().filter(|rule| text(&rule["name"]).is_some() || (!has_names && rule["id"] == 1));
    Some(RemoteRoom {
        id: id(&row["id"])?,
        name: name(row)?,
        units: positive(&row["qty"]),
        sleeps: positive(&row["maxPeople"]),
        min_stay: positive(&row["minStay"]),
        max_stay: positive(&row["maxStay"]),
        is_stay_through: row["restrictionStrategy"] == "stayThrough",
        prices: used.filter_map(|one| price(one, scale)).collect(),
    })
}

fn price(row: &Value, scale: Scale) -> Option<RemotePrice> {
    let occupancy = &row["priceFor"];
    Some(RemotePrice {
        id: id(&row["id"])?,
        name: name(row)?,
        guests: positive(&occupancy["upToPersonValue"]).filter(|_| occupancy["type"] == "upToPerson"),
        is_per_guest: occupancy["type"] == "perPerson",
        extra_guest_amount: scale.read(&row["extraPerson"]).unwrap_or(0),
        min_stay: positive(&row["minimumStay"]).unwrap_or(1),
        max_stay: positive(&row["maximumStay"]),
        is_linked: id(&row["priceLinking"]["priceId"]).is_some(),
        offer: id(&row["offer"]),
    })
}

fn name(row: &Value) -> Option<String> {
    text(&row["name"]).or_else(|| id(&row["id"]))
}
