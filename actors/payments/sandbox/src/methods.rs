//! PaymentMethods: creates an id for a card or for iDEAL. The card number is not stored.

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use store::Fault;

use crate::cards::{Behaviour, Card};
use crate::database::{Transaction, now_secs, random_id};
use crate::form::Form;
use crate::response::{ApiResponse, ApiResult, invalid_param, not_found};

/// The types of payment methods.
pub(crate) const CARD: &str = "card";
pub(crate) const IDEAL: &str = "ideal";

#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct Method {
    pub id: String,
    /// `None` for iDEAL.
    pub card: Option<Card>,
    pub exp_month: u32,
    pub exp_year: u32,
    pub created: u64,
    /// The customer for whom it was saved.
    pub customer: Option<String>,
}

impl Method {
    /// With iDEAL, the guest always approves the payment at her own bank.
    pub fn behaviour(&self) -> Behaviour {
        self.card.as_ref().map_or(Behaviour::Authenticates, |card| card.behaviour)
    }
}

/// `POST /v1/payment_methods`, from a page, with the publishable key.
pub(crate) fn create(tx: &mut Transaction<'_>, form: &Form) -> ApiResult {
    match form.get("type") {
        Some(CARD) => {}
        Some(IDEAL) => return Ok(add(tx, Method::default())),
        _ => return Ok(invalid_param("type", "The sandbox bank has cards and iDEAL only.")),
    }
    let number: String =
        form.get("card[number]").unwrap_or_default().chars().filter(|c| !" -".contains(*c)).collect();
    let Some(card) = Card::of_number(&number) else {
        return Ok(wrong("incorrect_number", "number", "Your card number is incorrect."));
    };
    let month = form.get("card[exp_month]").and_then(|month| month.parse().ok()).unwrap_or(0);
    if !(1..=12).contains(&month) {
        return Ok(wrong("invalid_expiry_month", "exp_month", "Your card's expiration month is invalid."));
    }
    let year = form.get("card[exp_year]").and_then(|year| year.parse().ok()).unwrap_or(0);
    let year = if year < 100 { year + 2000 } else { year };
    let (this_year, this_month) = today();
    if year > this_year + 50 || (year, month) < (this_year, this_month) {
        return Ok(wrong("invalid_expiry_year", "exp_year", "Your card's expiration year is invalid."));
    }
    let cvc = form.get("card[cvc]").unwrap_or_default();
    let digits = if card.brand == "amex" { 3..=4 } else { 3..=3 };
    if !digits.contains(&cvc.len()) || !cvc.bytes().all(|byte| byte.is_ascii_digit()) {
        return Ok(wrong("invalid_cvc", "cvc", "Your card's security code is invalid."));
    }
    Ok(add(tx, Method { card: Some(card), exp_month: month, exp_year: year, ..Method::default() }))
}

fn add(tx: &mut Transaction<'_>, method: Method) -> ApiResponse {
    let method = Method { id: random_id("pm_"), created: now_secs(), ..method };
    tx.put(&format!("method/{}", method.id), &method);
    ApiResponse::ok(to_json(&method))
}

/// `GET /v1/payment_methods/{id}`.
pub(crate) fn retrieve(tx: &Transaction<'_>, id: &str) -> ApiResult {
    Ok(find(tx, id)?.map_or_else(
        || not_found(404, "PaymentMethod", "payment_method"),
        |method| ApiResponse::ok(to_json(&method)),
    ))
}

/// A stored payment method, or a documented token.
pub(crate) fn find(tx: &Transaction<'_>, id: &str) -> Result<Option<Method>, Fault> {
    if let Some(card) = Card::of_token(id) {
        let (year, _) = today();
        return Ok(Some(Method {
            id: id.to_owned(),
            card: Some(card),
            exp_month: 12,
            exp_year: year + 3,
            created: now_secs(),
            customer: None,
        }));
    }
    tx.get(&format!("method/{id}"))
}

pub(crate) fn find_optional(tx: &Transaction<'_>, id: Option<&str>) -> Result<Option<Method>, Fault> {
    id.map_or(Ok(None), |id| find(tx, id))
}

pub(crate) fn to_json(method: &Method) -> Value {
    let card = method.card.as_ref().map(|card| {
        json!({
            "brand": card.brand,
            "last4": card.last4,
            "exp_month": method.exp_month,
            "exp_year": method.exp_year,
            "funding": "credit",
            "fingerprint": format!("{}{}", card.brand, card.last4),
        })
    });
    let (kind, details) =
        card.map_or_else(|| (IDEAL, json!({"bank": "ing", "bic": "INGBNL2A"})), |card| (CARD, card));
    json!({
        "id": method.id,
        "object": "payment_method",
        "type": kind,
        "billing_details": {"name": null, "email": null},
        kind: details,
        "created": method.created,
        "customer": method.customer,
        "livemode": false,
        "metadata": {},
    })
}

fn wrong(code: &str, param: &str, message: &str) -> ApiResponse {
    ApiResponse::error(402, json!({"type": "card_error", "code": code, "param": param, "message": message}))
}

/// The year and month of this day in UTC.
fn today() -> (u32, u32) {
    let now = jiff::tz::Offset::UTC.to_datetime(jiff::Timestamp::now());
    (now.year().unsigned_abs().into(), now.month().unsigned_abs().into())
}
