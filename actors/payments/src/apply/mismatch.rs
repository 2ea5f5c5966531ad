//! The bank captured another amount, another currency, or in another mode than was requested: all of it is refunded, staff is
//! alerted, and the reservation is free for another attempt.

use contracts::payments::{Failure, IntentSnapshot, RefundReason};
use contracts::reservations::PaymentFailed;
use domain::{Currency, Money, RefundId};

use super::{T, refund};
use crate::state::{OPEN, Record, Stage, TimelineEvent};

/// `record` has an amount, is open or has failed, and its intent succeeded.
pub(super) fn refund_all(turn: &mut T<'_>, mut record: Record, expected: Money, intent: &IntentSnapshot) {
    let (reservation, payment, now) = (record.reservation, record.id, turn.now());
    let currency = intent.currency.parse().unwrap_or(expected.currency);
    // The reported amount may not be valid in its currency. The refund is of the whole charge in any case.
    let captured = [intent.received, intent.amount].into_iter().find(|amount| *amount > 0);
    let captured = Money::new(captured.unwrap_or(expected.amount), currency);
    let was_open = record.stage.is_open();
    record.stage = Stage::Mismatched;
    record.redirect_url = None;
    record.failure = Some(Failure { code: "bank_mismatch".to_owned() });
    record.method = intent.method.clone().or(record.method);
    record.captured = captured.amount;
    record.mismatch = Some(captured);
    record.record(now, TimelineEvent::Mismatched { amount: captured });
    if turn.get(&OPEN, &reservation) == Some(payment) {
        turn.remove(&OPEN, &reservation);
    }
    if was_open {
        turn.emit(reservation.0, PaymentFailed { reservation, payment });
    }
    let id = RefundId(turn.fresh_id(payment.slot()));
    refund::begin(turn, record, id, captured.amount, RefundReason::BankMismatch, None);
}

/// `record` lacks an amount, because its reservation does not exist any more, and its intent succeeded: all of it is refunded.
/// Without a reservation, only the bank knows the amount.
pub(super) fn refund_without_booking(turn: &mut T<'_>, mut record: Record, intent: &IntentSnapshot) {
    let Some(currency) = intent.currency.parse::<Currency>().ok().filter(|_| intent.received > 0) else {
        return super::save(turn, &record);
    };
    let captured = Money::new(intent.received, currency);
    record.stage = Stage::Mismatched;
    record.failure = Some(Failure { code: "reservation_not_found".to_owned() });
    record.method = intent.method.clone().or(record.method);
    record.captured = captured.amount;
    record.mismatch = Some(captured);
    record.record(turn.now(), TimelineEvent::BookingLost { amount: captured });
    let id = RefundId(turn.fresh_id(record.id.slot()));
    refund::begin(turn, record, id, captured.amount, RefundReason::BookingLost, None);
}
