//! Effects that fetch changes made to a payment outside this service: dashboard refunds and disputes.

use contracts::payments::{BankReport, BankReported, Command, FoundRefund};
use domain::{PaymentId, RefundId};
use group::{EffectContext, Outcome};

use crate::bank::{Bank, BankError};
use crate::state::{PAYMENTS, RefundRow};

pub(crate) async fn refunds(
    bank: &Bank,
    context: &EffectContext,
    payment: PaymentId,
    intent: &str,
) -> Outcome<Command> {
    let found = match bank.refunds(payment, intent).await {
        Ok(found) => found,
        Err(error) => return failed(payment, error),
    };
    match context.read(|view| view.get(&PAYMENTS, &payment)).await {
        Ok(Some(record)) => unknown(payment, found, &record.refunds, None).unwrap_or(Outcome::Done),
        Ok(None) => Outcome::Done,
        Err(unavailable) => Outcome::Retry(unavailable.to_string()),
    }
}

/// Reports the refunds that are not in `known`; `None` if there are none.
pub(crate) fn unknown(
    payment: PaymentId,
    mut refunds: Vec<FoundRefund>,
    known: &[RefundRow],
    instead_of: Option<RefundId>,
) -> Option<Outcome<Command>> {
    refunds.retain(|found| !found.is_void() && known.iter().all(|row| row.id != found.refund));
    refunds.reverse();
    let report = (!refunds.is_empty()).then_some(BankReport::RefundsFound { refunds, instead_of })?;
    Some(Outcome::Report(BankReported { payment, report }.into()))
}

pub(crate) async fn disputes(bank: &Bank, payment: PaymentId, intent: &str) -> Outcome<Command> {
    match bank.disputes(intent).await {
        Ok(found) => Outcome::Report(BankReported { payment, report: BankReport::Disputes(found) }.into()),
        Err(error) => failed(payment, error),
    }
}

/// A refused request does not park the effect: reconciliation reads the same objects and reports its own
/// failures.
fn failed(payment: PaymentId, error: BankError) -> Outcome<Command> {
    if let BankError::Unavailable { why, .. } = error {
        return Outcome::Retry(why);
    }
    tracing::warn!(%payment, %error, "the bank refused to list the refunds or disputes of a payment");
    Outcome::Done
}
