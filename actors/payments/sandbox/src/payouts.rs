//! Payouts. An automatic one has the whole balance, and lists its transactions; a manual one has any amount, and no list.
//!
//! Sources: <https://docs.stripe.com/api/payouts>, <https://docs.stripe.com/payouts/reconciliation>.

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use store::Fault;

use crate::balance::{self, Kind};
use crate::database::{Transaction, now_secs, random_id};
use crate::form::Form;
use crate::lists::{self, Listed};
use crate::response::{ApiResponse, ApiResult, invalid, invalid_param, not_found, refused};
use crate::webhooks;

const DAY_SECS: u64 = 24 * 3600;

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Payout {
    id: String,
    amount: i64,
    currency: String,
    pub is_automatic: bool,
    transaction: String,
    /// The transaction that has returned its amount, if it has failed.
    failure: Option<String>,
    created: u64,
    sequence: u64,
}

impl Listed for Payout {
    const KIND: &str = "payout";
    const URL: &str = "/v1/payouts";

    fn sequence(&self) -> u64 {
        self.sequence
    }

    fn created(&self) -> u64 {
        self.created
    }
}

/// `POST /v1/payouts`, or `POST /_sandbox/payouts` for the automatic payout that Stripe makes by its schedule.
pub(crate) fn create(tx: &mut Transaction<'_>, form: &Form, is_automatic: bool) -> ApiResult {
    let Some(currency) = form.currency() else { return Ok(invalid_param("currency", "Invalid currency.")) };
    let available = balance::available(tx, &currency)?;
    let amount = match form.integer("amount") {
        _ if is_automatic => available,
        Some(Ok(amount @ 1..)) => amount,
        _ => return Ok(invalid_param("amount", "Invalid positive integer.")),
    };
    if !(1..=available).contains(&amount) {
        return Ok(refused("balance_insufficient", "The balance is too low for this payout."));
    }
    let id = random_id("po_");
    let transaction = balance::add(tx, Kind::Payout, Some(&id), (-amount, &currency))?;
    if is_automatic {
        balance::itemise(tx, &currency, &id)?;
    }
    let (created, sequence) = (now_secs(), tx.next()?);
    let payout = Payout { id, amount, currency, is_automatic, transaction, failure: None, created, sequence };
    lists::append(tx, Payout::KIND, &payout.id, &payout);
    save(tx, &payout, "payout.paid")
}

/// `POST /_sandbox/payouts/{id}/fail`: the hotel's bank returns a payout that has counted as paid. The next one has its amount.
pub(crate) fn fail(tx: &mut Transaction<'_>, id: &str) -> ApiResult {
    let Some(payout) = find(tx, id)?.filter(|payout| payout.failure.is_none()) else {
        return Ok(invalid("Only a payout that is paid can fail."));
    };
    let failure = balance::add(tx, Kind::PayoutFailure, Some(id), (payout.amount, &payout.currency))?;
    save(tx, &Payout { failure: Some(failure), ..payout }, "payout.failed")
}

/// `GET /v1/payouts`: newest first.
pub(crate) fn list(tx: &Transaction<'_>, form: &Form) -> ApiResult {
    lists::page(tx, Payout::KIND, form, to_json)
}

/// `GET /v1/payouts/{id}`.
pub(crate) fn retrieve(tx: &Transaction<'_>, id: &str) -> ApiResult {
    let payout = find(tx, id)?;
    Ok(payout.map_or_else(|| not_found(404, "payout", "payout"), |payout| ApiResponse::ok(to_json(&payout))))
}

pub(crate) fn find(tx: &Transaction<'_>, id: &str) -> Result<Option<Payout>, Fault> {
    tx.get(&format!("payout/{id}"))
}

fn save(tx: &mut Transaction<'_>, payout: &Payout, event: &str) -> ApiResult {
    tx.put(&format!("payout/{}", payout.id), payout);
    let object = to_json(payout);
    webhooks::enqueue(tx, event, &object)?;
    Ok(ApiResponse::ok(object))
}

fn to_json(payout: &Payout) -> Value {
    json!({
        "id": payout.id,
        "object": "payout",
        "amount": payout.amount,
        "arrival_date": payout.created / DAY_SECS * DAY_SECS,
        "automatic": payout.is_automatic,
        "balance_transaction": payout.transaction,
        "created": payout.created,
        "currency": payout.currency,
        "failure_balance_transaction": payout.failure,
        "failure_code": payout.failure.as_ref().map(|_| "account_closed"),
        "livemode": false,
        "method": "standard",
        "reconciliation_status": if payout.is_automatic { "completed" } else { "not_applicable" },
        "source_type": "card",
        "status": if payout.failure.is_some() { "failed" } else { "paid" },
        "type": "bank_account",
    })
}
