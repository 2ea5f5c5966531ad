//! An attempt to pay an intent: its authentication, the issuer's answer, and its success or failure.

use store::Fault;

use crate::accounts::MOTO;
use crate::cards::{Behaviour, Decline};
use crate::database::{Transaction, now_secs, random_id};
use crate::form::Form;
use crate::intent_json::{error_json, to_json};
use crate::intents::{Intent, PaymentFailure, Status, announce, beyond_limits, find, response, save};
use crate::methods::{self, Method};
use crate::response::{ApiResponse, ApiResult, invalid, invalid_param};
use crate::{capture, charges, checkout, currencies, disputes, saved_cards};

/// The result of 3-D Secure. `None` if the intent does not require it.
pub(crate) fn authenticated(
    tx: &mut Transaction<'_>,
    id: &str,
    action: &str,
    success: bool,
    base: &str,
) -> Result<Option<Intent>, Fault> {
    awaiting(tx, id, action)?.map_or(Ok(None), |intent| decide(tx, intent, success, base))
}

/// Ends the authentication or the processing of an intent.
pub(crate) fn decide(
    tx: &mut Transaction<'_>,
    mut intent: Intent,
    success: bool,
    base: &str,
) -> Result<Option<Intent>, Fault> {
    let Some(method) = methods::find_optional(tx, intent.payment_method.as_deref())? else { return Ok(None) };
    intent.action = None;
    if success {
        let decline = method.card.behaviour.decline(intent.is_setup());
        charge(tx, &mut intent, &method, decline, base)?;
    } else {
        fail(tx, &mut intent, PaymentFailure::NotAuthenticated, base)?;
    }
    save(tx, &intent);
    Ok(Some(intent))
}

/// The intent of a 3-D Secure page.
pub(crate) fn awaiting(tx: &Transaction<'_>, id: &str, action: &str) -> Result<Option<Intent>, Fault> {
    let intent = find(tx, id)?;
    Ok(intent
        .filter(|intent| intent.status == Status::RequiresAction && intent.action.as_deref() == Some(action)))
}

pub(crate) fn confirm_now(
    tx: &mut Transaction<'_>,
    intent: &mut Intent,
    form: &Form,
    base: &str,
) -> ApiResult {
    let Some(method) = methods::find_optional(tx, intent.payment_method.as_deref())? else {
        return Ok(invalid("You cannot confirm this PaymentIntent: it has no payment method."));
    };
    if method.is_ideal && !intent.method_kinds.iter().any(|kind| kind == methods::IDEAL) {
        return Ok(invalid_param(
            "payment_method",
            "This intent does not allow the type of the PaymentMethod.",
        ));
    }
    if method.card.brand == "amex"
        && !intent.is_setup()
        && let Some(refused) = beyond_limits(intent.amount, &intent.currency, currencies::AMEX_AMOUNT_MAX)
    {
        return Ok(refused);
    }
    if let Some(url) = form.get("return_url") {
        intent.return_url = Some(url.to_owned());
    }
    intent.failure = None;
    let behaviour = method.card.behaviour;
    let is_away = form.get("off_session") == Some("true");
    let is_exempt = form.get(MOTO) == Some("true") || (is_away && saved_cards::is_exempt(&method));
    if behaviour == Behaviour::Processes {
        intent.status = Status::Processing;
        announce(tx, intent, "processing", base)?;
    } else if !behaviour.authenticates() || is_exempt {
        charge(tx, intent, &method, behaviour.decline(intent.is_setup()), base)?;
    } else if is_away {
        charge(tx, intent, &method, Some(Decline::AuthenticationRequired), base)?;
    } else {
        intent.status = Status::RequiresAction;
        intent.action = Some(random_id(""));
        announce(tx, intent, "requires_action", base)?;
    }
    save(tx, intent);
    let Some(failure) = intent.failure else { return response(tx, intent, form, base) };
    let mut error = error_json(intent, failure);
    error[intent.object()] = to_json(intent, base);
    Ok(ApiResponse::error(402, error))
}

fn charge(
    tx: &mut Transaction<'_>,
    intent: &mut Intent,
    method: &Method,
    decline: Option<Decline>,
    base: &str,
) -> Result<(), Fault> {
    intent.capture_before = (intent.is_manual && decline.is_none()).then(|| now_secs() + capture::HOLD_SECS);
    if !intent.is_setup() {
        intent.latest_charge = Some(charges::attempt(tx, intent, method, decline)?.id);
    }
    if let Some(decline) = decline {
        return fail(tx, intent, PaymentFailure::Declined(decline), base);
    }
    saved_cards::attach(tx, intent, method);
    if intent.is_manual {
        intent.status = Status::RequiresCapture;
        announce(tx, intent, "amount_capturable_updated", base)?;
    } else {
        intent.shortfall = i64::from(method.card.behaviour == Behaviour::PaysLess && !intent.is_setup());
        succeed(tx, intent, base)?;
    }
    checkout::complete(tx, intent, base)
}

/// Takes the money of an intent that was authorised.
pub(crate) fn succeed(tx: &mut Transaction<'_>, intent: &mut Intent, base: &str) -> Result<(), Fault> {
    intent.status = Status::Succeeded;
    save(tx, intent);
    charges::capture(tx, intent)?;
    announce(tx, intent, "succeeded", base)?;
    let behaviour =
        methods::find_optional(tx, intent.payment_method.as_deref())?.map(|method| method.card.behaviour);
    if let (Some(Behaviour::Disputed(claim, count)), false) = (behaviour, intent.is_setup()) {
        for _ in 0..count {
            disputes::open(tx, intent, intent.received(), claim)?;
        }
    }
    Ok(())
}

fn fail(
    tx: &mut Transaction<'_>,
    intent: &mut Intent,
    failure: PaymentFailure,
    base: &str,
) -> Result<(), Fault> {
    intent.status = Status::RequiresPaymentMethod;
    intent.payment_method = None;
    intent.failure = Some(failure);
    announce(tx, intent, if intent.is_setup() { "setup_failed" } else { "payment_failed" }, base)
}
