//! The pages for the rules of a rate plan, and for extras and promotion codes.

use contracts::HotelTask;
use domain::{Hotel, RatePlan, RoomType};
use edge::Problem;
use poem::web::Path;
use poem::{Request, Response, handler};
use serde_json::{Map, Value, json};

use super::fields::rate_plan_bodies;
use super::table::{Column, Kind, Table};
use super::{Property, outcome};
use crate::desk::frame::{Desk, Section};
use crate::kit::{Fields, Locale, PageContext, PageError, text};

const WEEKDAYS: Column = Column("weekdays", "desk-only-on", Kind::Weekdays);
const FIRST_NIGHT: Column = Column("valid_from", "desk-first-night", Kind::Date);
const LAST_NIGHT: Column = Column("valid_until", "desk-last-night", Kind::Date);
const MIN_STAY: Column = Column("min_stay", "desk-minimum-nights", Kind::Number);
const PRICE: Column = Column("amount", "desk-price-per-night", Kind::Amount);

const ADULTS: Table = Table {
    member: "adult_amounts",
    title: "desk-prices-by-number",
    hint: "desk-price-of-whole-room",
    rows_max: 20,
    columns: &[Column("adults", "desk-adults", Kind::Number), PRICE],
};
const DERIVATION: Table = Table {
    member: "derived_from",
    title: "desk-derive-from-another-rate",
    hint: "desk-rate-then-follows-all",
    rows_max: 1,
    columns: &[
        Column("rate_plan", "desk-base-rate", Kind::RatePlan),
        Column("percent", "desk-percent", Kind::Decimal),
        Column("amount", "desk-per-room-and-night", Kind::Amount),
        Column("amount_per_person", "desk-per-person-and-night", Kind::Amount),
    ],
};
/// Its columns are members of the rate plan itself.
const AVAILABILITY: Table = Table {
    member: "availability",
    title: "desk-advance-purchase-and-codes",
    hint: "desk-set-minimum-for-early",
    rows_max: 1,
    columns: &[
        Column("min_advance_days", "desk-minimum-days-before-arrival", Kind::Number),
        Column("max_advance_days", "desk-maximum-days-before-arrival", Kind::Number),
        Column("excludes_promotions", "desk-promotion-codes-do-not", Kind::Flag),
    ],
};
const RULES: [Table; 7] = [
    ADULTS,
    Table {
        member: "child_amounts",
        title: "desk-prices-for-children",
        hint: "desk-added-to-room",
        rows_max: 6,
        columns: &[Column("below_age", "desk-under-age-of", Kind::Number), PRICE],
    },
    Table {
        member: "seasonal_amounts",
        title: "desk-season-and-weekday-prices",
        hint: "desk-they-replace-standard-price",
        rows_max: 40,
        columns: &[FIRST_NIGHT, LAST_NIGHT, WEEKDAYS, PRICE],
    },
    DERIVATION,
    Table {
        member: "stay_discounts",
        title: "desk-discounts-for-longer-stays",
        hint: "desk-discount-applies-to-all",
        rows_max: 6,
        columns: &[MIN_STAY, Column("percent", "desk-discount-in", Kind::Decimal)],
    },
    Table {
        member: "restrictions",
        title: "desk-restrictions",
        hint: "desk-for-stays-begin",
        rows_max: 20,
        columns: &[
            Column("valid_from", "desk-first-day", Kind::Date),
            Column("valid_until", "desk-last-day", Kind::Date),
            WEEKDAYS,
            MIN_STAY,
            Column("max_stay", "desk-maximum-nights", Kind::Number),
            Column("closed_to_arrival", "desk-no-arrival", Kind::Flag),
            Column("closed_to_departure", "desk-no-departure", Kind::Flag),
        ],
    },
    AVAILABILITY,
];
const UNITS: Kind = Kind::Choice(&[
    ("stay", "desk-stay"),
    ("night", "desk-night"),
    ("person", "desk-person"),
    ("person_night", "desk-person-and-night"),
]);
const OF_HOTEL: [Table; 2] = [
    Table {
        member: "extras",
        title: "desk-extras",
        hint: "desk-guests-choose-them",
        rows_max: 20,
        columns: &[
            Column("name", "desk-name", Kind::Text),
            Column("amount", "desk-price", Kind::Amount),
            Column("per", "desk-per", UNITS),
            Column("max_quantity", "desk-maximum-per-booking", Kind::Number),
            Column("tax/name", "desk-tax", Kind::Text),
            Column("tax/percent", "desk-tax-in", Kind::Decimal),
            Column("tax/included", "desk-tax-included", Kind::Flag),
        ],
    },
    Table {
        member: "promotions",
        title: "desk-promotion-codes",
        hint: "desk-fill-in-percentage",
        rows_max: 100,
        columns: &[
            Column("code", "desk-code", Kind::Text),
            Column("percent", "desk-discount-in", Kind::Decimal),
            Column("amount", "desk-discount-per-room", Kind::Amount),
            FIRST_NIGHT,
            LAST_NIGHT,
            WEEKDAYS,
            MIN_STAY,
            Column("book_until", "desk-book-by", Kind::Date),
            Column("max_uses", "desk-maximum-uses", Kind::Number),
        ],
    },
];

