//! A bank event: triggers retrieval of the intent, its refunds or its disputes. An event about an unknown intent is stored for operators.

use contracts::payments::{BankAccountId, BankEvent, BankEventReply, RefundStatus};

use super::{check, refund};
use crate::state::{PARKED, PARKED_COUNT, PAYMENTS, Parked};
use crate::{Effect, Turn, limits};

fn bank_event(turn: &mut Turn<'_>, request: BankEvent) -> BankEventReply {
    let is_of_dispute = request.is_of_dispute();
    let BankEvent { event, kind, is_of_refund, payment, intent } = request;
    let record = payment.and_then(|payment| turn.get(&PAYMENTS, &payment));
    // If the payment has no intent yet, the report of its creation is pending, so the event's intent is accepted.
    let known =
        record.filter(|record| record.intent.is_none() || intent.is_none() || record.intent == intent);
    let Some(record) = known else {
        park(turn, event, Parked { kind, intent });
        return BankEventReply::Parked;
    };
    let payment = record.id;
    let intent = record.intent.clone();
    if is_of_refund {
        let open = record
            .refunds
            .iter()
            .filter(|row| row.status != RefundStatus::Failed && row.settled_otherwise.is_none());
        for id in open.map(|row| row.id).collect::<Vec<_>>() {
            refund::request_at_bank(turn, &record, id);
        }
        if let Some(intent) = intent.filter(|_| record.captured > 0) {
            turn.effect(payment.0, &Effect::FindRefunds { payment, intent });
        }
        return BankEventReply::Accepted;
    }
    if check::is_useful(record.stage) {
        check::retrieve(turn, record);
    }
    // This shares an ordering key with the effects that report the capture, so it runs after them.
    if let Some(intent) = intent.filter(|_| is_of_dispute) {
        turn.effect(payment.0, &Effect::FindDisputes { payment, intent });
    }
    BankEventReply::Accepted
}

/// Handles an event from the server's webhook. Payments in a hotel's own account are skipped: they have their
/// own webhook, even if it is the same Stripe account.
#[group::handler]
fn server_event(turn: &mut Turn<'_>, request: BankEvent) -> BankEventReply {
    let record = request.payment.and_then(|payment| turn.get(&PAYMENTS, &payment));
    if record.is_some_and(|record| record.account.is_some()) {
        return BankEventReply::Accepted;
    }
    find_charge(turn, &request, None);
    bank_event(turn, request)
}

/// Handles an event from a hotel's webhook. The hotel may use its account for other business, so unknown
/// events are not stored.
#[group::handler]
fn account_event(turn: &mut Turn<'_>, request: contracts::payments::AccountEvent) {
    let record = request.event.payment.and_then(|payment| turn.get(&PAYMENTS, &payment));
    if record.is_some_and(|record| record.account.as_ref() == Some(&request.account)) {
        bank_event(turn, request.event);
    } else if request.event.payment.is_some_and(|payment| payment.slot() == request.account.0.slot()) {
        find_charge(turn, &request.event, Some(request.account));
    }
}

/// Asks the bank about the charge of an unknown payment, which retention may have deleted as failed. Its other events move no money.
fn find_charge(turn: &mut Turn<'_>, event: &BankEvent, account: Option<BankAccountId>) {
    if let (Some(payment), Some(intent)) = (event.payment, &event.intent)
        && event.kind == "payment_intent.succeeded"
        && !turn.has(&PAYMENTS, &payment)
    {
        turn.effect(payment.0, &Effect::FindCharge { payment, intent: intent.clone(), account });
    }
}

fn park(turn: &mut Turn<'_>, event: String, parked: Parked) {
    let count = turn.get(&PARKED_COUNT, &0).unwrap_or_default();
    if count >= u64::from(limits::PARKED_MAX)
        && let Some((oldest, _)) = turn.first(&PARKED, 1).pop()
    {
        turn.remove(&PARKED, &oldest);
    }
    turn.put(&PARKED, &(turn.now(), event), &parked);
}
