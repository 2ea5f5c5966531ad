//! The calendar of a room type: availability, restrictions and 16 prices for each day.

use std::collections::BTreeMap;

use jiff::civil::Date;
use serde_json::{Value, json};

use crate::account::{Account, Fault, Settings};
use crate::http::{Request, Response, admits, dates, field};

const BODY_BYTES_MAX: usize = 1_000_000;
const ITEMS_MAX: usize = 10_000;
pub(crate) const PRICES: usize = 16;
const OVERRIDES: [&str; 6] =
    ["none", "blackout", "exception", "noCheckIn", "noCheckOut", "noCheckInOrCheckOut"];
/// The parameters that select fields, and the beginning of those fields' names.
const INCLUDES: [(&str, &str); 6] = [
    ("includeNumAvail", "numAvail"),
    ("includeMinStay", "minStay"),
    ("includeMaxStay", "maxStay"),
    ("includeMultiplier", "multiplier"),
    ("includeOverride", "override"),
    ("includePrices", "price"),
];

#[derive(Default)]
pub(crate) struct Room {
    pub property: u64,
    quantity: i64,
    min_stay: i64,
    max_stay: i64,
    has_price_rule: bool,
    pub days: BTreeMap<Date, Day>,
}

#[derive(Default, PartialEq)]
pub(crate) struct Day {
    pub booked: i64,
    /// The rooms that are booked or free, if `numAvail` was written.
    inventory: Option<i64>,
    min_stay: Option<i64>,
    max_stay: Option<i64>,
    multiplier: Option<f64>,
    restriction: Option<&'static str>,
    prices: [Option<f64>; PRICES],
}

/// One field of a range. `None` removes the value.
#[derive(Clone, Copy)]
enum Change {
    Override(Option<&'static str>),
    Available(Option<i64>),
    MinStay(Option<i64>),
    MaxStay(Option<i64>),
    Multiplier(Option<f64>),
    Price(usize, Option<f64>),
}

impl Change {
    fn read(name: &str, value: &Value) -> Option<Self> {
        fn or_null<T>(value: &Value, valid: Option<T>) -> Option<Option<T>> {
            if value.is_null() { Some(None) } else { valid.map(Some) }
        }
        let nights = |max| or_null(value, value.as_i64().filter(|nights| (1..=max).contains(nights)));
        let number = |min, max| or_null(value, value.as_f64().filter(|number| (min..=max).contains(number)));
        Some(match name {
            "override" => Self::Override(or_null(value, OVERRIDES.into_iter().find(|known| value == known))?),
            "numAvail" => Self::Available(or_null(value, value.as_i64())?),
            "minStay" => Self::MinStay(nights(365)?),
            "maxStay" => Self::MaxStay(nights(364)?),
            "multiplier" => Self::Multiplier(number(0.1, 100.0)?),
            _ => {
                let slot: usize =
                    name.strip_prefix("price")?.parse().ok().filter(|slot| (1..=PRICES).contains(slot))?;
                Self::Price(slot - 1, number(0.0, f64::MAX)?.filter(|price| *price > 0.0))
            }
        })
    }

    /// `rooms_max` is the most that can be booked or free.
    fn apply(self, day: &mut Day, rooms_max: i64) {
        match self {
            Self::Override(restriction) => {
                if day.restriction == Some("blackout") && restriction != day.restriction {
                    day.inventory = None;
                }
                day.restriction = restriction;
            }
            Self::Available(free) => {
                day.inventory = free.map(|free| (free + day.booked).min(rooms_max.max(day.booked)));
            }
            Self::MinStay(nights) => day.min_stay = nights,
            Self::MaxStay(nights) => day.max_stay = nights,
            Self::Multiplier(multiplier) => day.multiplier = multiplier,
            Self::Price(slot, price) => day.prices[slot] = price,
        }
    }
}

impl Room {
    pub fn of(property: u64) -> Self {
        Self { property, ..Self::default() }
    }

    /// Takes the limits from the room's fields in the API.
    pub fn configure(&mut self, fields: &Value) -> Result<(), String> {
        self.quantity = field(fields, "qty")?;
        self.min_stay = fields["minStay"].as_i64().unwrap_or(1);
        self.max_stay = fields["maxStay"].as_i64().unwrap_or(364);
        let mut rules = fields["priceRules"].as_array().into_iter().flatten();
        self.has_price_rule = rules.any(|rule| rule["name"] != "" || !rule["priceFor"].is_null());
        Ok(())
    }

    pub fn free(&self, date: Date) -> i64 {
        match self.days.get(&date) {
            None => self.quantity,
            Some(day) if day.restriction == Some("blackout") => 0,
            Some(day) => day.inventory.unwrap_or(self.quantity) - day.booked,
        }
    }

    pub fn show(&self, date: Date) -> Value {
        let unset = Day::default();
        let day = self.days.get(&date).unwrap_or(&unset);
        let free = if day.prices.iter().any(Option::is_some) { self.free(date) } else { 0 };
        let mut shown = json!({
            "numAvail": free,
            "minStay": day.min_stay.unwrap_or(1).max(self.min_stay),
            "maxStay": day.max_stay.unwrap_or(i64::MAX).min(self.max_stay),
            "multiplier": number(day.multiplier.unwrap_or(1.0)),
            "override": day.restriction.unwrap_or("none"),
        });
        for (slot, price) in (1..).zip(day.prices) {
            if let Some(price) = price {
                shown[format!("price{slot}")] = number(price);
            }
        }
        shown
    }

