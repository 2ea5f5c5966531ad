//! Checkout Sessions: a page of the bank on which a guest pays, or saves a card. A session stays open after a failed attempt.
//!
//! Sources: <https://docs.stripe.com/api/checkout/sessions>,
//! <https://docs.stripe.com/changelog/2022-08-01/deferred-paymentintent-checkout-session>.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use store::Fault;

use crate::database::{Transaction, now_secs, random_id};
use crate::form::Form;
use crate::intent_json::error_json;
use crate::intents::{self, Intent};
use crate::methods::{self, CARD, IDEAL};
use crate::response::{ApiResponse, ApiResult, invalid, invalid_param, not_found};
use crate::{accounts, attempts, page, saved_cards, webhooks};

/// The time for which a session can be open, in seconds.
const OPEN_SECS: std::ops::RangeInclusive<u64> = 30 * 60..=24 * 3600;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Status {
    Open,
    Complete,
    Expired,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Session {
    id: String,
    status: Status,
    /// A PaymentIntent exists only from the first attempt on. Until then this is its draft.
    pub intent: Intent,
    has_intent: bool,
    /// The name of the line item.
    pub product: Option<String>,
    success_url: String,
    pub cancel_url: Option<String>,
    metadata: BTreeMap<String, String>,
    created: u64,
    expires_at: u64,
}

/// `POST /v1/checkout/sessions`, with one line item that has its own price.
pub(crate) fn create(tx: &mut Transaction<'_>, form: &Form, base: &str) -> ApiResult {
    let (data, price) = match form.get("mode") {
        Some("setup") => (form.within("setup_intent_data"), None),
        Some("payment") => {
            (form.within("payment_intent_data"), Some(form.within("line_items[0][price_data]")))
        }
        _ => return Ok(invalid_param("mode", "The sandbox bank has the modes payment and setup.")),
    };
    let card_usage = form.get("payment_method_options[card][setup_future_usage]");
    let draft = match &price {
        Some(_) if form.get("line_items[0][quantity]") != Some("1") => {
            return Ok(invalid_param("line_items", "The sandbox bank takes one item."));
        }
        Some(price) => intents::price(price, "unit_amount").map(|(amount, currency)| Intent {
            usage: data.get("setup_future_usage").or(card_usage).map(str::to_owned),
            ..Intent::new(&data, amount, currency)
        }),
        None if form.get("currency").is_none() => Err(invalid_param("currency", "Missing required param.")),
        None => Ok(Intent::of_setup(&data)),
    };
    let draft = match draft {
        Ok(draft) => draft,
        Err(refusal) => return Ok(refusal),
    };
    let Some(success_url) = form.get("success_url") else {
        return Ok(invalid_param("success_url", "Missing required param."));
    };
    let created = now_secs();
    let expires_at = form.get("expires_at").map_or(Some(created + OPEN_SECS.end()), |at| at.parse().ok());
    let Some(expires_at) = expires_at.filter(|at| OPEN_SECS.contains(&at.saturating_sub(created))) else {
        return Ok(invalid_param("expires_at", "It must be 30 minutes to 24 hours from now."));
    };
    if let Some(refusal) = saved_cards::check(tx, form, form.get("customer"))? {
        return Ok(refusal);
    }
    let takes_ideal = draft.currency == "eur"
        && !draft.is_manual
        && data.get("setup_future_usage").is_none()
        && accounts::has(tx, IDEAL)?;
    let allowed = form.values("allowed_payment_method_types");
    let eligible = [Some(CARD), takes_ideal.then_some(IDEAL)].into_iter().flatten();
    let kinds: Vec<_> = eligible.filter(|kind| allowed.is_empty() || allowed.contains(kind)).collect();
    if kinds.is_empty() {
        return Ok(invalid("No valid payment method types for this Checkout Session."));
    }
    let id = random_id("cs_test_");
    let mut session = Session {
        intent: Intent {
            customer: form.get("customer").map(str::to_owned),
            return_url: Some(page_url(&id, base)),
            session: Some(id.clone()),
            method_kinds: kinds.into_iter().map(str::to_owned).collect(),
            ..draft
        },
        id,
        status: Status::Open,
        has_intent: price.is_none(),
        product: price.and_then(|price| price.get("product_data[name]").map(str::to_owned)),
        success_url: success_url.to_owned(),
        cancel_url: form.get("cancel_url").map(str::to_owned),
        metadata: form.map("metadata"),
        created,
        expires_at,
    };
    if session.has_intent {
        intents::add(tx, &mut session.intent)?;
    }
    save(tx, &session);
    Ok(ApiResponse::ok(to_json(&session, base)))
}

/// `GET /v1/checkout/sessions/{id}`.
pub(crate) fn retrieve(tx: &mut Transaction<'_>, id: &str, base: &str) -> ApiResult {
    Ok(find(tx, id, base)?.map_or_else(unknown, |session| ApiResponse::ok(to_json(&session, base))))
}

/// `POST /v1/checkout/sessions/{id}/expire`.
pub(crate) fn expire(tx: &mut Transaction<'_>, id: &str, base: &str) -> ApiResult {
    let Some(mut session) = find(tx, id, base)? else { return Ok(unknown()) };
    if session.status != Status::Open {
        return Ok(invalid("Only a Checkout Session that is open can be expired."));
    }
    end(tx, &mut session, Status::Expired, base)?;
    Ok(ApiResponse::ok(to_json(&session, base)))
}

/// The hosted page. With a form, the guest has pressed one of its buttons.
pub(crate) fn visit(tx: &mut Transaction<'_>, id: &str, form: Option<&Form>, base: &str) -> ApiResult {
    tx.act_for_owner_of(id)?;
    let mut session = match find(tx, id, base)? {
        Some(session @ Session { status: Status::Open, .. }) => session,
        Some(Session { status: Status::Complete, success_url, .. }) => {
            return Ok(page::redirect(&success_url.replace("{CHECKOUT_SESSION_ID}", id)));
        }
        ended => return Ok(page::expired(ended.and_then(|session| session.cancel_url).as_deref())),
    };
    let is_offered =
        |form: &&Form| session.intent.method_kinds.iter().any(|kind| form.get("type") == Some(kind));
    let Some(form) = form.filter(is_offered) else {
        let error = session.intent.failure.map(|failure| error_json(&session.intent, failure));
        return Ok(page::checkout(&session, error.as_ref().and_then(|error| error["message"].as_str())));
    };
    let method = methods::create(tx, form)?.into_json();
    let Some(method) = method["id"].as_str() else {
        return Ok(page::checkout(&session, method["error"]["message"].as_str()));
    };
    if !std::mem::replace(&mut session.has_intent, true) {
        intents::add(tx, &mut session.intent)?;
        save(tx, &session);
    }
    let mut intent = Intent { payment_method: Some(method.to_owned()), action: None, ..session.intent };
    let answer = attempts::confirm_now(tx, &mut intent, &Form::default(), base)?.into_json();
    let at_bank = answer["next_action"]["redirect_to_url"]["url"].as_str();
    Ok(page::redirect(at_bank.unwrap_or(&page_url(id, base))))
}

/// Completes the session of an intent that has got its money, or its card.
pub(crate) fn complete(tx: &mut Transaction<'_>, intent: &Intent, base: &str) -> Result<(), Fault> {
    let Some(id) = &intent.session else { return Ok(()) };
    match tx.get::<Session>(&format!("session/{id}"))? {
        Some(session) if session.status == Status::Open => {
            end(tx, &mut Session { intent: intent.clone(), ..session }, Status::Complete, base)
        }
        _ => Ok(()),
    }
}

/// The session with the present state of its intent. The bank has no timers, so a session expires when it is read.
fn find(tx: &mut Transaction<'_>, id: &str, base: &str) -> Result<Option<Session>, Fault> {
    let Some(mut session) = tx.get::<Session>(&format!("session/{id}"))? else { return Ok(None) };
    session.intent = intents::find(tx, &session.intent.id)?.unwrap_or(session.intent);
    if session.status == Status::Open && session.expires_at <= now_secs() {
        end(tx, &mut session, Status::Expired, base)?;
    }
    Ok(Some(session))
}

fn end(tx: &mut Transaction<'_>, session: &mut Session, status: Status, base: &str) -> Result<(), Fault> {
    session.status = status;
    if status == Status::Expired && session.has_intent {
        intents::end(tx, &mut session.intent, true, base)?;
    }
    save(tx, session);
    let kind =
        if status == Status::Expired { "checkout.session.expired" } else { "checkout.session.completed" };
    webhooks::enqueue(tx, kind, &to_json(session, base))
}

fn save(tx: &mut Transaction<'_>, session: &Session) {
    tx.put(&format!("session/{}", session.id), session);
}

fn unknown() -> ApiResponse {
    not_found(404, "checkout.session", "session")
}

fn page_url(id: &str, base: &str) -> String {
    format!("{base}/checkout/{id}")
}

fn to_json(session: &Session, base: &str) -> Value {
    let intent = &session.intent;
    let is_setup = intent.is_setup();
    let payment_status = match intent.received() {
        _ if is_setup => "no_payment_required",
        0 => "unpaid",
        _ => "paid",
    };
    json!({
        "id": session.id,
        "object": "checkout.session",
        "amount_total": (!is_setup).then_some(intent.amount),
        "cancel_url": session.cancel_url,
        "created": session.created,
        "currency": (!is_setup).then_some(&intent.currency),
        "customer": intent.customer,
        "expires_at": session.expires_at,
        "livemode": false,
        "metadata": session.metadata,
        "mode": if is_setup { "setup" } else { "payment" },
        "payment_intent": (session.has_intent && !is_setup).then_some(&intent.id),
        "payment_method_types": intent.method_kinds,
        "payment_status": payment_status,
        "setup_intent": is_setup.then_some(&intent.id),
        "status": session.status,
        "success_url": session.success_url,
        "url": (session.status == Status::Open).then(|| page_url(&session.id, base)),
    })
}
