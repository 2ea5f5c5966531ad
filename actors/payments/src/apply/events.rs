//! Reports changes of payments and refunds to the feed of events, and new refunds to the security log.

use contracts::events::{
    Change, EventObject, EventType, PaymentChange, Publish, RecordSecurityEntry, RefundChange, SecurityKind,
};
use contracts::payments::{Dispute, DisputeStatus, PaymentStatus, RefundStatus};
use domain::RefundId;

use crate::Turn;
use crate::state::{PAYMENTS, Record, RefundRow};

/// Publishes the differences between `record` and the stored payment.
pub(super) fn publish(turn: &mut Turn<'_>, record: &Record) {
    let before = turn.get(&PAYMENTS, &record.id);
    // No money moves with an import.
    if record.is_imported && before.is_none() {
        return;
    }
    let refund_before = |refund: &RefundRow| {
        let mut known = before.iter().flat_map(|before| &before.refunds);
        known.find(|known| known.id == refund.id).map(|known| known.status)
    };
    let disputes = before.as_ref().map_or(&[][..], |before| before.disputes.as_slice());
    let of_disputes = record.disputes.iter().enumerate();
    let of_disputes = of_disputes.flat_map(|(index, now)| dispute_events(disputes.get(index), now));
    let kinds = payment_events(before.as_ref(), record).into_iter().chain(of_disputes).flatten();
    let mut changes: Vec<Change> = kinds.map(|kind| of_payment(kind, record)).collect();
    for refund in &record.refunds {
        if refund_before(refund).is_none() {
            audit(turn, SecurityKind::RefundCreated, record, refund.id);
        }
        let kinds = refund_events(refund_before(refund), refund.status);
        changes.extend(kinds.into_iter().flatten().filter_map(|kind| of_refund(kind, record, refund)));
    }
    if !changes.is_empty() {
        // A payment gets its mode when it reaches the bank.
        let mode = record.mode.or_else(|| turn.get(&crate::state::BANK, &0));
        let is_test = mode.is_some_and(contracts::payments::BankMode::is_test);
        turn.emit(record.id.0, Publish { changes, at: turn.now(), is_test });
    }
}

/// Records an outgoing refund in the security log.
pub(super) fn audit(turn: &mut Turn<'_>, kind: SecurityKind, record: &Record, refund: RefundId) {
    let entry = RecordSecurityEntry::new(kind, turn.caller(), turn.now());
    let minor = record.refunds.iter().find(|row| row.id == refund).map(|row| row.amount);
    let amount = minor.zip(record.currency()).map(|(minor, currency)| domain::Money::new(minor, currency));
    let refund = Some((record.id, refund));
    turn.audit(record.id.0, RecordSecurityEntry { refund, amount, hotel: record.hotel(), ..entry });
}
fn payment_events(before: Option<&Record>, now: &Record) -> [Option<EventType>; 2] {
    use PaymentStatus::{Failed, PartiallyRefunded, Processing, Refunded, RequiresAction, Succeeded, Voided};
    let changed = match (before.map(Record::status), now.status()) {
        (None, Processing) => None,
        (Some(old), new) if old == new => {
            (before.map(Record::refunded) != Some(now.refunded())).then_some(EventType::PaymentUpdated)
        }
        (_, RequiresAction) => Some(EventType::PaymentRequiresAction),
        (_, Failed) => Some(EventType::PaymentFailed),
        // A refund has failed after it had succeeded. No new money was received.
        (Some(PartiallyRefunded | Refunded), Succeeded) => Some(EventType::PaymentUpdated),
        (_, Succeeded) => Some(EventType::PaymentSucceeded),
        (_, Processing | PartiallyRefunded | Refunded | Voided) => Some(EventType::PaymentUpdated),
    };
    [before.is_none().then_some(EventType::PaymentCreated), changed]
}

fn dispute_events(before: Option<&Dispute>, now: &Dispute) -> [Option<EventType>; 2] {
    let changed = match (before.map(|before| before.state.status), now.state.status) {
        _ if before == Some(now) => None,
        (Some(old), new) if old == new => Some(EventType::PaymentDisputeUpdated),
        (_, DisputeStatus::Won) => Some(EventType::PaymentDisputeWon),
        (_, DisputeStatus::Lost) => Some(EventType::PaymentDisputeLost),
        (old, _) => old.map(|_| EventType::PaymentDisputeUpdated),
    };
    [before.is_none().then_some(EventType::PaymentDisputed), changed]
}

fn refund_events(before: Option<RefundStatus>, now: RefundStatus) -> [Option<EventType>; 2] {
    let created = before.is_none().then_some(EventType::RefundCreated);
    let settled = match now {
        _ if before == Some(now) => None,
        RefundStatus::Pending => None,
        RefundStatus::Succeeded => Some(EventType::RefundSucceeded),
        RefundStatus::Failed => Some(EventType::RefundFailed),
    };
    [created, settled]
}

fn of_payment(kind: EventType, record: &Record) -> Change {
    let payment = PaymentChange {
        id: record.id,
        version: record.version,
        status: record.status(),
        reservation: record.reservation,
        hotel: record.hotel(),
        amount: if record.unmatched { record.captured_amount() } else { record.amount() },
        refunded: record.refunded(),
        failure: record.failure.as_ref().map(|failure| failure.code.clone()),
        owners: owners(record),
        created_at: record.created_at,
        hotel_method: record.hotel_method,
        invoice: record.invoice,
        bank_reference: record.intent.clone(),
    };
    Change { kind, object: EventObject::Payment(Box::new(payment)) }
}

fn of_refund(kind: EventType, record: &Record, refund: &RefundRow) -> Option<Change> {
    let refund = RefundChange {
        id: refund.id,
        status: refund.status,
        amount: domain::Money::new(refund.amount, record.currency()?),
        payment: record.id,
        reservation: record.reservation,
        hotel: record.hotel(),
        owners: owners(record),
        created_at: refund.created_at,
    };
    Some(Change { kind, object: EventObject::Refund(Box::new(refund)) })
}

/// The payer, plus the booker unless the payment belongs to another guest.
fn owners(record: &Record) -> Vec<String> {
    let mut owners = vec![record.owner.clone()];
    let booker = record.reservation_owner().filter(|_| !record.is_of_other_guest());
    owners.extend(booker.filter(|owner| *owner != record.owner).map(str::to_owned));
    owners
}