    /// The days from `from` to `to`, with equal neighbours joined.
    fn ranges(&self, from: Date, to: Date, fields: &[&str]) -> Vec<Value> {
        let mut runs: Vec<(Date, Date, Option<&Day>)> = Vec::new();
        for date in dates(from).take_while(|date| *date <= to && !fields.is_empty()) {
            let day = self.days.get(&date);
            match runs.last_mut() {
                Some((_, last, same)) if *same == day => *last = date,
                _ => runs.push((date, date, day)),
            }
        }
        let show = |(from, to, _)| {
            let mut range = self.show(from);
            if let Some(range) = range.as_object_mut() {
                range.retain(|name, _| fields.iter().any(|field| name.starts_with(field)));
            }
            range["from"] = json!(from);
            range["to"] = json!(to);
            range
        };
        runs.into_iter().map(show).collect()
    }

    /// Returns whether past dates were skipped, or the name of an invalid field.
    fn write<'a>(&mut self, settings: &Settings, today: Date, range: &'a Value) -> Result<bool, &'a str> {
        let from: Date = field(range, "from").map_err(|_| "from")?;
        let to: Date = field(range, "to").ok().filter(|to| *to >= from).ok_or("to")?;
        let mut changes = Vec::new();
        for (name, value) in range.as_object().into_iter().flatten() {
            if name == "from" || name == "to" {
                continue;
            }
            let change = Change::read(name, value).ok_or(name.as_str())?;
            let is_ignored = match change {
                Change::Available(_) => !self.has_price_rule,
                Change::Price(_, None) if settings.keeps_prices => true,
                _ => {
                    value.is_null() && settings.ignored_nulls.iter().any(|one| name.starts_with(one.as_str()))
                }
            };
            if !is_ignored {
                changes.push(change);
            }
        }
        let rooms_max = if settings.caps_inventory { self.quantity } else { i64::MAX };
        // The end of a blackout resets the availability, unless the same range sets it.
        changes.sort_by_key(|change| !matches!(change, Change::Override(_)));
        for date in dates(from.max(today)).take_while(|date| *date <= to) {
            let day = self.days.entry(date).or_default();
            changes.iter().for_each(|change| change.apply(day, rooms_max));
        }
        Ok(from < today)
    }
}

impl Account {
    pub(crate) fn read_calendar(&self, request: &Request) -> Result<Response, Response> {
        let includes = INCLUDES.map(|(parameter, _)| parameter).join(" ");
        let query = request.query(&format!("startDate endDate roomId propertyId {includes}"))?;
        let date = |name| query.one::<Date>(name)?.ok_or_else(|| Response::invalid(name));
        let (from, to) = (date("startDate")?, date("endDate")?);
        let (rooms, properties) = (query.all::<u64>("roomId")?, query.all::<u64>("propertyId")?);
        let mut fields = Vec::new();
        for (parameter, field) in INCLUDES {
            fields.extend(query.flag(parameter)?.then_some(field));
        }
        let found: Vec<_> = self
            .rooms
            .iter()
            .filter(|(id, room)| admits(&rooms, id) && admits(&properties, &room.property))
            .collect();
        query.page("calendar", self.settings.page_size, &found, |(id, room)| {
            let mut item = json!({ "roomId": id, "propertyId": room.property });
            item["calendar"] = Value::Array(room.ranges(from, to, &fields));
            item
        })
    }

    pub(crate) fn write_calendar(
        &mut self,
        now_ms: i64,
        request: &Request,
        fault: Option<Fault>,
    ) -> Result<Response, Response> {
        let items: Vec<Value> = serde_json::from_str(&request.body).map_err(|_| Response::invalid("JSON"))?;
        if request.body.len() > BODY_BYTES_MAX || items.len() > ITEMS_MAX {
            return Err(Response::error(400, "Request too large"));
        }
        Ok(Response::json(201, &items.iter().map(|item| self.write_room(now_ms, item, fault)).collect()))
    }

    /// An invalid range fails the item, but its other ranges are applied.
    pub(crate) fn write_room(&mut self, now_ms: i64, item: &Value, fault: Option<Fault>) -> Value {
        let note = |field: &str, message: &str| json!([{ "action": "process calendar", "field": field, "message": message }]);
        let failure =
            |field: &str, message: &str| json!({ "success": false, "errors": note(field, message) });
        let today = self.today(now_ms);
        let Some(room) = item["roomId"].as_u64().and_then(|id| self.rooms.get_mut(&id)) else {
            return failure("roomId", "access denied");
        };
        let has_no_other_field = item.as_object().is_some_and(|item| item.len() == 2);
        let Some(ranges) = item["calendar"].as_array().filter(|_| has_no_other_field) else {
            return failure("calendar", "invalid");
        };
        let (applied, mut reply) = match fault {
            Some(Fault::ErrorInside) => (ranges.len() / 2, failure("calendar", "could not be saved")),
            Some(Fault::Ignored) => (0, json!({ "success": true })),
            _ => (ranges.len(), json!({ "success": true })),
        };
        for range in &ranges[..applied] {
            match room.write(&self.settings, today, range) {
                Ok(false) => {}
                Ok(true) => reply["warnings"] = note("from", "past dates were skipped"),
                Err(field) => reply = failure(field, "invalid"),
            }
        }
        reply
    }
}

/// A whole number has no fraction, as in the documents' examples.
pub(crate) fn number(number: f64) -> Value {
    if number.fract() == 0.0 { (number as i64).into() } else { number.into() }
}
