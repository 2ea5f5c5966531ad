//! The fields of the forms, and the bodies of requests that they become.

use domain::{Hotel, MealPlan, RoomType};
use serde_json::{Value, json};

use crate::context::{Fields, PageContext};
use crate::format::{self, parse_amount};

/// Empty lines for further rates.
const SPARE: usize = 1;

/// The values of a form: as typed, otherwise as stored.
pub(super) fn value(typed: Option<&Fields>, name: &str, stored: impl Into<String>) -> String {
    typed.map_or_else(|| stored.into(), |typed| typed.get(name).to_owned())
}

pub(super) fn details(hotel: &Hotel, typed: Option<&Fields>) -> Value {
    let active = typed.map_or(hotel.active, |typed| typed.get("active") == "1");
    json!({
        "name": value(typed, "name", &hotel.name), "address": value(typed, "address", &hotel.address),
        "stars": value(typed, "stars", hotel.stars.to_string()), "email": value(typed, "email", hotel.email.as_deref().unwrap_or_default()),
        "description": value(typed, "description", &hotel.description),
        "amenities": value(typed, "amenities", hotel.amenities.join(", ")),
        "photos": value(typed, "photos", hotel.photos.join("\n")), "active": active,
        "check_in_time": value(typed, "check_in_time", hotel.times.check_in.to_string()),
        "check_out_time": value(typed, "check_out_time", hotel.times.check_out.to_string()),
        "day_end_time": value(typed, "day_end_time", hotel.times.day_end.to_string()),
        "phone": value(typed, "phone", hotel.phone.as_deref().unwrap_or_default()),
        "vat_id": value(typed, "vat_id", hotel.vat_id.as_deref().unwrap_or_default()),
    })
}

pub(super) fn details_body(fields: &Fields) -> Value {
    let list = |name: &str, separators: &[char]| {
        let parts = fields.get(name).split(separators).map(str::trim).filter(|part| !part.is_empty());
        parts.map(str::to_owned).collect::<Vec<_>>()
    };
    let or_null = |name: &str| Some(fields.get(name)).filter(|text| !text.is_empty());
    json!({
        "name": fields.get("name"), "address": fields.get("address"), "stars": number(fields.get("stars")), "email": or_null("email"),
        "description": fields.get("description"), "amenities": list("amenities", &[',', '\n']),
        "photos": list("photos", &['\n']), "active": fields.get("active") == "1",
        "check_in_time": fields.get("check_in_time"), "check_out_time": fields.get("check_out_time"),
        "day_end_time": fields.get("day_end_time"),
        "phone": or_null("phone"), "vat_id": or_null("vat_id"),
    })
}

/// A number as JSON. Other text stays text, which the operation refuses with the field's name.
pub(in crate::desk) fn number(text: &str) -> Value {
    text.parse::<i64>().map_or_else(|_| json!(text), |number| json!(number))
}

/// A decimal number, typed with a point or a comma.
pub(super) fn decimal(text: &str) -> Value {
    text.replace(',', ".").parse::<f64>().map_or_else(|_| json!(text), |number| json!(number))
}

/// A room type's form; without a room type that of a new one.
pub(super) fn room_values(
    context: &PageContext,
    hotel: &Hotel,
    room: Option<&RoomType>,
    typed: Option<&Fields>,
) -> Value {
    let of = |read: fn(&RoomType) -> String, otherwise: &str| room.map_or_else(|| otherwise.to_owned(), read);
    let plans: Vec<_> = room.iter().flat_map(|room| &room.rate_plans).filter(|plan| plan.active).collect();
    let plan = |index: usize| {
        let plan = plans.get(index);
        let field = |name: &str, stored: Option<String>| {
            value(typed, &format!("{name}-{index}"), stored.unwrap_or_default())
        };
        let amount = |amount| format::amount_field(context.locale, amount, hotel.currency);
        json!({
            "name": field("plan", plan.map(|plan| plan.name.clone())), "amount": field("amount", plan.map(|plan| amount(plan.amount))),
            "free": field("free", plan.and_then(|plan| plan.cancellation.free_until_hours).map(|hours| hours.to_string())),
            "fee": field("fee", plan.map(|plan| plan.cancellation.penalty_percent.to_string())),
            "meal_amount": field("meal-amount", plan.map(|plan| plan.meal_amount).filter(|amount| *amount > 0).map(amount)),
            "meals": field("meals", plan.and_then(|plan| plan.meal_plan).map(|meals| meals.as_str().to_owned())),
        })
    };
    json!({
        "name": value(typed, "name", of(|room| room.name.clone(), "")), "sleeps": value(typed, "sleeps", of(|room| room.sleeps.to_string(), "2")),
        "rooms": value(typed, "rooms", of(|room| room.rooms.to_string(), "1")),
        "active": typed.map_or(room.is_none_or(|room| room.active), |typed| typed.get("active") == "1"),
        "plans": (0..plans.len() + SPARE).map(plan).collect::<Vec<_>>(),
    })
}

