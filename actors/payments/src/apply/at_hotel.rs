//! Refunds that a hotel pays out itself. The bank is not involved.

use contracts::payments::RefundStatus;
use contracts::reservations::RefundChanged;
use domain::Money;

use super::{bank_mode, refund, refund_receipt, save};
use crate::Turn;
use crate::state::{Record, RefundRow, TimelineEvent};

/// Records a refund that staff has just paid out, by the method in `row` or else in the way in which the payment came. Staff refunds an
/// imported card payment in the dashboard of the bank that has it. The caller emits the report.
pub(super) fn pay_out(
    turn: &mut Turn<'_>,
    mut record: Record,
    row: RefundRow,
    amount: Money,
) -> RefundChanged {
    let now = turn.now();
    let id = row.id;
    let how = if bank_mode::is_of_earlier_test(turn, &record) {
        Some("TEST".to_owned())
    } else {
        row.settled_with.or(record.hotel_method).map(|method| method.label().to_owned())
    };
    let status = RefundStatus::Succeeded;
    record.refunds.push(RefundRow { status, settled_at: Some(now), settled_otherwise: how, ..row });
    record.record(now, TimelineEvent::RefundStarted { amount });
    record.record(now, TimelineEvent::RefundSettledOtherwise { amount });
    refund_receipt::issue_if_due(turn, &mut record, id);
    save(turn, &record);
    RefundChanged { by: refund::cashier(turn), ..refund::changed(&record, id, amount, status) }
}
