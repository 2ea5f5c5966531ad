//! Restores a payment from its intent at the bank, after this group has lost log entries.

use contracts::payments::{EnterIntent, EnterSavedCard, Failure, FindingKind, IntentSnapshot, IntentState};

use super::{check, fail, finding, intent_reported, lost_booking, save, succeed, unmatched};
use crate::state::{BANK, FINDINGS, PAYMENTS, Record, Stage, TimelineEvent};
use crate::{Effect, Turn};

#[group::handler]
fn enter_intent(turn: &mut Turn<'_>, request: EnterIntent) {
    if !may_enter(turn, &request) {
        return;
    }
    let EnterIntent { payment, reservation, ref intent, .. } = request;
    let is_charged = intent.state == IntentState::Succeeded;
    let awaits_guest = matches!(intent.state, IntentState::RequiresAction { .. });
    let mut record = match turn.get(&PAYMENTS, &payment) {
        None => new_record(&request),
        // The intent is known, but its success may have been missed.
        Some(record) if record.intent.as_ref() == Some(&intent.intent) => {
            if is_charged && check::is_useful(record.stage) {
                check::retrieve(turn, record);
            }
            return;
        }
        // The payment has two intents. Track the one that the guest can still authenticate, because no later
        // pass would list it.
        Some(record) if record.stage == Stage::Failed && awaits_guest => record,
        // An open payment is compared again once it has ended.
        Some(record) if record.stage.is_open() || !is_charged => return,
        Some(record) if record.captured > 0 => {
            return finding::raise(turn, &record, FindingKind::ChargedTwice);
        }
        // The payment failed before its intent was recorded.
        Some(record) => record,
    };
    let intent = restore(turn, &mut record, request);
    // The payment counts as failed until the bank reports another outcome.
    record.stage = Stage::Failed;
    record.failure = Some(Failure { code: "bank_unavailable".to_owned() });
    if is_charged {
        let amount =
            record.amount().filter(|amount| intent_reported::matches_payment(&record, *amount, &intent));
        let Some(amount) = amount else { return unmatched::captured(turn, record, &intent) };
        record.method = intent.method.or(record.method);
        record.card = intent.card;
        succeed::issue_receipt(turn, &mut record, amount);
        save(turn, &record);
        finding::raise(turn, &record, FindingKind::PaymentLost);
        // Not `PaymentSucceeded`, to which `reservations` would respond with a refund if the payment is not
        // due.
        finding::send(turn, &record);
    } else {
        // Nobody is waiting for this payment any more, so let the guest use another card.
        save(turn, &record);
        fail::report(turn, reservation, payment);
        turn.effect(payment.0, &Effect::Cancel { payment, intent: intent.intent });
    }
}

/// Restores a saved card. If only the payment was lost, the card stays usable. If the booking was lost, it is
/// reported to staff, as for a paid booking.
#[group::handler]
fn enter_saved_card(turn: &mut Turn<'_>, EnterSavedCard { found: request, is_booking_lost }: EnterSavedCard) {
    let payment = request.payment;
    let stored = turn.get(&PAYMENTS, &payment);
    let is_in_progress = stored.as_ref().is_some_and(|record| record.stage.is_open());
    if is_in_progress || !may_enter(turn, &request) {
        return;
    }
    let mut record = stored.unwrap_or_else(|| new_record(&request));
    if record.stage != Stage::CardSaved && record.intent.as_ref() != Some(&request.intent.intent) {
        (record.stage, record.failure, record.succeeded_at) =
            (Stage::CardSaved, None, Some(request.created_at));
        let intent = restore(turn, &mut record, request);
        (record.card, record.method) = (intent.card, intent.method);
        save(turn, &record);
    }
    if is_booking_lost && !turn.has(&FINDINGS, &payment) {
        finding::raise(turn, &record, FindingKind::BookingLost);
        lost_booking::hold_rooms(turn, record.reservation);
    }
}

/// The bank mode may have changed since the intent was read.
fn may_enter(turn: &Turn<'_>, request: &EnterIntent) -> bool {
    super::account::may_enter(turn, request) && turn.get(&BANK, &0).is_none_or(|bank| bank == request.mode)
}

fn new_record(request: &EnterIntent) -> Record {
    let owner = request.payable.as_ref().map(|payable| payable.owner.clone()).unwrap_or_default();
    Record::new(request.payment, request.reservation, owner, request.created_at)
}

/// Gives the payment its intent and the details from the bank. The caller sets its stage and saves it.
fn restore(turn: &mut Turn<'_>, record: &mut Record, request: EnterIntent) -> IntentSnapshot {
    record.intent = Some(request.intent.intent.clone());
    (record.mode, record.account) = (Some(request.mode), request.account);
    record.payable = record.payable.take().or(request.payable);
    record.hotel_at_bank = request.hotel;
    record.address_at_bank = request.address;
    record.rooms_at_bank = request.booked;
    record.record(turn.now(), TimelineEvent::EnteredAgain);
    turn.put(&BANK, &0, &request.mode);
    request.intent
}
