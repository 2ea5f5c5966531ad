//! Retrieving the intent of a payment from the bank: by a timer, after a bank event, or when the guest returns.

use contracts::payments::{GuestReturned, Refusal};
use domain::PaymentId;
use protocol::Timestamp;

use super::save;
use crate::state::{PAYMENTS, Record, Stage};
use crate::{Effect, Timer};
use crate::{Turn, limits};

/// The guest returned from 3-D Secure.
#[group::handler]
fn guest_returned(turn: &mut Turn<'_>, request: &GuestReturned) -> Result<(), Refusal> {
    let record = turn.get(&PAYMENTS, &request.payment).filter(|record| record.is_visible_to(turn.caller()));
    let record = record.ok_or(Refusal::NoSuchPayment)?;
    if is_useful(record.stage) {
        retrieve(turn, record);
    }
    Ok(())
}

/// Timer: polls the intent in case a webhook was lost.
pub(super) fn recheck(turn: &mut Turn<'_>, payment: PaymentId) {
    let Some(mut record) = turn.get(&PAYMENTS, &payment) else { return };
    if record.stage.is_open() && is_useful(record.stage) {
        schedule(turn, &mut record);
        retrieve(turn, record);
    }
}

/// Whether a retrieval is useful at this stage. In earlier stages the effect that creates or confirms the intent reports its
/// state anyway. An intent of a failed payment may have succeeded after all.
pub(super) fn is_useful(stage: Stage) -> bool {
    match stage {
        Stage::Action | Stage::Waiting | Stage::Failed => true,
        Stage::Creating | Stage::Confirming | Stage::Succeeded | Stage::Mismatched | Stage::CardSaved => {
            false
        }
    }
}

/// Schedules the next retrieval, with exponential backoff.
pub(super) fn schedule(turn: &mut Turn<'_>, record: &mut Record) {
    turn.schedule(next_at(turn, &mut record.rechecks), Timer::Recheck(record.id));
}

/// The time of the retrieval that follows so many `rechecks`. It is counted.
pub(super) fn next_at(turn: &Turn<'_>, rechecks: &mut u32) -> Timestamp {
    let pause = limits::RECHECK_SECS << (*rechecks).min(16);
    *rechecks += 1;
    turn.now().plus_secs(pause.min(limits::RECHECK_SECS_MAX))
}

/// Retrieves the intent, or repeats the cancellation if the payment is being cancelled. If a retrieval is
/// already running, another is queued, because the first result may predate the event.
pub(super) fn retrieve(turn: &mut Turn<'_>, mut record: Record) {
    if let Some(intent) = record.intent.clone() {
        if record.stage.is_open() && record.cancelling.is_some() {
            turn.effect(record.id.0, &Effect::Cancel { payment: record.id, intent });
        } else if record.checking {
            record.check_again = true;
        } else {
            record.checking = true;
            turn.effect(record.id.0, &Effect::Check { payment: record.id, intent });
        }
    }
    save(turn, &record);
}

/// Ends a retrieval, and starts the next if one was queued.
pub(super) fn completed(turn: &mut Turn<'_>, record: &mut Record) {
    record.checking = false;
    if std::mem::take(&mut record.check_again)
        && let Some(intent) = record.intent.clone()
    {
        record.checking = true;
        turn.effect(record.id.0, &Effect::Check { payment: record.id, intent });
    }
}
