//! Refunds of payments that a hotel took itself. The bank is not involved.

use contracts::payments::{RefundReason, RefundStatus};
use contracts::reservations::RefundChanged;
use domain::{Money, RefundId};

use super::{T, bank_mode, credit_note, refund, save};
use crate::state::{Record, RefundRow, TimelineEvent};

/// Records a refund that the hotel pays out itself. Staff who request a refund pay it immediately. A refund
/// requested by `reservations`, for example after a cancellation, is stored as failed, which lists it for
/// staff until they have paid it.
pub(super) fn begin_refund(
    turn: &mut T<'_>,
    mut record: Record,
    id: RefundId,
    amount: Money,
    reason: RefundReason,
) {
    let now = turn.now();
    let is_test = bank_mode::is_of_earlier_test(turn, &record);
    let is_by_staff = matches!(reason, RefundReason::Requested(_) | RefundReason::Correction);
    // Staff refund an imported card payment in the bank's dashboard, and record that afterwards.
    let is_paid = is_test || (is_by_staff && record.hotel_method().is_some());
    let status = if is_paid { RefundStatus::Succeeded } else { RefundStatus::Failed };
    record.refunds.push(RefundRow {
        id,
        amount: amount.amount,
        reason,
        status,
        created_at: now,
        settled_at: Some(now),
        rechecks: 0,
        retried_as: None,
        settled_with: None,
        // The method's code, which is translated for display.
        settled_otherwise: is_paid
            .then(|| if is_test { "TEST".to_owned() } else { record.payment_method.clone() }),
    });
    record.record(now, TimelineEvent::RefundStarted { amount });
    if is_paid {
        record.record(now, TimelineEvent::RefundSettledOtherwise { amount });
        credit_note::issue_if_due(turn, &mut record, id);
    }
    save(turn, &record);
    let by = refund::cashier(turn).filter(|_| is_paid);
    turn.emit(record.reservation.0, RefundChanged { by, ..refund::changed(&record, id, amount, status) });
}
