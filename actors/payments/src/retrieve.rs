//! Effects that fetch changes made to a payment outside this service: dashboard refunds and disputes.

use contracts::payments::{BankReport, FoundRefund};
use domain::{PaymentId, RefundId};
use group::EffectContext;

use crate::attempt::{Attempt, report};
use crate::bank::{Bank, BankError};
use crate::state::{PAYMENTS, RefundRow};

pub(crate) async fn refunds(
    bank: &Bank,
    context: &EffectContext,
    payment: PaymentId,
    intent: &str,
) -> Attempt {
    let refunds = match bank.refunds(payment, intent).await {
        Ok(refunds) => refunds,
        Err(error) => return failed(payment, error),
    };
    let record = context.read(|view| view.get(&PAYMENTS, &payment)).await?;
    let unknown = record.and_then(|record| unknown(refunds, &record.refunds, None));
    unknown.map_or(Ok(None), |refunds| report(payment, refunds))
}

/// Reports the refunds that are not in `known`; `None` if there are none.
pub(crate) fn unknown(
    mut refunds: Vec<FoundRefund>,
    known: &[RefundRow],
    instead_of: Option<RefundId>,
) -> Option<BankReport> {
    refunds.retain(|listed| !listed.is_void() && known.iter().all(|row| row.id != listed.refund));
    refunds.reverse();
    (!refunds.is_empty()).then_some(BankReport::RefundsFound { refunds, instead_of })
}

pub(crate) async fn disputes(bank: &Bank, payment: PaymentId, intent: &str) -> Attempt {
    match bank.disputes(intent).await {
        Ok(disputes) => report(payment, BankReport::Disputes(disputes)),
        Err(error) => failed(payment, error),
    }
}

/// A refused request does not park the effect: reconciliation reads the same objects and reports its own
/// failures.
fn failed(payment: PaymentId, error: BankError) -> Attempt {
    if let BankError::Unavailable { .. } = error {
        return Err(error.into());
    }
    tracing::warn!(%payment, %error, "the bank refused to list the refunds or disputes of a payment");
    Ok(None)
}
