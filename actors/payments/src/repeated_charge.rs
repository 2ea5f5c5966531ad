//! Searches the bank for an earlier charge that a payment would duplicate.
//!
//! After a rollback, the charges of the lost period are requested again. A charge that the restored state had
//! already started keeps its payment id; any other gets a new id but the same charge key.

use contracts::payments::{BankReport, IntentState};
use protocol::Timestamp;

use crate::bank::OwnIntent;
use crate::reconcile::{Reconciliation, Why};
use crate::state::{PAYMENTS, Record};

/// How far the bank's clock may be behind ours, in seconds.
const CLOCK_MARGIN_SECS: i64 = 300;

/// If the bank has such a charge, returns the report to send instead of confirming `intent`.
pub(crate) async fn find(
    with: &Reconciliation<'_>,
    record: &Record,
    intent: &str,
) -> Result<Option<BankReport>, Why> {
    for earlier in candidates(with, record, intent).await? {
        let payment = earlier.payment;
        let known =
            with.context.read(|view| view.get(&PAYMENTS, &payment)).await.map_err(|why| why.to_string())?;
        // A charge that was fully refunded or left to staff does not count: the amount is due again.
        let is_void = |known: Record| {
            known.captured > 0 && known.to_captured().is_none_or(|captured| captured.left() == 0)
        };
        if known.is_some_and(is_void) {
            continue;
        }
        // An earlier attempt has already confirmed `intent`, so its outcome must be recorded.
        if with.bank.retrieve(intent).await?.state != IntentState::Unconfirmed {
            return Ok(None);
        }
        tracing::warn!(payment = %record.id, earlier = %payment, "the bank has made this charge before: it is not repeated");
        if payment != record.id {
            with.enter(&earlier).await?;
        }
        let intent = with.bank.retrieve(&earlier.snapshot.intent).await?;
        return Ok(Some(BankReport::ChargedBefore { payment, intent }));
    }
    Ok(None)
}

/// The other intents with this payment's id or charge key that have charged the card, or still may.
async fn candidates(with: &Reconciliation<'_>, record: &Record, intent: &str) -> Result<Vec<OwnIntent>, Why> {
    // Each booking has a customer of its own.
    let customer = record.card.as_ref().filter(|_| record.is_off_session).map(|card| card.customer.as_str());
    let from = customer.map_or(record.created_at.plus_secs(-CLOCK_MARGIN_SECS), |_| Timestamp::default());
    let is_candidate = |other: &OwnIntent| {
        let has_key = record.charge_key.is_some() && other.charge_key == record.charge_key;
        let may_charge = match other.snapshot.state {
            IntentState::Succeeded | IntentState::Processing => true,
            IntentState::RequiresAction { .. } => !record.is_off_session,
            IntentState::Unconfirmed | IntentState::Failed { .. } | IntentState::Canceled => false,
        };
        let is_same = other.payment == record.id || (other.reservation == record.reservation && has_key);
        is_same && may_charge && other.snapshot.intent != intent
    };
    let mut candidates = Vec::new();
    let mut after = None::<String>;
    loop {
        let page = with.bank.list_charges(from, customer, after.as_deref()).await?;
        candidates.extend(page.items.into_iter().filter(is_candidate));
        after = page.next;
        if after.is_none() {
            return Ok(candidates);
        }
    }
}