/// Shows the extras and promotion codes, and saves them if the form was posted.
#[handler]
pub(in crate::desk) async fn extras(
    request: &Request,
    mut context: PageContext,
    Path(hotel): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    let typed = posted(request, &context, &fields)?;
    let desk = Desk::open(&mut context, &hotel, HotelTask::Hotel).await?;
    let (property, currency) = (Property::read(request, &desk).await?, desk.hotel.currency);
    let mut errors = Vec::new();
    if let Some(typed) = typed {
        let body: Map<_, _> = OF_HOTEL
            .iter()
            .map(|table| (table.member.to_owned(), json!(table.items(typed, currency))))
            .collect();
        match outcome(&mut context, &desk, property.patch(&[], &json!(body), typed).await?, "/hotel/extras")?
        {
            Ok(response) => return Ok(response),
            Err(problem) => errors = explain(context.locale, &problem, &[]),
        }
    }
    let stored = |table: &Table| property.json[table.member].as_array().cloned().unwrap_or_default();
    let tables =
        OF_HOTEL.iter().map(|table| table.view(context.locale, &stored(table), typed, currency, &[]));
    let (title, tables) = (text!(context.locale, "desk-extras-and-promotion-codes"), tables.collect());
    page(&mut context, &desk, &title, "", tables, errors)
}

/// Shows the rules of a rate plan, and saves them if the form was posted.
#[handler]
pub(in crate::desk) async fn rules(
    request: &Request,
    mut context: PageContext,
    Path((hotel, id)): Path<(String, String)>,
    fields: Fields,
) -> Result<Response, PageError> {
    let typed = posted(request, &context, &fields)?;
    let desk = Desk::open(&mut context, &hotel, HotelTask::Hotel).await?;
    let (property, currency) = (Property::read(request, &desk).await?, desk.hotel.currency);
    let (room, plan) = on_sale(&desk.hotel, &id).ok_or(PageError::NotFound)?;
    let mut plans = rate_plan_bodies(property.rate_plans(room));
    let names: Vec<String> =
        plans.iter().map(|plan| plan["name"].as_str().unwrap_or_default().to_owned()).collect();
    let at = names.iter().position(|name| *name == plan.name).ok_or(PageError::NotFound)?;
    let others: Vec<&str> = names.iter().map(String::as_str).filter(|name| *name != plan.name).collect();
    let tables = RULES
        .iter()
        .map(|table| table.view(context.locale, &rows(table, &plans[at]), typed, currency, &others))
        .collect();
    let mut errors = Vec::new();
    if let Some(typed) = typed {
        RULES.iter().for_each(|table| set_rows(table, &mut plans[at], table.items(typed, currency)));
        let saved = property
            .patch(&["room-types", &room.id.to_string()], &json!({ "rate_plans": plans }), typed)
            .await?;
        match outcome(&mut context, &desk, saved, &format!("/hotel/rates/{id}"))? {
            Ok(response) => return Ok(response),
            Err(problem) => errors = explain(context.locale, &problem, &names),
        }
    }
    let price = crate::kit::format::amount(context.locale, plan.amount, currency);
    let about = text!(context.locale, "desk-standard-price-price-per", price = &price);
    page(&mut context, &desk, &format!("{}: {}", room.name, plan.name), &about, tables, errors)
}

