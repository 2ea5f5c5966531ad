//! Disputes: test cards open them with their charge, and the text of the evidence decides them.
//!
//! Sources: <https://docs.stripe.com/api/disputes>, <https://docs.stripe.com/testing#disputes>.

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use store::Fault;

use crate::balance::{self, Kind};
use crate::database::{Transaction, now_secs, random_id};
use crate::form::Form;
use crate::intents::{self, Intent};
use crate::lists::{self, Listed};
use crate::response::{ApiResponse, ApiResult, invalid, invalid_param, not_found};
use crate::webhooks;

/// The time for a response, in seconds.
const RESPOND_WITHIN_SECS: u64 = 9 * 24 * 3600;

/// The claim of a cardholder.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Claim {
    Fraudulent,
    ProductNotReceived,
    Inquiry,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Status {
    WarningNeedsResponse,
    WarningUnderReview,
    WarningClosed,
    NeedsResponse,
    UnderReview,
    Won,
    Lost,
}

impl Status {
    const fn is_closed(self) -> bool {
        matches!(self, Self::WarningClosed | Self::Won | Self::Lost)
    }

    const fn is_inquiry(self) -> bool {
        matches!(self, Self::WarningNeedsResponse | Self::WarningUnderReview | Self::WarningClosed)
    }

    /// Whether the amount is not in the merchant's balance.
    const fn is_withdrawn(self) -> bool {
        matches!(self, Self::NeedsResponse | Self::UnderReview | Self::Lost)
    }
}

#[derive(Debug, Clone, Serialize, Deserialize)]
struct Dispute {
    id: String,
    intent: String,
    charge: Option<String>,
    amount: i64,
    currency: String,
    claim: Claim,
    status: Status,
    /// The text that was saved last.
    evidence: Option<String>,
    created: u64,
    /// The number of its creation.
    sequence: u64,
    /// Its balance transactions, as responses have them.
    #[serde(default)]
    transactions: Vec<Value>,
}

impl Listed for Dispute {
    const KIND: &str = "dispute";
    const URL: &str = "/v1/disputes";

    fn sequence(&self) -> u64 {
        self.sequence
    }

    fn created(&self) -> u64 {
        self.created
    }
}

/// Opens a dispute of an intent that has succeeded, and returns it.
pub(crate) fn open(
    tx: &mut Transaction<'_>,
    intent: &Intent,
    amount: i64,
    claim: Claim,
) -> Result<Value, Fault> {
    let dispute = Dispute {
        id: random_id("du_"),
        intent: intent.id.clone(),
        charge: intent.latest_charge.clone(),
        amount,
        currency: intent.currency.clone(),
        claim,
        status: if claim == Claim::Inquiry { Status::WarningNeedsResponse } else { Status::NeedsResponse },
        evidence: None,
        created: now_secs(),
        sequence: tx.next()?,
        transactions: Vec::new(),
    };
    lists::append(tx, Dispute::KIND, &dispute.id, &dispute);
    lists::append(tx, &list_of(&intent.id), &dispute.id, &dispute);
    save(tx, dispute, "created", false)
}

/// `POST /_sandbox/disputes`: the holder of any card disputes `payment_intent`, in full or for an `amount`. With `inquiry=true` their
/// bank only asks. Stripe has no such operation.
pub(crate) fn create(tx: &mut Transaction<'_>, form: &Form) -> ApiResult {
    let intent = intents::find(tx, form.get("payment_intent").unwrap_or_default())?;
    let Some(intent) = intent.filter(|intent| intent.received() > 0) else {
        return Ok(invalid_param("payment_intent", "This PaymentIntent does not have a successful charge."));
    };
    let amount = match form.integer("amount") {
        None => intent.received(),
        Some(Ok(amount)) if (1..=intent.received()).contains(&amount) => amount,
        Some(_) => return Ok(invalid_param("amount", "The amount must be a part of the charge.")),
    };
    let claim = if form.get("inquiry") == Some("true") { Claim::Inquiry } else { Claim::Fraudulent };
    open(tx, &intent, amount, claim).map(ApiResponse::ok)
}

/// `GET /v1/disputes`, or those of one intent with `payment_intent=`: newest first.
pub(crate) fn list(tx: &Transaction<'_>, form: &Form) -> ApiResult {
    let list = form.get("payment_intent").map_or_else(|| Dispute::KIND.to_owned(), list_of);
    lists::page::<Dispute>(tx, &list, form, to_json)
}

