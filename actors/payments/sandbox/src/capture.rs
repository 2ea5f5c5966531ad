//! Pre-authorisations: an intent with `capture_method=manual` holds its amount until it is captured, cancelled or expires.
//!
//! Source: <https://docs.stripe.com/payments/place-a-hold-on-a-payment-method>.

use store::Fault;

use crate::attempts;
use crate::database::{Transaction, now_secs};
use crate::form::Form;
use crate::intent_json::unexpected;
use crate::intents::{self, Intent, Status};
use crate::response::{ApiResult, invalid_param, not_found, refused};

/// The time for which a card's issuer holds the amount, in seconds.
pub(crate) const HOLD_SECS: u64 = 7 * 24 * 3600;

/// `POST /v1/payment_intents/{id}/capture`. The rest of the amount is released, and is no refund.
pub(crate) fn capture(tx: &mut Transaction<'_>, id: &str, form: &Form, base: &str) -> ApiResult {
    let Some(mut intent) = current(tx, id, base)? else {
        return Ok(not_found(404, "payment_intent", "intent"));
    };
    if intent.status != Status::RequiresCapture {
        return Ok(unexpected(&intent, "capture", base));
    }
    let amount = match form.integer("amount_to_capture").unwrap_or(Ok(intent.amount)) {
        Ok(amount) if amount > intent.amount => {
            return Ok(refused("amount_too_large", "The amount is greater than the authorised one."));
        }
        Ok(amount @ 1..) => amount,
        _ => return Ok(invalid_param("amount_to_capture", "Invalid positive integer.")),
    };
    if let Some(refusal) = intents::indivisible(amount, &intent.currency) {
        return Ok(refusal);
    }
    intent.shortfall = intent.amount - amount;
    attempts::succeed(tx, &mut intent, base)?;
    intents::response(tx, &intent, form, base)
}

/// `POST /_sandbox/payment_intents/{id}/expire`: the hold's time is over. Stripe has no such operation.
pub(crate) fn expire(tx: &mut Transaction<'_>, id: &str, base: &str) -> ApiResult {
    let Some(mut intent) = intents::find(tx, id)?.filter(|intent| intent.status == Status::RequiresCapture)
    else {
        return Ok(not_found(404, "uncaptured payment_intent", "intent"));
    };
    intents::end(tx, &mut intent, true, base)?;
    intents::response(tx, &intent, &Form::default(), base)
}

/// An intent. The bank has no timers, so a hold expires when it is read.
pub(crate) fn current(tx: &mut Transaction<'_>, id: &str, base: &str) -> Result<Option<Intent>, Fault> {
    let Some(mut intent) = intents::find(tx, id)? else { return Ok(None) };
    if intent.status == Status::RequiresCapture && intent.capture_before.is_some_and(|at| at <= now_secs()) {
        intents::end(tx, &mut intent, true, base)?;
    }
    Ok(Some(intent))
}
