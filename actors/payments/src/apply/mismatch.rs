//! Handles a capture whose amount, currency or mode does not match the request. It is refunded in full, staff
//! are alerted, and the reservation can be paid again.

use contracts::payments::{Failure, IntentSnapshot, RefundReason};
use domain::{Money, RefundId};

use super::{fail, refund};
use crate::Turn;
use crate::state::{Record, Stage, TimelineEvent};

/// `record` has an amount, is open or has failed, and its intent succeeded.
pub(super) fn refund_all(turn: &mut Turn<'_>, mut record: Record, expected: Money, intent: &IntentSnapshot) {
    let reservation = record.reservation;
    let payment = record.id;
    let now = turn.now();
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
    if was_open {
        fail::report(turn, reservation, payment);
    }
    let id = RefundId(turn.fresh_id(payment.slot()));
    refund::begin(turn, record, id, captured.amount, RefundReason::BankMismatch);
}
