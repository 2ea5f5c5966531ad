//! Balance transactions: each movement of an account's money, with its fee. Each currency has a balance of its own.
//!
//! Sources: <https://docs.stripe.com/api/balance_transactions>, <https://docs.stripe.com/reports/reporting-categories>.

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use store::Fault;

use crate::database::{Transaction, now_secs, random_id};
use crate::form::Form;
use crate::lists::{self, Listed};
use crate::response::{ApiResponse, ApiResult, Body, invalid, invalid_param, not_found};
use crate::{charges, disputes, payouts, refunds};

/// The fees are the sandbox's own, in minor units of any currency.
const CARD_FEE: i64 = 25;
const CARD_FEE_PER_MILLE: i64 = 15;
const IDEAL_FEE: i64 = 29;
const DISPUTE_FEE: i64 = 2_000;
const ROWS_MAX: usize = 1 << 30;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Kind {
    /// By card.
    Charge,
    /// By another method.
    Payment,
    Refund,
    PaymentRefund,
    RefundFailure,
    /// The withdrawal or the return of a disputed amount.
    Adjustment,
    StripeFee,
    Payout,
    PayoutFailure,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
struct Movement {
    id: String,
    kind: Kind,
    amount: i64,
    fee: i64,
    currency: String,
    /// The id of its charge, refund, dispute or payout.
    source: Option<String>,
    created: u64,
    sequence: u64,
}

impl Listed for Movement {
    const KIND: &str = "movement";
    const URL: &str = "/v1/balance_transactions";

    fn sequence(&self) -> u64 {
        self.sequence
    }

    fn created(&self) -> u64 {
        self.created
    }
}

/// Adds an amount to the balance, less its fee, and returns the id of the transaction.
pub(crate) fn add(
    tx: &mut Transaction<'_>,
    kind: Kind,
    source: Option<&str>,
    (amount, currency): (i64, &str),
) -> Result<String, Fault> {
    let fee = match kind {
        Kind::Charge => CARD_FEE + (amount * CARD_FEE_PER_MILLE + 500) / 1_000,
        Kind::Payment => IDEAL_FEE,
        Kind::Adjustment if amount < 0 => DISPUTE_FEE,
        _ => 0,
    };
    let (currency, source) = (currency.to_owned(), source.map(str::to_owned));
    let (id, created, sequence) = (random_id("txn_"), now_secs(), tx.next()?);
    let movement = Movement { id, kind, amount, fee, currency, source, created, sequence };
    tx.put(&format!("movement/{}", movement.id), &movement);
    tx.put(&format!("unpaid/{}/{sequence:020}", movement.currency), &movement.id);
    lists::append(tx, Movement::KIND, &movement.id, &movement);
    Ok(movement.id)
}

/// The amount that can be paid out.
pub(crate) fn available(tx: &Transaction<'_>, currency: &str) -> Result<i64, Fault> {
    Ok(unpaid(tx, currency)?.iter().map(|(_, movement)| movement.amount - movement.fee).sum())
}

/// Makes all transactions that are in no payout the items of this one.
pub(crate) fn itemise(tx: &mut Transaction<'_>, currency: &str, payout: &str) -> Result<(), Fault> {
    for (key, movement) in unpaid(tx, currency)? {
        tx.remove(&key);
        lists::append(tx, &list_of(payout), &movement.id, &movement);
    }
    Ok(())
}

/// `POST /_sandbox/fees`: charges an `amount` for a service of the bank. Stripe has no such operation.
pub(crate) fn charge_fee(tx: &mut Transaction<'_>, form: &Form) -> ApiResult {
    let (Some(Ok(amount @ 1..=1_000_000_000)), Some(currency)) = (form.integer("amount"), form.currency())
    else {
        return Ok(invalid("A positive amount and a currency are needed."));
    };
    let id = add(tx, Kind::StripeFee, None, (-amount, &currency))?;
    read(tx, &id).map(ApiResponse::ok)
}

/// `GET /v1/balance_transactions`, or those of one payout with `payout=`, which include its own: newest first.
pub(crate) fn list(tx: &Transaction<'_>, form: &Form) -> ApiResult {
    match form.get("payout").map(|id| payouts::find(tx, id)).transpose()? {
        Some(None) => return Ok(not_found(400, "payout", "payout")),
        Some(Some(payout)) if !payout.is_automatic => {
            return Ok(invalid_param("payout", "Only automatic payouts have a list of transactions."));
        }
        _ => {}
    }
    let list = form.get("payout").map_or_else(|| Movement::KIND.to_owned(), list_of);
    let mut page = lists::page(tx, &list, form, to_json)?;
    if let Body::Json(body) = &mut page.body
        && form.lists("expand", "data.source")
    {
        for item in body.get_mut("data").and_then(Value::as_array_mut).into_iter().flatten() {
            let Some(id) = item["source"].as_str() else { continue };
            let source = match id.split('_').next() {
                Some("re") => refunds::retrieve(tx, id),
                Some("du") => disputes::retrieve(tx, id),
                Some("po") => payouts::retrieve(tx, id),
                _ => charges::retrieve(tx, id),
            };
            item["source"] = source?.into_json();
        }
    }
    Ok(page)
}

/// One transaction, as responses have it.
pub(crate) fn read(tx: &Transaction<'_>, id: &str) -> Result<Value, Fault> {
    Ok(tx.get(&format!("movement/{id}"))?.map(|movement| to_json(&movement)).unwrap_or_default())
}

fn unpaid(tx: &Transaction<'_>, currency: &str) -> Result<Vec<(String, Movement)>, Fault> {
    let mut movements = Vec::new();
    for (key, id) in tx.list::<String>(&format!("unpaid/{currency}/"), ROWS_MAX)? {
        movements.extend(tx.get(&format!("movement/{id}"))?.map(|movement| (key, movement)));
    }
    Ok(movements)
}

fn list_of(payout: &str) -> String {
    format!("movement-of-{payout}")
}

fn to_json(movement: &Movement) -> Value {
    let Movement { kind, amount, fee, .. } = *movement;
    let category = match kind {
        Kind::Charge | Kind::Payment => "charge",
        Kind::Refund | Kind::PaymentRefund => "refund",
        Kind::RefundFailure => "refund_failure",
        Kind::Adjustment if amount < 0 => "dispute",
        Kind::Adjustment => "dispute_reversal",
        Kind::StripeFee => "fee",
        Kind::Payout => "payout",
        Kind::PayoutFailure => "payout_reversal",
    };
    let detail = json!({"amount": fee, "currency": movement.currency, "type": "stripe_fee"});
    json!({
        "id": movement.id,
        "object": "balance_transaction",
        "amount": amount,
        "available_on": movement.created,
        "balance_type": "payments",
        "created": movement.created,
        "currency": movement.currency,
        "exchange_rate": null,
        "fee": fee,
        "fee_details": Vec::from_iter((fee > 0).then_some(detail)),
        "net": amount - fee,
        "reporting_category": category,
        "source": movement.source,
        "status": "available",
        "type": kind,
    })
}
