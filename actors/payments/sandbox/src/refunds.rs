//! Refunds: never more than the charge; some fail or are pending, depending on the card.

use std::collections::BTreeMap;
use std::time::Duration;

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use store::Fault;

use crate::balance::{self, Kind};
use crate::cards::Behaviour;
use crate::charges::{self, Charge};
use crate::database::{Transaction, now_millis, now_secs, random_id};
use crate::form::Form;
use crate::intents::{self, Intent, Status};
use crate::lists::{self, Listed};
use crate::methods;
use crate::response::{ApiResponse, ApiResult, invalid, invalid_param, not_found, refused};
use crate::{disputes, webhooks};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum RefundStatus {
    Pending,
    Succeeded,
    Failed,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Refund {
    pub id: String,
    pub intent: String,
    pub charge: String,
    pub amount: i64,
    pub currency: String,
    pub status: RefundStatus,
    pub reason: Option<String>,
    pub metadata: BTreeMap<String, String>,
    pub created: u64,
    /// The number of its creation.
    #[serde(default)]
    pub sequence: u64,
}

impl Listed for Refund {
    const KIND: &str = "refund";
    const URL: &str = "/v1/refunds";

    fn sequence(&self) -> u64 {
        self.sequence
    }

    fn created(&self) -> u64 {
        self.created
    }
}

/// The later status of a refund.
#[derive(Debug, Clone, Serialize, Deserialize)]
struct DueChange {
    refund: String,
    status: RefundStatus,
}

/// `POST /v1/refunds`.
pub(crate) fn create(tx: &mut Transaction<'_>, form: &Form, delay: Duration) -> ApiResult {
    let intent = match (form.get("payment_intent"), form.get("charge")) {
        (Some(id), None) => intents::find(tx, id)?,
        (None, Some(id)) => match tx.get::<Charge>(&format!("charge/{id}"))? {
            Some(charge) => intents::find(tx, &charge.intent)?,
            None => None,
        },
        (None, None) | (Some(_), Some(_)) => {
            return Ok(invalid("One of payment_intent and charge is needed."));
        }
    };
    let Some(intent) = intent else { return Ok(not_found(404, "payment_intent", "payment_intent")) };
    let (Status::Succeeded, Some(charge)) = (intent.status, &intent.latest_charge) else {
        return Ok(invalid("This PaymentIntent does not have a successful charge to refund."));
    };
    let Some(lost) = disputes::lost(tx, &intent.id)?.filter(|lost| *lost < intent.received()) else {
        return Ok(refused("charge_disputed", "This charge has been charged back; cannot issue a refund."));
    };
    let left = (intent.received() - refunded(tx, &intent.id)? - lost).max(0);
    let amount = match form.integer("amount") {
        None => left,
        Some(Ok(amount)) if amount > 0 => amount,
        Some(_) => return Ok(invalid_param("amount", "Invalid positive integer.")),
    };
    if left == 0 {
        return Ok(refused("charge_already_refunded", "The charge has already been refunded."));
    }
    if amount > left {
        return Ok(invalid_param("amount", "Refund amount is greater than unrefunded amount on charge."));
    }
    if let Some(error) = intents::indivisible(amount, &intent.currency) {
        return Ok(error);
    }
    let behaviour = behaviour(tx, &intent, charge)?;
    let (status, later) = match behaviour {
        Some(Behaviour::RefundFails) => (RefundStatus::Succeeded, Some(RefundStatus::Failed)),
        Some(Behaviour::RefundPends) => (RefundStatus::Pending, Some(RefundStatus::Succeeded)),
        _ => (RefundStatus::Succeeded, None),
    };
    let refund = Refund {
        id: random_id("re_"),
        intent: intent.id.clone(),
        charge: charge.clone(),
        amount,
        currency: intent.currency.clone(),
        status,
        reason: form.get("reason").map(str::to_owned),
        metadata: form.map("metadata"),
        created: now_secs(),
        sequence: tx.next()?,
    };
    tx.put(&format!("refund/{}", refund.id), &refund);
    tx.put(&format!("refunds-of/{}/{:020}", intent.id, refund.sequence), &refund.id);
    lists::append(tx, Refund::KIND, &refund.id, &refund);
    let kind = if charges::is_by_card(charge) { Kind::Refund } else { Kind::PaymentRefund };
    balance::add(tx, kind, Some(&refund.id), (-amount, &refund.currency))?;
    if let Some(status) = later {
        let due = now_millis() + u64::try_from(delay.as_millis()).unwrap_or(u64::MAX / 2);
        tx.put(&format!("later/{due:020}/{}", refund.id), &DueChange { refund: refund.id.clone(), status });
    }
    webhooks::enqueue(tx, "refund.created", &to_json(&refund))?;
    Ok(ApiResponse::ok(to_json(&refund)))
}

/// `GET /v1/refunds/{id}`.
pub(crate) fn retrieve(tx: &Transaction<'_>, id: &str) -> ApiResult {
    let refund = tx.get::<Refund>(&format!("refund/{id}"))?;
    Ok(refund.map_or_else(|| not_found(404, "refund", "refund"), |refund| ApiResponse::ok(to_json(&refund))))
}

/// `GET /v1/refunds`, or those of one intent with `payment_intent=`: newest first.
pub(crate) fn list(tx: &Transaction<'_>, form: &Form) -> ApiResult {
    let Some(intent) = form.get("payment_intent") else {
        return lists::page::<Refund>(tx, Refund::KIND, form, to_json);
    };
    if intents::find(tx, intent)?.is_none() {
        return Ok(not_found(404, "payment_intent", "payment_intent"));
    }
    let mut refunds = of_intent(tx, intent)?;
    refunds.reverse();
    let limit = form
        .integer("limit")
        .and_then(Result::ok)
        .and_then(|limit| usize::try_from(limit).ok())
        .unwrap_or(10);
    let data: Vec<Value> = refunds.iter().take(limit.clamp(1, 100)).map(to_json).collect();
    let has_more = data.len() < refunds.len();
    Ok(ApiResponse::ok(json!({"object": "list", "url": "/v1/refunds", "has_more": has_more, "data": data})))
}

/// Applies the status changes of refunds that are due. Returns whether one is not due yet.
pub(crate) fn apply_due_changes(tx: &mut Transaction<'_>) -> Result<bool, Fault> {
    let now = format!("later/{:020}", now_millis());
    for (key, later) in tx.list::<DueChange>("later/", 50)? {
        if key.as_str() > now.as_str() {
            return Ok(true);
        }
        tx.remove(&key);
        tx.act_for_owner_of(&later.refund)?;
        change(tx, &later.refund, later.status)?;
    }
    Ok(false)
}

/// Changes the status of a refund. One that has failed stays so.
pub(crate) fn change(tx: &mut Transaction<'_>, id: &str, status: RefundStatus) -> Result<(), Fault> {
    let row = format!("refund/{id}");
    let changes = |refund: &Refund| refund.status != RefundStatus::Failed && refund.status != status;
    let Some(refund) = tx.get::<Refund>(&row)?.filter(changes) else { return Ok(()) };
    let refund = Refund { status, ..refund };
    tx.put(&row, &refund);
    if status == RefundStatus::Failed {
        balance::add(tx, Kind::RefundFailure, Some(id), (refund.amount, &refund.currency))?;
    }
    let kind = if status == RefundStatus::Failed { "refund.failed" } else { "refund.updated" };
    webhooks::enqueue(tx, kind, &to_json(&refund))
}

fn of_intent(tx: &Transaction<'_>, intent: &str) -> Result<Vec<Refund>, Fault> {
    let mut refunds = Vec::new();
    for (_, id) in tx.list::<String>(&format!("refunds-of/{intent}/"), 1000)? {
        refunds.extend(tx.get::<Refund>(&format!("refund/{id}"))?);
    }
    Ok(refunds)
}

fn refunded(tx: &Transaction<'_>, intent: &str) -> Result<i64, Fault> {
    let refunds = of_intent(tx, intent)?;
    Ok(refunds
        .iter()
        .filter(|refund| refund.status != RefundStatus::Failed)
        .map(|refund| refund.amount)
        .sum())
}

fn behaviour(tx: &Transaction<'_>, intent: &Intent, charge: &str) -> Result<Option<Behaviour>, Fault> {
    let charge = tx.get::<Charge>(&format!("charge/{charge}"))?;
    let method = charge.map(|charge| charge.payment_method).or_else(|| intent.payment_method.clone());
    let method = methods::find_optional(tx, method.as_deref())?;
    Ok(method.map(|method| method.card.behaviour))
}

pub(crate) fn to_json(refund: &Refund) -> Value {
    json!({
        "id": refund.id,
        "object": "refund",
        "amount": refund.amount,
        "charge": refund.charge,
        "created": refund.created,
        "currency": refund.currency,
        "metadata": refund.metadata,
        "payment_intent": refund.intent,
        "reason": refund.reason,
        "status": refund.status,
    })
}
