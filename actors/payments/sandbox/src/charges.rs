//! Charges: every attempt to charge a card, successful or not.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use store::Fault;

use crate::balance::{self, Kind};
use crate::cards::Decline;
use crate::database::{Transaction, now_secs, random_id};
use crate::form::Form;
use crate::intents::Intent;
use crate::methods::Method;
use crate::response::{ApiResponse, ApiResult, not_found};

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Charge {
    pub id: String,
    pub intent: String,
    pub amount: i64,
    pub currency: String,
    pub payment_method: String,
    pub decline: Option<Decline>,
    pub metadata: BTreeMap<String, String>,
    pub created: u64,
    /// The part of the amount that is only held, or was released.
    #[serde(default)]
    pub uncaptured: i64,
    pub capture_before: Option<u64>,
    pub transaction: Option<String>,
}

/// Charges the card of `intent`. The money moves when it is [captured](capture).
pub(crate) fn attempt(
    tx: &mut Transaction<'_>,
    intent: &Intent,
    method: &Method,
    decline: Option<Decline>,
) -> Result<Charge, Fault> {
    let charge = Charge {
        id: random_id(if method.is_ideal { "py_" } else { "ch_" }),
        intent: intent.id.clone(),
        amount: intent.amount,
        currency: intent.currency.clone(),
        payment_method: method.id.clone(),
        decline,
        metadata: intent.metadata.clone(),
        created: now_secs(),
        uncaptured: intent.amount,
        capture_before: intent.capture_before,
        transaction: None,
    };
    tx.put(&format!("charge/{}", charge.id), &charge);
    let sequence = tx.next()?;
    tx.put(&format!("charges-of/{}/{sequence:020}", intent.id), &charge.id);
    Ok(charge)
}

/// Adds the amount that an intent has received to the balance.
pub(crate) fn capture(tx: &mut Transaction<'_>, intent: &Intent) -> Result<(), Fault> {
    let key = format!("charge/{}", intent.latest_charge.as_deref().unwrap_or_default());
    let Some(charge) = tx.get::<Charge>(&key)? else { return Ok(()) };
    let kind = if is_by_card(&charge.id) { Kind::Charge } else { Kind::Payment };
    let transaction = balance::add(tx, kind, Some(&charge.id), (intent.received(), &intent.currency))?;
    tx.put(&key, &Charge { uncaptured: intent.shortfall, transaction: Some(transaction), ..charge });
    Ok(())
}

pub(crate) fn is_by_card(charge: &str) -> bool {
    charge.starts_with("ch_")
}

/// `GET /v1/charges/{id}`.
pub(crate) fn retrieve(tx: &Transaction<'_>, id: &str) -> ApiResult {
    let charge = tx.get::<Charge>(&format!("charge/{id}"))?;
    Ok(charge.map_or_else(|| not_found(404, "charge", "charge"), |charge| ApiResponse::ok(to_json(&charge))))
}

/// `GET /v1/charges?payment_intent=`: newest first.
pub(crate) fn list(tx: &Transaction<'_>, form: &Form) -> ApiResult {
    let mut charges = Vec::new();
    let prefix =
        form.get("payment_intent").map_or_else(|| "charges-of/".to_owned(), |id| format!("charges-of/{id}/"));
    for (_, id) in tx.list::<String>(&prefix, 1000)? {
        charges.extend(tx.get::<Charge>(&format!("charge/{id}"))?);
    }
    charges.reverse();
    let data: Vec<Value> = charges.iter().map(to_json).collect();
    Ok(ApiResponse::ok(json!({"object": "list", "url": "/v1/charges", "has_more": false, "data": data})))
}

pub(crate) fn to_json(charge: &Charge) -> Value {
    let failure = charge.decline.map(Decline::error_fields);
    let captured = if failure.is_none() { charge.amount - charge.uncaptured } else { 0 };
    let details = if is_by_card(&charge.id) {
        json!({"type": "card", "card": charge.capture_before.map_or(json!({}), |at| json!({"capture_before": at}))})
    } else {
        json!({"type": "ideal", "ideal": {}})
    };
    json!({
        "id": charge.id,
        "object": "charge",
        "amount": charge.amount,
        "amount_captured": captured,
        "balance_transaction": charge.transaction,
        "captured": captured > 0,
        "created": charge.created,
        "currency": charge.currency,
        "failure_code": failure.map(|(code, _, _)| code),
        "failure_message": failure.map(|(_, _, message)| message),
        "livemode": false,
        "metadata": charge.metadata,
        "paid": failure.is_none(),
        "payment_intent": charge.intent,
        "payment_method": charge.payment_method,
        "payment_method_details": details,
        "status": if failure.is_none() { "succeeded" } else { "failed" },
    })
}
