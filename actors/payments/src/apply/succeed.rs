//! A payment succeeded: assigns the receipt number in the same turn, and notifies reservations.

use contracts::payments::RefundReason;
use contracts::reservations::PaymentSucceeded;
use domain::{Money, RefundId};

use super::{mail_key, numbering, refund, save, saved_card, store_text};
use crate::state::{LAST_RECEIPT, OPEN, Record, Stage, TimelineEvent};
use crate::{Effect, Turn};

/// `record` has its amount. It is open, or has failed although its intent succeeded later.
pub(super) fn succeed(turn: &mut Turn<'_>, mut record: Record, amount: Money) {
    let reservation = record.reservation;
    let payment = record.id;
    let now = turn.now();
    issue_receipt(turn, &mut record, amount);
    if record.hotel_method.is_some() || turn.get(&OPEN, &reservation).is_none_or(|open| open == payment) {
        saved_card::report(turn, &mut record, false);
        save(turn, &record);
        // Reservations accepts it, or requests a refund if it is not due any more.
        turn.emit(
            reservation.0,
            PaymentSucceeded {
                reservation,
                payment,
                amount,
                method: record.hotel_method,
                by: record.recorded_by,
                invoice: record.invoice,
                payer: record.payer,
                value_date: record.value_date,
            },
        );
    } else {
        // This payment had failed and another has taken its place: this one is refunded.
        record.surplus = true;
        record.record(now, TimelineEvent::Surplus);
        let id = RefundId(turn.fresh_id(payment.slot()));
        refund::begin(turn, record, id, amount.amount, RefundReason::TooLate);
    }
}

/// Records a payment's success and queues the receipt email. The caller saves the record.
pub(super) fn issue_receipt(turn: &mut Turn<'_>, record: &mut Record, amount: Money) {
    if record.hotel().is_none() {
        return;
    }
    let now = turn.now();
    record.stage = Stage::Succeeded;
    record.redirect_url = None;
    record.failure = None;
    record.captured = amount.amount;
    record.succeeded_at = Some(now);
    record.record(now, TimelineEvent::Succeeded { receipt: crate::numbers::Number::default() });
    number_receipt(turn, record);
}

/// Issues the receipt of a successful payment, unless its number has to wait.
pub(super) fn number_receipt(turn: &mut Turn<'_>, record: &mut Record) {
    let payment = record.id;
    record.receipt = numbering::next(turn, &LAST_RECEIPT, record);
    let Some(number) = record.receipt else { return };
    if let Some((_, TimelineEvent::Succeeded { receipt })) =
        record.timeline.iter_mut().rfind(|(_, event)| matches!(event, TimelineEvent::Succeeded { .. }))
    {
        *receipt = number;
    }
    store_text(turn, record);
    if !record.is_erased {
        turn.effect(mail_key(payment), &Effect::MailReceipt { payment });
    }
}
