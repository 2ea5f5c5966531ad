//! Reads JSON field by field, so that every missing, unknown or mistyped field is reported with its pointer.

use api_types::TaxRule;
use api_types::party::Due;
use domain::MealPlan;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};

use super::input::{PropertyCreate, PropertyRatePlanCreate, PropertyRoomTypeCreate, SeasonFactors};
use super::{Fault, price_read, terms};

/// Reads an import line.
///
/// # Errors
/// Every field that is missing, unknown or of the wrong type.
pub(super) fn line(value: Value) -> Result<PropertyCreate, Vec<Fault>> {
    let mut faults = Vec::new();
    let line = Fields::of(value, "", &mut faults).map(|mut fields| {
        let taxes = fields.list("taxes", false, tax);
        let tourist_taxes =
            fields.has("tourist_taxes").then(|| fields.list("tourist_taxes", false, tourist_tax));
        let room_types = fields.list("room_types", true, room_type);
        let line = PropertyCreate {
            reference: fields.required("reference"),
            name: fields.required("name"),
            city: fields.required("city"),
            postcode: fields.optional("postcode"),
            region: fields.optional("region"),
            country: fields.required("country"),
            address: fields.or_default("address"),
            latitude: fields.required("latitude"),
            longitude: fields.required("longitude"),
            time_zone: fields.required("time_zone"),
            stars: fields.or_default("stars"),
            rating: fields.or_default("rating"),
            description: fields.or_default("description"),
            amenities: fields.or_default("amenities"),
            currency: fields.required("currency"),
            taxes,
            tourist_taxes,
            email: fields.or_default("email"),
            check_in_time: fields.optional("check_in_time"),
            check_out_time: fields.optional("check_out_time"),
            day_end_time: fields.optional("day_end_time"),
            phone: fields.optional("phone"),
            vat_id: fields.optional("vat_id"),
            photos: fields.or_default("photos"),
            extras: fields.optional_list("extras", price_read::extra),
            promotions: fields.optional_list("promotions", price_read::promotion),
            language: fields.optional("language"),
            translations: fields.optional_list("translations", translation),
            colour: fields.optional("colour"),
            invoicing: fields.object("invoicing", |fields| fields.whole(super::invoicing::read)),
            card_incidentals_max: fields.optional("card_incidentals_max"),
            room_types,
            active: fields.optional("active").unwrap_or(true),
        };
        fields.end();
        line
    });
    match line {
        Some(line) if faults.is_empty() => Ok(line),
        Some(_) | None => Err(faults),
    }
}

fn tax(mut fields: Fields<'_>) -> TaxRule {
    let tax = TaxRule {
        name: fields.required("name"),
        percent: fields.required("percent"),
        included: fields.or_default("included"),
        base: fields.optional("base"),
        applies_to: fields.optional("applies_to"),
        valid_from: date(&mut fields, "valid_from"),
        valid_until: date(&mut fields, "valid_until"),
        tourist_tax: fields.optional("tourist_tax"),
    };
    fields.end();
    tax
}

pub(super) fn date(fields: &mut Fields<'_>, name: &str) -> Option<edge::Date> {
    let date = fields.optional::<String>(name)?.parse().ok();
    if date.is_none() {
        fields.fault(name, "a date such as 2027-01-01");
    }
    date
}

fn tourist_tax(mut fields: Fields<'_>) -> api_types::TouristTax {
    let due = match fields.required::<String>("due").as_str() {
        "online" => Due::Online,
        "at_hotel" => Due::AtHotel,
        other => {
            // A missing one is reported already.
            if !other.is_empty() {
                fields.fault("due", "`online` or `at_hotel`");
            }
            Due::Online
        }
    };
    let tax = api_types::TouristTax {
        name: fields.required("name"),
        amount: fields.required("amount"),
        exempt_below_age: fields.optional("exempt_below_age"),
        max_nights: fields.optional("max_nights"),
        due,
    };
    fields.end();
    tax
}

fn translation(fields: &mut Fields<'_>) -> api_types::Translation {
    api_types::Translation {
        language: fields.required("language"),
        original: fields.required("original"),
        text: fields.required("text"),
    }
}

fn room_type(mut fields: Fields<'_>) -> PropertyRoomTypeCreate {
    let rate_plans = fields.list("rate_plans", true, rate_plan);
    let season = fields.object("season", |mut fields| {
        let (months, weekdays): ([u16; 12], [u16; 7]) =
            (fields.required("months"), fields.required("weekdays"));
        let season = SeasonFactors { months: months.to_vec(), weekdays: weekdays.to_vec() };
        fields.end();
        season
    });
    let room_type = PropertyRoomTypeCreate {
        reference: fields.optional("reference"),
        name: fields.required("name"),
        sleeps: fields.required("sleeps"),
        cots: fields.optional("cots"),
        details: api_types::RoomDetails {
            description: fields.optional("description"),
            beds: fields.optional("beds"),
            size_m2: fields.optional("size_m2"),
            amenities: fields.optional("amenities"),
            photos: fields.optional("photos"),
        },
        rooms: fields.required("rooms"),
        rate_plans,
        season,
        active: fields.optional("active").unwrap_or(true),
    };
    fields.end();
    room_type
}

