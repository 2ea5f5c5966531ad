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
use crate::desk::frame::Desk;
use crate::kit::{Fields, Locale, PageContext, PageError, text};

const DUE: Kind = Kind::Choice(&[
    ("now", "desk-pays-in-full"),
    ("deposit", "desk-pays-deposit"),
    ("guarantee", "desk-gives-card-as-guarantee"),
    ("at_hotel", "desk-pays-nothing-until-arrival"),
]);
const PERCENT: Column = Column("penalty_percent", "desk-fee-in-of-price", Kind::Number);
const NIGHTS: Column = Column("penalty_nights", "desk-or-fee-in-nights", Kind::Number);
const PAYMENT: Table = Table {
    member: "payment",
    title: "desk-payment",
    hint: "desk-with-deposit-or-guarantee",
    rows_max: 1,
    columns: &[
        Column("due", "desk-when-booking-guest", DUE),
        Column("percent", "desk-deposit-in", Kind::Number),
        Column("charge_days_before", "desk-charge-rest-days-before", Kind::Number),
    ],
};
const CANCELLATION: Table = Table {
    member: "cancellation",
    title: "desk-cancellation",
    hint: "desk-leave-hours-empty-if",
    rows_max: 1,
    columns: &[Column("free_until_hours", "desk-free-until-hours-before", Kind::Number), PERCENT, NIGHTS],
};
const STEPS: Table = Table {
    member: "steps",
    title: "desk-later-cancellation-fees",
    hint: "desk-for-fee-rises-closer",
    rows_max: Cancellation::STEPS_MAX,
    columns: &[Column("hours_before", "desk-from-hours-before-check", Kind::Number), PERCENT, NIGHTS],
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
        PAYMENT.view(context.locale, &[payment], typed, currency, &[]),
        CANCELLATION.view(context.locale, std::slice::from_ref(&body["cancellation"]), typed, currency, &[]),
        STEPS.view(context.locale, &steps, typed, currency, &[]),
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
            Err(problem) if problem.errors().is_empty() => errors = reasons(context.locale, &problem),
            Err(problem) => {
                errors.extend(
                    problem
                        .errors()
                        .iter()
                        .map(|error| explain(context.locale, &error.pointer, &error.detail)),
                );
            }
        }
    }
    let about = &text!(context.locale, "desk-payment-and-cancellation-terms");
    page(&mut context, &desk, &format!("{}: {}", room.name, plan.name), about, tables, errors)
}

/// An invalid field in the words of the tables.
fn explain(locale: Locale, pointer: &str, detail: &str) -> String {
    match &pointer.split('/').skip(3).collect::<Vec<_>>()[..] {
        ["payment", path @ ..] => PAYMENT.explain(locale, path, detail),
        ["cancellation", "steps", path @ ..] => STEPS.explain(locale, path, detail),
        ["cancellation", path @ ..] => CANCELLATION.explain(locale, path, detail),
        _ => fields::explain(locale, pointer, detail),
    }
}
