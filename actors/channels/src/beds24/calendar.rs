//! The calendar of a room, as ranges of days.

use std::collections::BTreeMap;

use contracts::channels::{FailureKind, RemoteProperty};
use contracts::reservations::Nights;
use serde_json::{Value, json};
use use_cases::channel_rates::NightRates;

use super::values::{Query, Scale, date, flags, id, integer, items, positive, text};
use crate::sync::adapter::{Change, Fault, RemoteCalendar, RemoteNight};

/// The position has bit 0 if the day is closed to arrival, and bit 1 if it is closed to departure.
const OVERRIDES: [&str; 4] = ["none", "noCheckIn", "noCheckOut", "noCheckInOrCheckOut"];

pub(super) fn query(rooms: &[String], nights: Nights) -> Query {
    let mut query = flags(&[
        "includeNumAvail",
        "includeMinStay",
        "includeMaxStay",
        "includeMultiplier",
        "includeOverride",
        "includePrices",
    ]);
    query.extend([("startDate", nights.from.to_string()), ("endDate", nights.to.to_string())]);
    query.extend(rooms.iter().map(|room| ("roomId", room.clone())));
    query
}

pub(super) fn read(
    property: &RemoteProperty,
    rows: &[Value],
    asked: Nights,
) -> BTreeMap<String, RemoteCalendar> {
    let scale = Scale::new(property.currency);
    let mut calendars = BTreeMap::<String, RemoteCalendar>::new();
    for row in rows {
        let Some(room) = id(&row["roomId"]) else { continue };
        let fields = price_fields(property, &room);
        let calendar = calendars.entry(room).or_default();
        for range in items(&row["calendar"]) {
            let Some(from) = date(&range["from"]) else { continue };
            let nights =
                Nights { from: from.max(asked.from), to: date(&range["to"]).unwrap_or(from).min(asked.to) };
            let closed =
                OVERRIDES.iter().position(|one| *one == range["override"].as_str().unwrap_or("none"));
            let prices =
                fields.iter().filter_map(|(price, field)| Some((price.clone(), scale.read(&range[field])?)));
            let night = RemoteNight {
                available: integer(&range["numAvail"]),
                rates: NightRates {
                    min_stay: positive(&range["minStay"]).unwrap_or(1),
                    max_stay: positive(&range["maxStay"]).unwrap_or(u16::MAX),
                    closed_to_arrival: closed.is_some_and(|bits| bits & 1 != 0),
                    closed_to_departure: closed.is_some_and(|bits| bits & 2 != 0),
                    prices: prices.collect(),
                },
                is_overridden: closed.is_none()
                    || range["multiplier"].as_f64().is_some_and(|factor| factor != 1.0),
            };
            calendar.extend(nights.each().map(|date| (date, night.clone())));
        }
    }
    calendars
}

pub(super) fn body(property: &RemoteProperty, rooms: &[(String, Vec<Change>)]) -> Value {
    let scale = Scale::new(property.currency);
    let room = |(room, changes): &(String, Vec<Change>)| {
        let fields = price_fields(property, room);
        let mut item = json!({"roomId": room.parse::<i64>().unwrap_or_default()});
        let ranges = |change| zeros(change, &fields).into_iter().chain([range(change, &fields, scale)]);
        item["calendar"] = changes.iter().flat_map(ranges).collect();
        item
    };
    rooms.iter().map(room).collect()
}

/// Warnings are no failure. Reading back shows whether they have left a value out.
pub(super) fn result(room: &str, item: &Value) -> Result<(), Fault> {
    if item["success"] == true && items(&item["errors"]).is_empty() {
        return Ok(());
    }
    let first = items(&item["errors"]).first().unwrap_or(&item["warnings"][0]);
    let words = [Some(format!("room {room}")), text(&first["field"]), text(&first["message"])];
    Err((FailureKind::Rejected, words.into_iter().flatten().collect::<Vec<_>>().join(": ")))
}

/// The API's documents remove a price with null, and the wiki with 0. The usual range follows this one, so no 0 stays where null works.
fn zeros(change: &Change, fields: &[(String, String)]) -> Option<Value> {
    let prices = change.prices.as_ref().filter(|_| change.removes_twice)?;
    let mut range = json!({"from": change.nights.from.to_string(), "to": change.nights.to.to_string()});
    for (_, field) in fields.iter().filter(|(price, _)| !prices.contains_key(price)) {
        range[field] = 0.into();
    }
    fields.iter().any(|(price, _)| !prices.contains_key(price)).then_some(range)
}

fn range(change: &Change, fields: &[(String, String)], scale: Scale) -> Value {
    let mut range = json!({"from": change.nights.from.to_string(), "to": change.nights.to.to_string()});
    if let Some(available) = change.available {
        range["numAvail"] = available.into();
    }
    if let Some(day) = change.restrictions {
        range["minStay"] = day.min_stay.into();
        range["maxStay"] = day.max_stay.into();
        range["override"] =
            OVERRIDES[usize::from(day.closed_to_arrival) + 2 * usize::from(day.closed_to_departure)].into();
        range["multiplier"] = 1.into();
    }
    if let Some(prices) = &change.prices {
        for (price, field) in fields {
            range[field] = prices.get(price).map_or(Value::Null, |amount| scale.write(*amount));
        }
    }
    range
}

/// The ids of the prices that a room has in its calendar, with the names of their fields.
fn price_fields(property: &RemoteProperty, room: &str) -> Vec<(String, String)> {
    let prices =
        property.room(room).into_iter().flat_map(|room| &room.prices).filter(|price| !price.is_linked);
    prices.map(|price| (price.id.clone(), format!("price{}", price.id))).collect()
}