/// The meal plans to select: name and label.
pub(super) fn meal_plans(context: &PageContext) -> [Value; 5] {
    let locale = context.locale.in_english();
    MealPlan::ALL.map(|plan| json!({ "name": plan.as_str(), "label": guest_texts::meals(locale, plan) }))
}

/// The body that changes or creates a room type. A rate plan keeps its reference at the same line, so that it can be renamed.
pub(super) fn room_body(
    context: &PageContext,
    hotel: &Hotel,
    room: Option<&RoomType>,
    fields: &Fields,
) -> Value {
    let known: Vec<_> = room.iter().flat_map(|room| &room.rate_plans).filter(|plan| plan.active).collect();
    let digits = format::minor_digits(hotel.currency);
    let plan = |index: usize| {
        let field = |name: &str| fields.get(&format!("{name}-{index}"));
        if field("plan").is_empty() {
            return None;
        }
        let amount = |name: &str| {
            let exact = parse_amount(context.locale, field(name), digits)
                .filter(|amount| amount.at_least == amount.at_most);
            exact.map_or_else(|| json!(field(name)), |amount| json!(amount.at_most))
        };
        let mut cancellation = json!({ "penalty_percent": number(field("fee")) });
        if !field("free").is_empty() {
            cancellation["free_until_hours"] = number(field("free"));
        }
        let mut plan = json!({
            "name": field("plan"), "amount": amount("amount"), "cancellation": cancellation,
        });
        if !field("meal-amount").is_empty() {
            plan["meal_amount"] = amount("meal-amount");
        }
        if !field("meals").is_empty() {
            plan["meal_plan"] = json!(field("meals"));
        }
        if let Some(reference) = known.get(index).and_then(|plan| plan.reference.as_ref()) {
            plan["reference"] = json!(reference);
        }
        Some(plan)
    };
    json!({
        "name": fields.get("name"), "sleeps": number(fields.get("sleeps")), "rooms": number(fields.get("rooms")),
        "active": fields.get("active") == "1", "rate_plans": (0..20).filter_map(plan).collect::<Vec<_>>(),
    })
}

/// An invalid field in the words of the form. `pointer` is that of the request's body.
pub(in crate::desk) fn explain(pointer: &str, detail: &str) -> String {
    let parts: Vec<&str> = pointer.split('/').filter(|part| !part.is_empty()).collect();
    let line = parts
        .iter()
        .find_map(|part| part.parse::<usize>().ok())
        .map(|index| format!(" in line {}", index + 1));
    let name = parts.iter().rfind(|part| part.parse::<usize>().is_err()).copied().unwrap_or_default();
    let detail = if name.ends_with("amount") { "please type an amount, such as 120" } else { detail };
    let label = match name {
        "name" => "Name",
        "address" => "Address",
        "city" => "City",
        "postcode" => "Postcode",
        "region" => "Region or island",
        "time_zone" => "Time zone",
        "stars" => "Stars",
        "email" => "Email",
        "description" => "Description",
        "amenities" => "Amenities",
        "photos" => "Photos",
        "check_in_time" => "Check-in from",
        "check_out_time" => "Check-out until",
        "day_end_time" => "Business day ends at",
        "phone" => "Phone for guests",
        "vat_id" => "VAT ID",
        "percent" => "Percent",
        "valid_from" => "First night",
        "valid_until" => "Last night",
        "meal_amount" => "Meals per guest",
        "exempt_below_age" => "Exempt under age",
        "max_nights" => "Maximum nights",
        "tourist_taxes" => "Tourist taxes",
        "sleeps" => "Guests per room",
        "rooms" => "Number of rooms",
        "amount" => "Price",
        "meal_plan" => "Meals",
        "free_until_hours" => "Free cancellation",
        "penalty_percent" => "Cancellation fee",
        "rate_plans" => "Rates",
        _ => "Field",
    };
    format!("{label}{}: {detail}.", line.unwrap_or_default())
}
