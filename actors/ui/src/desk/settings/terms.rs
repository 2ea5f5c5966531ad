//! The page for the payment and cancellation terms of a rate plan.

use contracts::HotelTask;
use domain::Cancellation;
use poem::web::Path;
use poem::{Request, Response, handler};
use serde_json::{Value, json};

use super::fields::{self, rate_plan_bodies};
use super::selling::{on_sale, page, posted};
use super::table::{Column, Kind, Table};
use super::{Property, outcome, reasons};
use crate::context::{Fields, PageContext};
use crate::desk::frame::Desk;
use crate::error::PageError;

const DUE: Kind = Kind::Choice(&[
    ("now", "Pays in full"),
    ("deposit", "Pays a deposit"),
    ("guarantee", "Gives a card as guarantee"),
    ("at_hotel", "Pays nothing until arrival"),
]);
const PERCENT: Column = Column("penalty_percent", "Fee in % of the price", Kind::Number);
const NIGHTS: Column = Column("penalty_nights", "Or fee in nights", Kind::Number);
const PAYMENT: Table = Table {
    member: "payment",
    title: "Payment",
    hint: "With a deposit or a guarantee, the card is saved and charged any fee. If you leave the days empty, the rest after a deposit is charged on the day of arrival, and a guest with a guarantee pays at the hotel.",
    rows_max: 1,
    columns: &[
        Column("due", "When booking, the guest", DUE),
        Column("percent", "Deposit in %", Kind::Number),
        Column("charge_days_before", "Charge the rest, days before arrival", Kind::Number),
    ],
};
const CANCELLATION: Table = Table {
    member: "cancellation",
    title: "Cancellation",
    hint: "Leave the hours empty if cancellation is never free. Fill in one fee: a percentage, or the price of the first nights.",
    rows_max: 1,
    columns: &[
        Column("free_until_hours", "Free until, hours before check-in", Kind::Number),
        PERCENT,
        NIGHTS,
    ],
};
const STEPS: Table = Table {
    member: "steps",
    title: "Later cancellation fees",
    hint: "For a fee that rises closer to arrival, such as 100 % from 24 hours before check-in. List the earliest first. A no-show pays the highest fee.",
    rows_max: Cancellation::STEPS_MAX,
    columns: &[Column("hours_before", "From, hours before check-in", Kind::Number), PERCENT, NIGHTS],
};

/// Shows the terms, and saves them if the form was posted.
#[handler]
pub(in crate::desk) async fn show(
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
    let body = plans.iter_mut().find(|body| body["name"] == plan.name).ok_or(PageError::NotFound)?;
    let payment = json!({
        "due": plan.payment.due.as_str(), "percent": (plan.payment.percent > 0).then_some(plan.payment.percent),
        "charge_days_before": plan.payment.charge_days_before,
    });
    let steps = body["cancellation"]["steps"].as_array().cloned().unwrap_or_default();
    let tables = vec![
        PAYMENT.view(&[payment], typed, currency, &[]),
        CANCELLATION.view(std::slice::from_ref(&body["cancellation"]), typed, currency, &[]),
        STEPS.view(&steps, typed, currency, &[]),
    ];
    let mut errors = Vec::new();
    if let Some(typed) = typed {
        let only = |table: &Table| table.items(typed, currency).pop();
        body["payment"] = only(&PAYMENT).unwrap_or_else(|| json!({ "due": "now" }));
        body["cancellation"] = only(&CANCELLATION).unwrap_or_else(|| json!({}));
        body["cancellation"]["steps"] = Value::Array(STEPS.items(typed, currency));
        let path = ["room-types", &room.id.to_string()];
        let saved = property.patch(&path, &json!({ "rate_plans": plans }), typed).await?;
        match outcome(&mut context, &desk, saved, &format!("/hotel/rates/{id}/terms"))? {
            Ok(response) => return Ok(response),
            Err(problem) if problem.errors().is_empty() => errors = reasons(&problem),
            Err(problem) => {
                errors.extend(problem.errors().iter().map(|error| explain(&error.pointer, &error.detail)));
            }
        }
    }
    let about = "Payment and cancellation terms. Changes apply to new bookings.";
    page(&mut context, &desk, &format!("{}: {}", room.name, plan.name), about, tables, errors)
}

/// An invalid field in the words of the tables.
fn explain(pointer: &str, detail: &str) -> String {
    match &pointer.split('/').skip(3).collect::<Vec<_>>()[..] {
        ["payment", path @ ..] => PAYMENT.explain(path, detail),
        ["cancellation", "steps", path @ ..] => STEPS.explain(path, detail),
        ["cancellation", path @ ..] => CANCELLATION.explain(path, detail),
        _ => fields::explain(pointer, detail),
    }
}