/// The rate plan with this id and its room type, if it is on sale.
pub(super) fn on_sale<'a>(hotel: &'a Hotel, id: &str) -> Option<(&'a RoomType, &'a RatePlan)> {
    let id = id.parse().ok()?;
    hotel.room_types.iter().find_map(|room| Some((room, room.rate_plan(id).filter(|plan| plan.active)?)))
}

/// The fields of a form that was posted.
pub(super) fn posted<'a>(
    request: &Request,
    context: &PageContext,
    fields: &'a Fields,
) -> Result<Option<&'a Fields>, PageError> {
    let is_posted = request.method() == poem::http::Method::POST;
    is_posted.then(|| context.check_form(fields).map(|()| fields)).transpose()
}

/// The rows of a table of rules.
fn rows(table: &Table, plan: &Value) -> Vec<Value> {
    match &plan[table.member] {
        _ if table.member == AVAILABILITY.member => vec![plan.clone()],
        Value::Object(amounts) if table.member == ADULTS.member => {
            let mut amounts: Vec<_> = amounts.iter().collect();
            amounts.sort_by_key(|(adults, _)| (adults.len(), *adults));
            amounts
                .into_iter()
                .map(|(adults, amount)| json!({ "adults": adults, "amount": amount }))
                .collect()
        }
        Value::Array(items) => items.clone(),
        other => vec![other.clone()],
    }
}

/// The reverse of [`rows`].
fn set_rows(table: &Table, plan: &mut Value, mut rows: Vec<Value>) {
    if table.member == AVAILABILITY.member {
        let row = rows.pop().unwrap_or_default();
        table.columns.iter().for_each(|Column(member, ..)| plan[*member] = row[*member].clone());
    } else if table.member == ADULTS.member {
        plan[table.member] = json!(
            rows.iter().map(|row| (row["adults"].to_string(), row["amount"].clone())).collect::<Map<_, _>>()
        );
    } else if table.member == DERIVATION.member {
        plan[table.member] = rows.pop().unwrap_or_default();
    } else {
        plan[table.member] = json!(rows);
    }
    plan.as_object_mut().into_iter().for_each(|members| members.retain(|_, value| !value.is_null()));
}

/// The invalid fields of a problem in the words of the tables. `names` has the rate plans that were sent.
fn explain(locale: Locale, problem: &Problem, names: &[String]) -> Vec<String> {
    let in_tables = |path: &[&str], detail: &str| match RULES
        .iter()
        .chain(&OF_HOTEL)
        .find(|table| path.first() == Some(&table.member))
    {
        Some(table) if table.member == ADULTS.member => {
            text!(locale, "desk-title-enter-number", title = text!(locale, table.title))
        }
        Some(table) => table.explain(locale, &path[1..], detail),
        None => AVAILABILITY.explain(locale, path, detail),
    };
    let errors =
        problem.errors().iter().map(
            |error| match &error.pointer.split('/').skip(1).collect::<Vec<_>>()[..] {
                // A rule of this rate plan can make one that is derived from it invalid.
                ["rate_plans", index, path @ ..] => {
                    let name = index
                        .parse()
                        .ok()
                        .and_then(|index: usize| names.get(index))
                        .map_or("desk-rate", String::as_str);
                    format!("{name} · {}", in_tables(path, &error.detail))
                }
                path => in_tables(path, &error.detail),
            },
        );
    let whole =
        problem.errors().is_empty().then(|| problem.detail_text().unwrap_or(problem.kind().title).to_owned());
    errors.chain(whole).collect()
}

pub(super) fn page(
    context: &mut PageContext,
    desk: &Desk,
    title: &str,
    about: &str,
    tables: Vec<Value>,
    errors: Vec<String>,
) -> Result<Response, PageError> {
    let view = json!({ "heading": title, "about": about, "tables": tables, "errors": errors, "version": desk.version });
    desk.titled_page(context, "desk/tables.html", Section::Hotel, title, view)
}
