//! Abandons an open payment: its intent is cancelled at the bank.

use contracts::payments::{CancelPayment, Refusal};

use super::{fail, require_version, save};
use crate::state::{PAYMENTS, Stage, TimelineEvent};
use crate::{Effect, Turn};

/// Sent by a guest who wants to use another card, or by `reservations` when the hold has ended.
#[group::handler]
fn cancel_payment(turn: &mut Turn<'_>, request: &CancelPayment) -> Result<(), Refusal> {
    let payment = request.payment;
    let hold_ended = turn.caller().as_service() == Some("reservations");
    // This group has lost the payment. Reconciliation restores it if the bank has its intent.
    if hold_ended && !turn.has(&PAYMENTS, &payment) {
        return Ok(());
    }
    let record = turn.get(&PAYMENTS, &payment).filter(|record| record.is_visible_to(turn.caller()));
    let mut record = record.ok_or(Refusal::NoSuchPayment)?;
    require_version(&record, request.expect)?;
    let code = if hold_ended { "reservation_not_held" } else { "cancelled" };
    match record.stage {
        // The success event is already on its way to `reservations`, which will accept or refund the payment.
        Stage::Succeeded | Stage::CardSaved if hold_ended => {}
        Stage::Succeeded | Stage::CardSaved => return Err(Refusal::AlreadyPaid(payment)),
        Stage::Failed | Stage::Mismatched => {}
        // Nothing can have been charged. An intent that is reported later is cancelled.
        Stage::Creating => fail::fail(turn, record, code),
        Stage::Confirming | Stage::Action | Stage::Waiting if record.cancelling.is_some() => {}
        // The effect runs after the confirming effect, and reports the intent's state whether or not it could
        // cancel it.
        Stage::Confirming | Stage::Action | Stage::Waiting => {
            record.cancelling = Some(code.to_owned());
            record.record(turn.now(), TimelineEvent::CancelRequested);
            if let Some(intent) = record.intent.clone() {
                turn.effect(payment.0, &Effect::Cancel { payment, intent });
            }
            save(turn, &record);
        }
    }
    Ok(())
}
