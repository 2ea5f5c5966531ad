//! The steps of the set-up that create a hotel: its address, its rooms and its prices. The answers travel in the address of the next step,
//! so that Back works, and nothing is created before the last one.

use contracts::reservations::{AddRooms, GetManagedHotel, ListRooms, NUMBERED_ROOMS_MAX};
use domain::Currency;
use edge::InProcess;
use group::Failure;
use poem::http::Method;
use poem::{Request, Response, handler};
use serde_json::{Value, json};

use super::{Frame, Operator};
use crate::desk::location::Location;
use crate::desk::{create, rooms};
use crate::kit::escape;
use crate::kit::format::{self, parse_amount};
use crate::kit::{Fields, PageContext, PageError, text};
use crate::parts::view::Form;

const HOTEL: [&str; 8] = ["name", "address", "postcode", "city", "country", "location", "email", "currency"];
const ROOMS: [&str; 12] = [
    "room1", "sleeps1", "numbers1", "room2", "sleeps2", "numbers2", "room3", "sleeps3", "numbers3", "room4",
    "sleeps4", "numbers4",
];
const PRICES: [&str; 7] = ["amount1", "amount2", "amount3", "amount4", "vat", "free", "due"];
const DEFAULTS: [(&str, &str); 7] = [
    ("room1", "Double room"),
    ("sleeps1", "2"),
    ("sleeps2", "2"),
    ("sleeps3", "2"),
    ("sleeps4", "2"),
    ("free", "24"),
    ("due", "now"),
];

/// The field that is wrong, and why.
type Wrong = (&'static str, String);

struct RoomType<'a> {
    name: &'a str,
    sleeps: u32,
    numbers: Vec<String>,
    /// The field of its price.
    amount: &'static str,
}

#[handler]
pub(super) async fn step(
    request: &Request,
    mut context: PageContext,
    fields: Fields,
) -> Result<Response, PageError> {
    let operator = Operator::of(&mut context).await?;
    let here = context.path().rsplit('/').next().unwrap_or_default().to_owned();
    let mut form = Form::typed(&[&HOTEL[..], &ROOMS, &PRICES].concat(), &fields);
    let query: Vec<_> = form
        .values
        .iter()
        .filter(|(_, value)| !value.is_empty())
        .map(|(name, value)| format!("{name}={}", escape(value)))
        .collect();
    let (query, is_posted) = (query.join("&"), request.method() == Method::POST);
    let (hotel, room_types) = (hotel(&context, &fields), room_types(&fields));
    let (own, back, wrong): (&[&str], _, _) = match (&*here, &hotel, &room_types) {
        ("hotel", ..) => (&HOTEL, "", hotel.as_ref().err().cloned()),
        (_, Err(_), _) => return Ok(context.redirect(&format!("/setup/hotel?{query}"))),
        ("rooms", ..) => (&ROOMS, "hotel", room_types.as_ref().err().cloned()),
        (_, _, Err(_)) => return Ok(context.redirect(&format!("/setup/rooms?{query}"))),
        (_, Ok(hotel), Ok(room_types)) => {
            (&PRICES, "rooms", property(&context, &fields, hotel, room_types).err())
        }
    };
    if is_posted {
        context.check_form(&fields)?;
        match (wrong, &hotel, &room_types) {
            (Some((field, why)), ..) => form.field_error(field, why),
            (None, Ok(hotel), Ok(room_types)) if here == "prices" => {
                let property = property(&context, &fields, hotel, room_types).unwrap_or_default();
                match create(request, &context, &operator, &property, room_types).await? {
                    Ok(is_new) => {
                        if !is_new {
                            context.flash("heed", "This hotel exists already, and was not changed. Change its rooms and prices at the front desk.".to_owned());
                        }
                        return Ok(context.redirect(&Frame::step_after(&here)));
                    }
                    Err(why) => form.fail("The hotel was not created", &why),
                }
            }
            (None, ..) => return Ok(context.redirect(&format!("{}?{query}", Frame::step_after(&here)))),
        }
    } else {
        for (name, value) in
            DEFAULTS.into_iter().filter(|(name, _)| own.contains(name) && fields.get(name).is_empty())
        {
            form.values.insert(name, value.to_owned());
        }
    }
    let carried: Vec<_> =
        form.values.iter().filter(|(name, value)| !own.contains(name) && !value.is_empty()).collect();
    let priced: Vec<_> =
        room_types.iter().flatten().map(|room| json!({ "name": room.name, "field": room.amount })).collect();
    let view = json!({
        "frame": Frame::SetUp.view(&here), "form": form, "carried": carried, "room_types": priced,
        "currency": hotel.ok().map(|(_, currency)| currency.code().to_owned()), "back": (!back.is_empty()).then(|| format!("/setup/{back}?{query}")),
    });
    context.form_page("operate/first-hotel.html", &format!("Your {here}"), view)
}

/// The members of the property that the first step asks for.
fn hotel(context: &PageContext, fields: &Fields) -> Result<(Value, Currency), Wrong> {
    for (field, why) in
        [("name", "Enter the hotel’s name"), ("address", "Enter the address: receipts need it")]
    {
        if fields.get(field).is_empty() {
            return Err((field, why.to_owned()));
        }
    }
    let location = Location::of(fields).map_err(|(field, why)| {
        (if field == "time_zone" { "location" } else { field }, text!(context.locale, why))
    })?;
    contracts::users::check_email(fields.get("email"))
        .map_err(|_| ("email", "Enter an email address".to_owned()))?;
    let code = match fields.get("currency") {
        "" => gazetteer::country(location.country).map_or("", |country| country.currency).to_owned(),
        typed => typed.to_uppercase(),
    };
    let currency =
        code.parse().map_err(|_| ("currency", text!(context.locale, "desk-enter-code-of-currency")))?;
    let mut body = json!({
        "reference": create::reference(fields.get("name"), &location.city), "name": fields.get("name"), "address": fields.get("address"),
        "email": fields.get("email"), "currency": code, "stars": 0,
    });
    location.add_to(&mut body, fields);
    Ok((body, currency))
}

