//! The fields of the forms, and the bodies of requests that they become.

use domain::{Bed, Hotel, MealPlan, Penalty, RoomType};
use serde_json::{Value, json};

use crate::desk::words::MONDAY;
use crate::kit::format::{self, parse_amount};
use crate::kit::{Fields, Locale, PageContext, text};

/// Empty lines for further rates.
const SPARE: usize = 1;
/// The names of the fields for season factors.
const MONTHS: [&str; 12] =
    ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];
const WEEKDAYS: [&str; 7] = ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"];

/// The values of a form: as typed, otherwise as stored.
pub(super) fn value(typed: Option<&Fields>, name: &str, stored: impl Into<String>) -> String {
    typed.map_or_else(|| stored.into(), |typed| typed.get(name).to_owned())
}

pub(super) fn details(locale: Locale, hotel: &Hotel, typed: Option<&Fields>) -> Value {
    let active = typed.map_or(hotel.active, |typed| typed.get("active") == "1");
    let incidentals = hotel.card_incidentals_max.map(|max| format::amount_field(locale, max, hotel.currency));
    json!({
        "card_incidentals_max": value(typed, "card_incidentals_max", incidentals.unwrap_or_default()),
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

pub(super) fn details_body(locale: Locale, hotel: &Hotel, fields: &Fields) -> Value {
    let list = |name: &str, separators: &[char]| {
        let parts = fields.get(name).split(separators).map(str::trim).filter(|part| !part.is_empty());
        parts.map(str::to_owned).collect::<Vec<_>>()
    };
    let or_null = |name: &str| Some(fields.get(name)).filter(|text| !text.is_empty());
    let amount = |text: &str| {
        let parsed = parse_amount(locale, text, format::minor_digits(hotel.currency));
        parsed.map_or_else(|| Value::from(text), |amount| amount.at_most.into())
    };
    json!({
        "card_incidentals_max": or_null("card_incidentals_max").map(amount),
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
        let (percent, nights) = match plan.map(|plan| plan.cancellation.penalty) {
            Some(Penalty::Percent(percent)) => (Some(percent.to_string()), None),
            Some(Penalty::Nights(nights)) => (None, Some(text!(context.locale, "nights", nights = nights))),
            None => (None, None),
        };
        let amount = |amount| format::amount_field(context.locale, amount, hotel.currency);
        json!({
            "name": field("plan", plan.map(|plan| plan.name.clone())), "amount": field("amount", plan.map(|plan| amount(plan.amount))),
            "free": field("free", plan.and_then(|plan| plan.cancellation.free_until_hours).map(|hours| hours.to_string())),
            "fee": field("fee", percent), "fee_nights": nights,
            "meal_amount": field("meal-amount", plan.map(|plan| plan.meal_amount).filter(|amount| *amount > 0).map(amount)),
            "id": plan.map(|plan| plan.id.to_string()), "is_derived": plan.is_some_and(|plan| plan.rules.derived_from.is_some()),
            "meals": field("meals", plan.and_then(|plan| plan.meal_plan).map(|meals| meals.as_str().to_owned())),
        })
    };
    let details = room.map(|room| room.details.clone()).unwrap_or_default();
    let beds = |kind: Bed| {
        let name = format!("beds-{}", kind.as_str());
        json!({ "value": value(typed, &name, details.count(kind).to_string()), "name": name, "kind": kind.as_str() })
    };
    let season = room.map(|room| room.season.clone()).unwrap_or_default();
    let months = (1..=12).map(|month| text!(context.locale, &format!("desk-month-{month}"))).collect();
    let weekdays = (0..7).map(|day| format::weekday(context.locale, MONDAY.plus_days(day))).collect();
    let factors = |names: &[&str], labels: Vec<String>, factors: &[u16]| -> Vec<Value> {
        let field = |((name, label), factor): ((&&str, String), &u16)| json!({ "name": name, "label": label, "value": value(typed, name, (f64::from(*factor) / 10.0).to_string()) });
        names.iter().zip(labels).zip(factors).map(field).collect()
    };
    json!({
        "factors": [factors(&MONTHS, months, &season.months), factors(&WEEKDAYS, weekdays, &season.weekdays)],
        "cots": value(typed, "cots", of(|room| room.cots.to_string(), "0")),
        "description": value(typed, "description", details.description.as_str()),
        "size": value(typed, "size_m2", details.size_m2.map(|size| size.to_string()).unwrap_or_default()),
        "amenities": value(typed, "amenities", details.amenities.join(", ")), "beds": Bed::ALL.map(beds),
        "name": value(typed, "name", of(|room| room.name.clone(), "")), "sleeps": value(typed, "sleeps", of(|room| room.sleeps.to_string(), "2")),
        "rooms": value(typed, "rooms", of(|room| room.rooms.to_string(), "1")),
        "active": typed.map_or(room.is_none_or(|room| room.active), |typed| typed.get("active") == "1"),
        "plans": (0..plans.len() + SPARE).map(plan).collect::<Vec<_>>(),
    })
}

/// The meal plans to select: name and label.
pub(super) fn meal_plans(context: &PageContext) -> [Value; 5] {
    let locale = context.locale;
    MealPlan::ALL.map(|plan| json!({ "name": plan.as_str(), "label": guest_texts::meals(locale, plan) }))
}

/// The body that changes or creates a room type. `stored` has its rate plans in the REST API. A line keeps the
/// reference and the rules of its rate plan, also under a new name.
pub(super) fn room_body(context: &PageContext, hotel: &Hotel, stored: &[Value], fields: &Fields) -> Value {
    // The form has a line for each rate plan on sale, in their order.
    let mut stored = stored.to_vec();
    stored.sort_by_key(|plan| plan["active"] != true);
    let lines = stored.iter().filter(|plan| plan["active"] == true).count();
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
        let mut plan = stored[..lines].get(index).cloned().unwrap_or_else(|| json!({ "active": true }));
        // The form has no fields for later fees and for a fee in nights, so these stay as they are.
        let mut cancellation = plan["cancellation"].as_object().cloned().unwrap_or_default();
        cancellation.retain(|name, value| {
            !value.is_null() && name != "free_until_hours" && name != "penalty_percent"
        });
        if !field("fee").is_empty() || !cancellation.contains_key("penalty_nights") {
            cancellation.remove("penalty_nights");
            cancellation.insert("penalty_percent".to_owned(), number(field("fee")));
        }
        if !field("free").is_empty() {
            cancellation.insert("free_until_hours".to_owned(), number(field("free")));
        }
        (plan["name"], plan["amount"], plan["cancellation"]) =
            (json!(field("plan")), amount("amount"), json!(cancellation));
        plan["meal_amount"] = if field("meal-amount").is_empty() { json!(0) } else { amount("meal-amount") };
        if !field("meals").is_empty() {
            plan["meal_plan"] = json!(field("meals"));
        }
        Some(plan)
    };
    let typed: Vec<_> = (0..20).map(plan).collect();
    let new_name = |old: &Value| {
        Some(
            typed.get(stored[..lines].iter().position(|plan| plan["name"] == *old)?)?.as_ref()?["name"]
                .clone(),
        )
    };
    let cleared = stored
        .iter()
        .enumerate()
        .filter(|(index, _)| *index >= lines || typed.get(*index).is_none_or(Option::is_none));
    let mut plans: Vec<_> = typed.iter().flatten().chain(cleared.map(|(_, plan)| plan)).cloned().collect();
    let on_sale = typed.iter().flatten().count();
    for (index, plan) in plans.iter_mut().enumerate() {
        plan["active"] = json!(index < on_sale);
        if let Some(name) = new_name(&plan["derived_from"]["rate_plan"]) {
            plan["derived_from"]["rate_plan"] = name;
        }
    }
    let mut body = json!({
        "name": fields.get("name"), "sleeps": number(fields.get("sleeps")), "rooms": number(fields.get("rooms")),
        "active": fields.get("active") == "1", "rate_plans": rate_plan_bodies(&plans),
    });
    if !fields.get("cots").is_empty() {
        body["cots"] = number(fields.get("cots"));
    }
    // Only the full form has these fields.
    if fields.0.iter().any(|(name, _)| name == "size_m2") {
        let count =
            |name: &str| if fields.get(name).is_empty() { json!(0) } else { number(fields.get(name)) };
        let beds =
            Bed::ALL.into_iter().flat_map(|kind| match count(&format!("beds-{}", kind.as_str())).as_u64() {
                Some(beds) => vec![json!(kind.as_str()); beds.min(99) as usize],
                // The operation refuses it by field.
                None => vec![Value::Null],
            });
        let amenities = fields.get("amenities").split(',').map(str::trim).filter(|name| !name.is_empty());
        (body["beds"], body["amenities"]) = (beds.collect(), amenities.collect());
        (body["description"], body["size_m2"]) = (json!(fields.get("description")), count("size_m2"));
    }
    if MONTHS.iter().any(|name| !fields.get(name).is_empty()) {
        let factor = |name: &str| match decimal(fields.get(name)).as_f64() {
            Some(percent) => json!((percent * 10.0).round() as i64),
            None => json!(fields.get(name)),
        };
        body["season"] = json!({ "months": MONTHS.map(factor), "weekdays": WEEKDAYS.map(factor) });
    }
    body
}

/// The member `rate_plans` of a request, from rate plans as the API returns them: those on sale, and those that these are derived from.
pub(super) fn rate_plan_bodies(plans: &[Value]) -> Vec<Value> {
    let mut bodies: Vec<Value> = plans.iter().filter(|plan| plan["active"] == true).cloned().collect();
    let is_missing = |bodies: &[Value], name: &Value| {
        bodies.iter().any(|plan| plan["derived_from"]["rate_plan"] == *name)
            && bodies.iter().all(|plan| plan["name"] != *name)
    };
    while let Some(base) = plans.iter().find(|plan| is_missing(&bodies, &plan["name"])) {
        bodies.push(base.clone());
    }
    bodies.iter_mut().filter_map(Value::as_object_mut).for_each(|members| drop(members.remove("id")));
    bodies
}

/// An invalid field in the words of the form. `pointer` is that of the request's body.
pub(in crate::desk) fn explain(locale: Locale, pointer: &str, detail: &str) -> String {
    if pointer.starts_with("/season") {
        return text!(locale, "desk-season-and-weekday-factors-enter");
    }
    let is_amount = pointer.ends_with("amount") || pointer == "/card_incidentals_max";
    let detail = if is_amount { &text!(locale, "desk-type-amount-such") } else { detail };
    format!("{}: {detail}.", label(locale, pointer))
}

/// The name of the field at a pointer, with its line.
pub(super) fn label(locale: Locale, pointer: &str) -> String {
    let line = pointer.split('/').find_map(|part| part.parse::<usize>().ok());
    let name = pointer.split('/').rfind(|part| part.parse::<usize>().is_err()).unwrap_or_default();
    let label = match name {
        "name" => "desk-name",
        "address" => "desk-address",
        "city" => "desk-city",
        "postcode" => "desk-postcode",
        "region" => "desk-region-or-island",
        "time_zone" => "desk-time-zone",
        "stars" => "desk-stars",
        "email" => "desk-email",
        "description" => "desk-description",
        "amenities" => "desk-amenities",
        "photos" => "desk-photos",
        "check_in_time" => "desk-check-in-from",
        "check_out_time" => "desk-check-out-until",
        "day_end_time" => "desk-business-day-ends-at",
        "card_incidentals_max" => "desk-card-incidentals",
        "phone" => "desk-phone-for-guests",
        "vat_id" => "desk-vat-id",
        "legal_name" => "desk-legal-name",
        "prefix" => "desk-prefix-of-numbers",
        "first_number" => "desk-first-number",
        "payment_days" => "desk-days-to-pay",
        "iban" => "desk-iban",
        "bic" => "desk-bic",
        "footer" => "desk-legal-notices",
        "percent" => "desk-percent",
        "valid_from" => "desk-first-night",
        "valid_until" => "desk-last-night",
        "meal_amount" => "desk-meals-per-guest-settings",
        "exempt_below_age" => "desk-exempt-under-age",
        "max_nights" => "desk-maximum-nights",
        "tourist_taxes" => "desk-tourist-taxes",
        "cots" => "desk-cots",
        "beds" => "desk-beds",
        "size_m2" => "desk-size",
        "colour" => "desk-colour",
        "translations" | "text" => "desk-translations",
        "derived_from" | "seasonal_amounts" => "desk-price-rules",
        "sleeps" => "desk-guests-per-room",
        "rooms" => "desk-number-of-rooms",
        "amount" => "desk-price",
        "meal_plan" => "desk-meals",
        "free_until_hours" => "desk-free-cancellation",
        "penalty_percent" | "penalty_nights" => "desk-cancellation-fee",
        "steps" | "hours_before" => "desk-later-cancellation-fees",
        "rate_plans" => "desk-rates",
        _ => "desk-field",
    };
    let label = text!(locale, label);
    line.map_or_else(
        || label.clone(),
        |index| text!(locale, "desk-label-in-line-number", label = &label, number = index + 1),
    )
}
