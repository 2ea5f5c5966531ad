//! Payments that a hotel takes itself. The bank is not involved in them or their refunds.

use contracts::payments::{PaidAtBooking, RecordPayment, RefundReason, RefundStatus, Refusal};
use contracts::reservations::RefundChanged;
use contracts::scope;
use domain::{Money, PaymentId, RefundId};

use super::{T, bank_mode, credit_note, refund, save, start};
use crate::access;
use crate::state::{PAYMENTS, Record, RefundRow, TimelineEvent};

/// The amount comes from reservations, as that of a payment by card does. The payment belongs to the hotel.
pub(super) fn record_payment(turn: &mut T<'_>, request: RecordPayment) -> Result<PaymentId, Refusal> {
    if !access::may(turn.caller(), Some(request.hotel), scope::BILLING_WRITE) {
        return Err(Refusal::NoSuchPayment);
    }
    start::check_no_other(turn, request.reservation)?;
    // No writes above this line, no refusals below it.
    let id = PaymentId(turn.fresh_id(request.reservation.slot()));
    let by = turn.caller().effective_subject().to_owned();
    begin(turn, id, request, by);
    Ok(id)
}

/// If another payment has overtaken it, the amount stays due on the reservation, where staff sees it.
pub(super) fn paid_at_booking(turn: &mut T<'_>, PaidAtBooking { payment, taken, by }: PaidAtBooking) {
    if !turn.has(&PAYMENTS, &payment) && start::check_no_other(turn, taken.reservation).is_ok() {
        begin(turn, payment, taken, by);
    }
}

fn begin(turn: &mut T<'_>, id: PaymentId, request: RecordPayment, by: String) {
    let RecordPayment { hotel, reservation, method, amount: expected_amount, mode, invoice, payer } = request;
    let record = Record {
        payment_method: method.as_str().to_owned(),
        expected_amount,
        mode: Some(mode),
        recorded_by: Some(by),
        invoice,
        payer,
        ..Record::new(id, reservation, hotel.to_string(), turn.now())
    };
    start::start(turn, record);
}

/// Records a refund that the hotel has to pay itself. Staff who request a refund pay it at once. A refund that reservations
/// requests, for example after a cancellation, is in the list for staff until it is paid.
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
    // Staff refunds an imported payment by card in the bank's dashboard, and records that afterwards.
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
        // The code of the method, which readers word.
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