fn rate_plan(mut fields: Fields<'_>) -> PropertyRatePlanCreate {
    let cancellation = fields.object("cancellation", |fields| fields.whole(terms::read_cancellation));
    if cancellation.is_none() {
        fields.fault("cancellation", "an object with free_until_hours and penalty_percent");
    }
    let meal_plan = fields.optional::<String>("meal_plan").and_then(|name| {
        let parsed = name.parse::<MealPlan>();
        if let Err(error) = &parsed {
            fields.fault("meal_plan", &error.to_string());
        }
        parsed.ok()
    });
    let plan = PropertyRatePlanCreate {
        reference: fields.optional("reference"),
        name: fields.required("name"),
        amount: fields.optional("amount"),
        rules: price_read::price_rules(&mut fields),
        cancellation: cancellation.unwrap_or_default(),
        payment: fields.object("payment", |fields| fields.whole(terms::read_payment)),
        meal_plan: meal_plan.map(Into::into),
        meal_amount: fields.optional("meal_amount"),
        active: fields.optional("active").unwrap_or(true),
    };
    fields.end();
    plan
}

/// The fields of an object that have not been read yet.
pub(super) struct Fields<'a> {
    map: Map<String, Value>,
    /// The JSON pointer of the object.
    pointer: String,
    faults: &'a mut Vec<Fault>,
}

impl<'a> Fields<'a> {
    fn of(value: Value, pointer: &str, faults: &'a mut Vec<Fault>) -> Option<Self> {
        match value {
            Value::Object(map) => Some(Self { map, pointer: pointer.to_owned(), faults }),
            _ => {
                faults.push(Fault { pointer: pointer.to_owned(), why: "a JSON object".to_owned() });
                None
            }
        }
    }

    fn fault(&mut self, name: &str, why: &str) {
        // Escaped after RFC 6901, because unknown fields can have any name.
        let name: String = name.replace('~', "~0").replace('/', "~1").chars().take(60).collect();
        self.faults.push(Fault { pointer: format!("{}/{name}", self.pointer), why: why.to_owned() });
    }

    /// Whether the field is there and not null.
    fn has(&self, name: &str) -> bool {
        self.map.get(name).is_some_and(|value| !value.is_null())
    }

    /// `None` if the field is absent or null, or of the wrong type, which is a fault.
    pub fn optional<T: DeserializeOwned>(&mut self, name: &str) -> Option<T> {
        let value = self.map.remove(name).filter(|value| !value.is_null())?;
        let read = serde_json::from_value(value).ok();
        if read.is_none() {
            self.fault(name, "has the wrong type or is out of range");
        }
        read
    }

    pub fn or_default<T: DeserializeOwned + Default>(&mut self, name: &str) -> T {
        self.optional(name).unwrap_or_default()
    }

    /// A default if the field is missing, so that the rest is read too; the fault rejects the line.
    pub fn required<T: DeserializeOwned + Default>(&mut self, name: &str) -> T {
        if self.map.get(name).is_none_or(Value::is_null) {
            self.map.remove(name);
            self.fault(name, "missing");
            return T::default();
        }
        self.or_default(name)
    }

    pub fn object<T>(&mut self, name: &str, read: impl FnOnce(Fields<'_>) -> T) -> Option<T> {
        let value = self.map.remove(name).filter(|value| !value.is_null())?;
        Fields::of(value, &format!("{}/{name}", self.pointer), self.faults).map(read)
    }

    fn list<T>(&mut self, name: &str, required: bool, read: impl Fn(Fields<'_>) -> T) -> Vec<T> {
        let items = match self.map.remove(name) {
            Some(Value::Array(items)) => items,
            None | Some(Value::Null) if !required => return Vec::new(),
            None | Some(Value::Null) => {
                self.fault(name, "missing");
                return Vec::new();
            }
            Some(_) => {
                self.fault(name, "a list");
                return Vec::new();
            }
        };
        // More than any bound.
        let numbered = items.into_iter().take(1_001).enumerate();
        let at = |index: usize| format!("{}/{name}/{index}", self.pointer);
        numbered.filter_map(|(index, item)| Fields::of(item, &at(index), self.faults).map(&read)).collect()
    }

    /// A list of objects; `None` if the field is absent or null.
    pub fn optional_list<T>(&mut self, name: &str, read: impl Fn(&mut Fields<'_>) -> T) -> Option<Vec<T>> {
        let is_there = self.has(name);
        Some(self.list(name, false, |fields| fields.whole(&read))).filter(|_| is_there)
    }

    /// Reads all fields of the object.
    pub fn whole<T>(mut self, read: impl FnOnce(&mut Self) -> T) -> T {
        let value = read(&mut self);
        self.end();
        value
    }

    /// Reports the fields that are left: an unknown field is more likely a typing error than meant to be ignored.
    fn end(mut self) {
        let left: Vec<String> = self.map.keys().take(5).cloned().collect();
        for name in left {
            self.fault(&name, "unknown field");
        }
    }
}
