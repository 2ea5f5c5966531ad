//! Records a payment of another server, with the refund that is still owed.

use contracts::payments::{BankMode, ImportPayment, RefundStatus};
use domain::RefundId;

use super::{T, enter_intent, save};
use crate::state::{PAYMENTS, Record, RefundRow, Stage};

/// The largest amount, in minor units. No sum of its refunds can overflow then.
const CAPTURED_MAX: i64 = 1_000_000_000_000_000;

pub(super) fn import_payment(turn: &mut T<'_>, request: ImportPayment) {
    let ImportPayment { payment, reservation, paid_at, refunded, refunded_at, owed, .. } = request;
    let (captured, now) = (request.payable.amount.amount, turn.now());
    let is_valid = (1..=CAPTURED_MAX).contains(&captured)
        && (0..=captured).contains(&refunded)
        && (0..=captured - refunded).contains(&owed);
    if !is_valid || turn.has(&PAYMENTS, &payment) {
        return;
    }
    let (owner, paid_at) = (request.payable.hotel.to_string(), paid_at.min(now));
    let mut record = Record {
        payment_method: request.method.map(|method| method.as_str().to_owned()).unwrap_or_default(),
        payable: Some(request.payable),
        stage: Stage::Succeeded,
        // Not the mode of this store: the money stays real when its sandbox is replaced.
        mode: Some(if request.is_test { BankMode::Sandbox } else { BankMode::None }),
        captured,
        succeeded_at: Some(paid_at),
        version: 1,
        invoice: request.invoice,
        payer: request.payer,
        is_imported: true,
        ..Record::new(payment, reservation, owner, paid_at)
    };
    let refunds =
        [(refunded, RefundStatus::Succeeded, refunded_at.min(now)), (owed, RefundStatus::Failed, now)];
    for (amount, status, at) in refunds.into_iter().filter(|(amount, ..)| *amount > 0) {
        record.refunds.push(RefundRow {
            id: RefundId(turn.fresh_id(payment.slot())),
            amount,
            reason: request.reason.clone(),
            status,
            created_at: at,
            settled_at: Some(at),
            rechecks: 0,
            retried_as: None,
            settled_otherwise: None,
            taxes: None,
        });
    }
    enter_intent::write_indices(turn, &record);
    save(turn, &record);
}
