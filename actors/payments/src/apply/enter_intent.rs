//! Restores a payment from its intent at the bank, after this group has lost log entries.

use contracts::payments::{EnterIntent, EnterSavedCard, Failure, FindingKind, IntentState};
use contracts::reservations::PaymentFailed;

use super::{check, finding, intent_reported, lost_booking, save, succeed, unmatched};
use crate::state::{BANK, FINDINGS, PAYMENTS, Record, Stage, TimelineEvent};
use crate::{Effect, Turn};

#[group::handler]
fn enter_intent(turn: &mut Turn<'_>, request: EnterIntent) {
    if !super::account::may_enter(turn, &request) {
        return;
    }
    let EnterIntent {
        payment,
        reservation,
        intent,
        mode,
        payable,
        created_at,
        hotel,
        address,
        account,
        booked,
    } = request;
    // The bank mode has changed since the intent was read.
    if turn.get(&BANK, &0).is_some_and(|bank| bank != mode) {
        return;
    }
    let is_charged = intent.state == IntentState::Succeeded;
    let awaits_guest = matches!(intent.state, IntentState::RequiresAction { .. });
    let mut record = match turn.get(&PAYMENTS, &payment) {
        None => {
            let owner = payable.as_ref().map(|payable| payable.owner.clone()).unwrap_or_default();
            Record::new(payment, reservation, owner, created_at)
        }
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
            return finding::found(turn, &record, FindingKind::ChargedTwice);
        }
        // The payment failed before its intent was recorded.
        Some(record) => record,
    };
    let id = intent.intent.clone();
    record.intent = Some(id.clone());
    (record.mode, record.account) = (Some(mode), account);
    record.payable = record.payable.or(payable);
    record.hotel_at_bank = hotel;
    record.address_at_bank = address;
    record.rooms_at_bank = booked;
    // The payment counts as failed until the bank reports another outcome.
    record.stage = Stage::Failed;
    record.failure = Some(Failure { code: "bank_unavailable".to_owned() });
    record.record(turn.now(), TimelineEvent::EnteredAgain);
    turn.put(&BANK, &0, &mode);
    if is_charged {
        let amount =
            record.amount().filter(|amount| intent_reported::matches_payment(&record, *amount, &intent));
        let Some(amount) = amount else { return unmatched::captured(turn, record, &intent) };
        record.method = intent.method.or(record.method);
        record.card = intent.card;
        succeed::issue_receipt(turn, &mut record, amount);
        save(turn, &record);
        finding::found(turn, &record, FindingKind::PaymentLost);
        // Not `PaymentSucceeded`, to which `reservations` would respond with a refund if the payment is not
        // due.
        finding::send(turn, &record);
    } else {
        // Nobody is waiting for this payment any more, so let the guest use another card.
        save(turn, &record);
        turn.emit(reservation.0, PaymentFailed { reservation, payment, needs_authentication: false });
        turn.effect(payment.0, &Effect::Cancel { payment, intent: id });
    }
}

/// Restores a saved card. If only the payment was lost, the card stays usable. If the booking was lost, it is
/// reported to staff, as for a paid booking.
#[group::handler]
fn enter_saved_card(turn: &mut Turn<'_>, request: EnterSavedCard) {
    if !super::account::may_enter(turn, &request.found) {
        return;
    }
    let EnterIntent {
        payment,
        reservation,
        intent,
        mode,
        payable,
        created_at,
        hotel,
        address,
        account,
        booked,
    } = request.found;
    let owner = payable.as_ref().map(|payable| payable.owner.clone()).unwrap_or_default();
    let mut record =
        turn.get(&PAYMENTS, &payment).unwrap_or_else(|| Record::new(payment, reservation, owner, created_at));
    let is_in_progress = record.stage.is_open() && turn.has(&PAYMENTS, &payment);
    if is_in_progress || turn.get(&BANK, &0).is_some_and(|bank| bank != mode) {
        return;
    }
    if record.stage != Stage::CardSaved && record.intent.as_ref() != Some(&intent.intent) {
        (record.intent, record.card, record.method) = (Some(intent.intent), intent.card, intent.method);
        (record.stage, record.failure, record.succeeded_at) = (Stage::CardSaved, None, Some(created_at));
        (record.mode, record.hotel_at_bank, record.address_at_bank) = (Some(mode), hotel, address);
        record.account = account;
        record.rooms_at_bank = booked;
        record.payable = record.payable.or(payable);
        record.record(turn.now(), TimelineEvent::EnteredAgain);
        turn.put(&BANK, &0, &mode);
        save(turn, &record);
    }
    if request.is_booking_lost && !turn.has(&FINDINGS, &payment) {
        finding::found(turn, &record, FindingKind::BookingLost);
        lost_booking::hold_rooms(turn, record.reservation);
    }
}
