//! The bank has refunds that this service lacks, because its group lost entries: they are entered again, so that nothing is
//! refunded twice.

use contracts::payments::{FoundRefund, RefundStatus};
use domain::{Money, RefundId};

use super::{T, refund, refund_reported, save};
use crate::state::{PAYMENTS, Record, RefundRow, TimelineEvent};

/// `instead_of` is a refund that was requested without knowledge of the others. The part that they cover is not refunded again.
pub(super) fn refunds_found(
    turn: &mut T<'_>,
    mut record: Record,
    refunds: Vec<FoundRefund>,
    instead_of: Option<RefundId>,
) {
    let (payment, now) = (record.id, turn.now());
    let Some(currency) = record.currency() else { return };
    // The capture was lost as well: the next pass enters the intent first.
    if record.captured == 0 {
        return;
    }
    let is_new = |found: &FoundRefund| !record.refunds.iter().any(|row| row.id == found.refund);
    // No bank refunds more than it has captured, so larger amounts would only overflow the sums.
    let is_possible = |found: &FoundRefund| (1..=record.captured).contains(&found.amount);
    let refunds: Vec<_> = refunds.into_iter().filter(is_new).filter(is_possible).collect();
    let is_pending = |row: &RefundRow| row.status == RefundStatus::Pending;
    // The effect of a pending refund finds the others itself.
    if instead_of.is_none() && record.refunds.iter().any(is_pending) {
        return;
    }
    let made = refunds.iter().filter(|found| found.status != RefundStatus::Failed);
    let (covered, first) = (made.clone().map(|found| found.amount).sum::<i64>(), made.clone().next());
    let mut rest = None;
    if let Some(id) = instead_of {
        let requested = record.refunds.iter_mut().find(|row| row.id == id && is_pending(row));
        match (requested, first) {
            (Some(requested), Some(first)) => {
                requested.status = RefundStatus::Failed;
                requested.settled_at = Some(now);
                requested.retried_as = Some(first.refund);
                rest = Some((requested.amount - covered, requested.reason.clone()));
            }
            (Some(_), None) => refund::request_at_bank(turn, &record, id),
            (None, _) => {}
        }
    }
    // Other pending refunds are covered as well. The effect of each finds these again, and the last one has them entered.
    let refunds =
        if covered > record.left() && record.refunds.iter().any(is_pending) { Vec::new() } else { refunds };
    for found in &refunds {
        record.refunds.push(RefundRow {
            id: found.refund,
            amount: found.amount,
            reason: found.reason.clone(),
            status: RefundStatus::Pending,
            created_at: found.created_at,
            settled_at: None,
            rechecks: 0,
            retried_as: None,
            settled_otherwise: None,
            taxes: None,
        });
        record.record(now, TimelineEvent::RefundStarted { amount: Money::new(found.amount, currency) });
    }
    save(turn, &record);
    for found in refunds {
        let Some(record) = turn.get(&PAYMENTS, &payment) else { return };
        refund_reported::refund_reported(turn, record, found.refund, found.status);
    }
    let Some(record) = turn.get(&PAYMENTS, &payment) else { return };
    match rest {
        Some((amount, reason)) if amount.min(record.left()) > 0 => {
            let id = RefundId(turn.fresh_id(payment.slot()));
            let amount = amount.min(record.left());
            refund::begin(turn, record, id, amount, reason, None);
        }
        // The sums may have changed although no refund has: reservations gets them without an amount.
        _ => {
            let id = instead_of.unwrap_or(RefundId(payment.0));
            let changed = refund::changed(&record, id, Money::zero(currency), RefundStatus::Pending);
            turn.emit(record.reservation.0, changed);
        }
    }
}
