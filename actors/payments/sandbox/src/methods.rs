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

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Method {
    pub id: String,
    pub card: Card,
    pub exp_month: u32,
    pub exp_year: u32,
    pub created: u64,
    /// The customer for whom it was saved.
    pub customer: Option<String>,
    /// If so, its `card` has only a behaviour: the guest approves each payment at her own bank.
    #[serde(default)]
    pub is_ideal: bool,
}

/// `POST /v1/payment_methods`, from a page, with the publishable key.
pub(crate) fn create(tx: &mut Transaction<'_>, form: &Form) -> ApiResult {
    match form.get("type") {
        Some(CARD) => {}
        Some(IDEAL) => {
            let card =
                Card { brand: String::new(), last4: String::new(), behaviour: Behaviour::Authenticates };
            return Ok(add(tx, card, (0, 0), true));
        }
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
    Ok(add(tx, card, (month, year), false))
}

fn add(
    tx: &mut Transaction<'_>,
    card: Card,
    (exp_month, exp_year): (u32, u32),
    is_ideal: bool,
) -> ApiResponse {
    let (id, created) = (random_id("pm_"), now_secs());
    let method = Method { id, card, exp_month, exp_year, created, customer: None, is_ideal };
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
            card,
            exp_month: 12,
            exp_year: year + 3,
            created: now_secs(),
            customer: None,
            is_ideal: false,
        }));
    }
    tx.get(&format!("method/{id}"))
}

pub(crate) fn find_optional(tx: &Transaction<'_>, id: Option<&str>) -> Result<Option<Method>, Fault> {
    id.map_or(Ok(None), |id| find(tx, id))
}

pub(crate) fn to_json(method: &Method) -> Value {
    let card = json!({
        "brand": method.card.brand,
        "last4": method.card.last4,
        "exp_month": method.exp_month,
        "exp_year": method.exp_year,
        "funding": "credit",
        "fingerprint": format!("{}{}", method.card.brand, method.card.last4),
    });
    let (kind, details) =
        if method.is_ideal { (IDEAL, json!({"bank": "ing", "bic": "INGBNL2A"})) } else { (CARD, card) };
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
