//! Credit that moves between two bookings of a hotel: a payout of one payment, and a new payment. A hotel's payments are in one
//! shard, so one turn makes both, and one turn takes both back.

use contracts::payments::{HotelMethod, RefundReason, RefundStatus};
use contracts::reservations::{BookingNumber, RefundChanged};
use domain::{Money, PaymentId, RefundId};

use super::{at_hotel, fail, refund, refund_receipt, save, succeed};
use crate::state::{PAYMENTS, Record, RefundRow, TimelineEvent};
use crate::{Turn, limits};

/// Pays `amount` out of `source` and into the new `record`: see [`Tender::Credit`](contracts::payments::Tender::Credit).
pub(super) fn begin(
    turn: &mut Turn<'_>,
    mut record: Record,
    amount: Money,
    (source, left): (PaymentId, i64),
    others: &[(PaymentId, i64)],
) {
    let now = turn.now();
    record.hotel_method = Some(HotelMethod::MovedCredit);
    record.record(now, TimelineEvent::Started);
    let is_outdated =
        others.iter().any(|(id, seen)| turn.get(&PAYMENTS, id).is_some_and(|other| other.left() < *seen));
    let has_credit = |paid: &Record| {
        paid.is_booked()
            && !is_outdated
            && !paid.is_disputed()
            && paid.left() == left
            && (1..=left).contains(&amount.amount)
            && paid.refunds.len() < limits::STAFF_REFUNDS_MAX
    };
    let Some(paid) = turn.get(&PAYMENTS, &source).filter(has_credit) else {
        return fail::fail(turn, record, "credit_changed");
    };
    let id = RefundId(turn.fresh_id(source.slot()));
    let reason = RefundReason::Requested(BookingNumber::from(record.reservation).to_string());
    let row =
        RefundRow { settled_with: record.hotel_method, ..RefundRow::new(id, amount.amount, reason, now) };
    record.mode = paid.mode;
    record.moved_from = Some((source, id));
    let changed = at_hotel::pay_out(turn, paid, row, amount);
    turn.emit(changed.reservation.0, RefundChanged { by: record.recorded_by.clone(), ..changed });
    succeed::succeed(turn, record, amount);
}

/// Withdraws the payout that a voided payment came from. Its amount is credit again, and its refund receipt is reversed.
pub(super) fn take_back(turn: &mut Turn<'_>, source: PaymentId, id: RefundId) {
    let now = turn.now();
    let Some(mut record) = turn.get(&PAYMENTS, &source) else { return };
    let Some(currency) = record.currency() else { return };
    let Some(row) = record.refunds.iter_mut().find(|row| row.id == id) else { return };
    row.status = RefundStatus::Failed;
    row.settled_at = Some(now);
    row.is_withdrawn = true;
    record.record(now, TimelineEvent::RefundsWithdrawn);
    refund_receipt::issue_if_due(turn, &mut record, id);
    save(turn, &record);
    let changed = refund::changed(&record, id, Money::zero(currency), RefundStatus::Failed);
    turn.emit(changed.reservation.0, RefundChanged { by: refund::cashier(turn), ..changed });
}