/// `GET /v1/disputes/{id}`.
pub(crate) fn retrieve(tx: &Transaction<'_>, id: &str) -> ApiResult {
    let dispute = tx.get::<Dispute>(&format!("dispute/{id}"))?;
    Ok(dispute
        .map_or_else(|| not_found(404, "dispute", "dispute"), |dispute| ApiResponse::ok(to_json(&dispute))))
}

/// `POST /v1/disputes/{id}` with evidence, or without a form `POST /v1/disputes/{id}/close`, which accepts the loss.
pub(crate) fn update(tx: &mut Transaction<'_>, id: &str, form: Option<&Form>) -> ApiResult {
    let Some(mut dispute) = tx.get::<Dispute>(&format!("dispute/{id}"))? else {
        return Ok(not_found(404, "dispute", "dispute"));
    };
    let before = dispute.status;
    if before.is_closed() {
        return Ok(invalid("This dispute is already closed."));
    }
    if let Some(text) = form.and_then(|form| form.get("evidence[uncategorized_text]")) {
        dispute.evidence = Some(text.to_owned());
    }
    let (for_inquiry, for_chargeback) = match (form, dispute.evidence.as_deref()) {
        (Some(form), _) if form.get("submit") == Some("false") => (before, before),
        (None, _) | (_, Some("losing_evidence")) => (Status::Lost, Status::Lost),
        (_, Some("winning_evidence")) => (Status::WarningClosed, Status::Won),
        (_, Some("escalate_inquiry_evidence")) => (Status::NeedsResponse, Status::UnderReview),
        _ => (Status::WarningUnderReview, Status::UnderReview),
    };
    dispute.status = if before.is_inquiry() { for_inquiry } else { for_chargeback };
    let event = if dispute.status.is_closed() { "closed" } else { "updated" };
    save(tx, dispute, event, before.is_withdrawn()).map(ApiResponse::ok)
}

/// The amount of an intent that its cardholder has got back; `None` while a chargeback is open.
pub(crate) fn lost(tx: &Transaction<'_>, intent: &str) -> Result<Option<i64>, Fault> {
    let mut lost = 0;
    for (_, id) in tx.list::<String>(&format!("{}-list/", list_of(intent)), 100)? {
        match tx.get::<Dispute>(&format!("dispute/{id}"))? {
            Some(dispute) if dispute.status == Status::Lost => lost += dispute.amount,
            Some(dispute) if dispute.status.is_withdrawn() => return Ok(None),
            _ => {}
        }
    }
    Ok(Some(lost))
}

fn list_of(intent: &str) -> String {
    format!("dispute-of-{intent}")
}

/// Stores a dispute with its events, and returns it.
fn save(
    tx: &mut Transaction<'_>,
    mut dispute: Dispute,
    event: &str,
    was_withdrawn: bool,
) -> Result<Value, Fault> {
    let funds = match (was_withdrawn, dispute.status.is_withdrawn()) {
        (false, true) => Some(("funds_withdrawn", -dispute.amount)),
        (true, false) => Some(("funds_reinstated", dispute.amount)),
        (false, false) | (true, true) => None,
    };
    if let Some((_, amount)) = funds {
        let id = balance::add(tx, Kind::Adjustment, Some(&dispute.id), (amount, &dispute.currency))?;
        dispute.transactions.push(balance::read(tx, &id)?);
    }
    tx.put(&format!("dispute/{}", dispute.id), &dispute);
    let object = to_json(&dispute);
    for event in std::iter::once(event).chain(funds.map(|(event, _)| event)) {
        webhooks::enqueue(tx, &format!("charge.dispute.{event}"), &object)?;
    }
    Ok(object)
}

fn to_json(dispute: &Dispute) -> Value {
    let Dispute { amount, status, .. } = *dispute;
    let reason =
        if dispute.claim == Claim::ProductNotReceived { "product_not_received" } else { "fraudulent" };
    json!({
        "id": dispute.id,
        "object": "dispute",
        "amount": amount,
        // A dispute of 0.1.0 has none stored.
        "balance_transactions": Some(&dispute.transactions).filter(|all| !all.is_empty() || status.is_inquiry()),
        "charge": dispute.charge,
        "created": dispute.created,
        "currency": dispute.currency,
        "evidence": {"uncategorized_text": dispute.evidence},
        "evidence_details": {
            "due_by": dispute.created + RESPOND_WITHIN_SECS,
            "has_evidence": dispute.evidence.is_some(),
        },
        "is_charge_refundable": !status.is_withdrawn(),
        "livemode": false,
        "metadata": {},
        "payment_intent": dispute.intent,
        "reason": reason,
        "status": status,
    })
}