fn room_types(fields: &Fields) -> Result<Vec<RoomType<'_>>, Wrong> {
    let mut all: Vec<RoomType<'_>> = Vec::new();
    for (row, amount) in ROOMS.chunks(3).zip(PRICES) {
        let (name, numbers) = (fields.get(row[0]), rooms::numbers(fields.get(row[2])));
        let wrong = |field: usize, why: &str| Err((row[field], why.to_owned()));
        if name.is_empty() && numbers.is_empty() && !all.is_empty() {
            continue;
        }
        if name.is_empty() || all.iter().any(|other| other.name == name) {
            return wrong(0, "Give each kind of room a name of its own");
        }
        let Some(sleeps) = fields.get(row[1]).parse().ok().filter(|sleeps| (1..=10).contains(sleeps)) else {
            return wrong(1, "Enter 1 to 10");
        };
        let mut taken: Vec<_> = all.iter().flat_map(|other| &other.numbers).chain(&numbers).collect();
        taken.sort();
        if numbers.is_empty() || taken.len() > NUMBERED_ROOMS_MAX {
            return wrong(2, "Enter the rooms’ numbers or names, such as 1-6, 10");
        }
        if let Some(twice) = taken.windows(2).find(|pair| pair[0] == pair[1]) {
            return wrong(2, &format!("Room {} is listed twice", twice[0]));
        }
        all.push(RoomType { name, sleeps, numbers, amount });
    }
    Ok(all)
}

/// The body of the request that creates the hotel.
fn property(
    context: &PageContext,
    fields: &Fields,
    (hotel, currency): &(Value, Currency),
    room_types: &[RoomType<'_>],
) -> Result<Value, Wrong> {
    let room_type = |room: &RoomType<'_>| {
        let price = parse_amount(context.locale, fields.get(room.amount), format::minor_digits(*currency));
        let price = price.filter(|price| price.at_least == price.at_most && price.at_most > 0);
        let amount =
            price.ok_or_else(|| (room.amount, text!(context.locale, "desk-enter-amount-such")))?.at_most;
        let hours: u16 = fields
            .get("free")
            .parse()
            .map_err(|_| ("free", "Enter a number of hours, such as 24".to_owned()))?;
        let plan = json!({
            "name": "Flexible", "amount": amount, "cancellation": { "free_until_hours": hours, "penalty_percent": 100 },
            "payment": { "due": fields.get("due") },
        });
        Ok(
            json!({ "name": room.name, "sleeps": room.sleeps, "rooms": room.numbers.len(), "rate_plans": [plan] }),
        )
    };
    let mut body = hotel.clone();
    body["room_types"] = room_types.iter().map(room_type).collect::<Result<_, Wrong>>()?;
    let percent = fields
        .get("vat")
        .replace(',', ".")
        .trim_end_matches(['%', ' '])
        .parse()
        .ok()
        .filter(|percent| (0.0..100.0).contains(percent));
    let percent: f64 =
        percent.ok_or(("vat", "Enter the rate, such as 7, or 0 if there is none".to_owned()))?;
    if percent > 0.0 {
        body["taxes"] = json!([{ "name": "VAT", "percent": percent, "included": true }]);
    }
    Ok(body)
}

/// Creates the hotel and its rooms; `false` if it has them already. The inner error is the reason of a refusal.
/// A form that is sent again completes the same hotel.
async fn create(
    request: &Request,
    context: &PageContext,
    operator: &Operator,
    property: &Value,
    room_types: &[RoomType<'_>],
) -> Result<Result<bool, String>, PageError> {
    let api = InProcess::of(request).ok_or_else(|| PageError::Internal("no operations".into()))?;
    let (api, client, call) = (
        api.with_token(operator.call.token.as_deref().unwrap_or_default()),
        &context.site.dependencies.client,
        &operator.call,
    );
    match api.post::<Value>(&["v1", "properties"], property).await {
        Err(problem) if problem.kind().slug != "reference-taken" => {
            let errors: Vec<_> = problem
                .errors()
                .iter()
                .map(|error| format!("{}: {}.", error.pointer.trim_start_matches('/'), error.detail))
                .collect();
            return Ok(Err(if errors.is_empty() {
                problem.detail_text().unwrap_or(problem.kind().title).to_owned()
            } else {
                errors.join(" ")
            }));
        }
        Ok(_) | Err(_) => {}
    }
    let hotel = domain::HotelId::of_reference(property["reference"].as_str().unwrap_or_default());
    if !client.call(call, ListRooms { hotel }).await?.is_empty() {
        return Ok(Ok(false));
    }
    let stored = client.call(call, GetManagedHotel { hotel }).await?.hotel.room_types;
    let rooms = room_types
        .iter()
        .zip(stored)
        .flat_map(|(room, stored)| room.numbers.iter().map(move |number| (number.clone(), stored.id)));
    match client.call(call, AddRooms { hotel, rooms: rooms.collect() }).await {
        Ok(_) => Ok(Ok(true)),
        Err(Failure::Refused(why)) => {
            Ok(Err(format!("Its room numbers were refused. {}", wording::for_developers(&why))))
        }
        Err(failure) => Err(failure.into()),
    }
}
