//! PaymentIntents and SetupIntents: `requires_payment_method` → `requires_confirmation` → `requires_action` → `succeeded`, or `canceled`.
//! A pre-authorisation has `requires_capture` before `succeeded`.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::json;
use store::Fault;

use crate::attempts::confirm_now;
use crate::cards::Decline;
use crate::charges;
use crate::currencies;
use crate::database::{Transaction, now_secs, random_id};
use crate::form::Form;
use crate::intent_json::{to_json, unexpected};
use crate::lists::{self, Listed};
use crate::response::{ApiResponse, ApiResult, invalid, invalid_param, not_found};
use crate::{capture, methods, saved_cards, webhooks};

/// The names of the lists.
pub(crate) const PAYMENTS: &str = "intent";
pub(crate) const SETUPS: &str = "setup";

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, strum::IntoStaticStr)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub(crate) enum Status {
    RequiresPaymentMethod,
    RequiresConfirmation,
    RequiresAction,
    Succeeded,
    Canceled,
    Processing,
    RequiresCapture,
}

/// Why the last attempt failed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum PaymentFailure {
    Declined(Decline),
    NotAuthenticated,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Intent {
    pub id: String,
    /// 0 for a SetupIntent.
    pub amount: i64,
    pub currency: String,
    pub status: Status,
    pub metadata: BTreeMap<String, String>,
    pub description: Option<String>,
    pub payment_method: Option<String>,
    pub client_secret: String,
    pub latest_charge: Option<String>,
    pub return_url: Option<String>,
    /// Part of the URL of the 3-D Secure page.
    pub action: Option<String>,
    #[serde(rename = "trouble")]
    pub failure: Option<PaymentFailure>,
    pub created: u64,
    pub canceled_at: Option<u64>,
    /// The number of its creation.
    #[serde(default)]
    pub sequence: u64,
    pub customer: Option<String>,
    /// `on_session` or `off_session`, if the card is to be saved.
    pub usage: Option<String>,
    /// The part of the amount that a success has not received.
    #[serde(default)]
    pub shortfall: i64,
    /// Whether its amount is only held until it is captured.
    #[serde(default)]
    pub is_manual: bool,
    pub capture_before: Option<u64>,
    /// Whether the bank has cancelled it.
    #[serde(default)]
    pub has_expired: bool,
    /// The Checkout Session that has created it.
    pub session: Option<String>,
    /// The types of payment methods that it takes.
    #[serde(default = "only_cards")]
    pub method_kinds: Vec<String>,
}

fn only_cards() -> Vec<String> {
    vec![methods::CARD.to_owned()]
}

impl Intent {
    /// An intent that is not [added](add) yet.
    pub fn new(form: &Form, amount: i64, currency: String) -> Self {
        let id = random_id(if amount == 0 { "seti_" } else { "pi_" });
        let text = |name| form.get(name).map(str::to_owned);
        let payment_method = text("payment_method");
        Self {
            client_secret: random_id(&format!("{id}_secret_")),
            id,
            amount,
            currency,
            status: if payment_method.is_some() {
                Status::RequiresConfirmation
            } else {
                Status::RequiresPaymentMethod
            },
            metadata: form.map("metadata"),
            description: text("description"),
            payment_method,
            latest_charge: None,
            return_url: None,
            action: None,
            failure: None,
            created: 0,
            canceled_at: None,
            sequence: 0,
            customer: text("customer"),
            usage: text("setup_future_usage"),
            shortfall: 0,
            is_manual: amount > 0 && form.get("capture_method") == Some("manual"),
            capture_before: None,
            has_expired: false,
            session: None,
            method_kinds: only_cards(),
        }
    }

    pub fn of_setup(form: &Form) -> Self {
        let usage = form.get("usage").unwrap_or("off_session").to_owned();
        Self { usage: Some(usage), ..Self::new(form, 0, String::new()) }
    }

    pub const fn is_setup(&self) -> bool {
        self.amount == 0
    }

    pub fn received(&self) -> i64 {
        if self.status == Status::Succeeded { self.amount - self.shortfall } else { 0 }
    }

    /// The name of its kind in responses and events.
    pub const fn object(&self) -> &'static str {
        if self.is_setup() { "setup_intent" } else { "payment_intent" }
    }
}

impl Listed for Intent {
    const KIND: &str = "intent";
    const URL: &str = "/v1/payment_intents";

    fn sequence(&self) -> u64 {
        self.sequence
    }

    fn created(&self) -> u64 {
        self.created
    }
}

/// `GET /v1/payment_intents` or `/v1/setup_intents`: newest first. The filter `customer` is for the former.
pub(crate) fn list(tx: &Transaction<'_>, kind: &str, form: &Form, base: &str) -> ApiResult {
    let list =
        form.get("customer").map_or_else(|| kind.to_owned(), |customer| format!("{kind}-of-{customer}"));
    lists::page::<Intent>(tx, &list, form, |intent| to_json(intent, base))
}

/// `POST /v1/payment_intents`.
pub(crate) fn create(tx: &mut Transaction<'_>, form: &Form, base: &str) -> ApiResult {
    match price(form, "amount") {
        Ok((amount, currency)) => insert(tx, Intent::new(form, amount, currency), form, base),
        Err(refusal) => Ok(refusal),
    }
}

/// `POST /v1/setup_intents`.
pub(crate) fn create_setup(tx: &mut Transaction<'_>, form: &Form, base: &str) -> ApiResult {
    insert(tx, Intent::of_setup(form), form, base)
}

/// The amount in the parameter `name` and its currency, if they can be charged.
pub(crate) fn price(form: &Form, name: &str) -> Result<(i64, String), ApiResponse> {
    let Some(Ok(amount)) = form.integer(name) else {
        return Err(invalid_param(name, &format!("Missing required param, or not an integer: {name}.")));
    };
    let currency = form.currency().ok_or_else(|| invalid_param("currency", "Invalid currency."))?;
    let beyond = beyond_limits(amount, &currency, currencies::AMOUNT_MAX);
    beyond.or_else(|| indivisible(amount, &currency)).map_or(Ok((amount, currency)), Err)
}

fn insert(tx: &mut Transaction<'_>, mut intent: Intent, form: &Form, base: &str) -> ApiResult {
    if let Some(refused) = saved_cards::check(tx, form, intent.customer.as_deref())? {
        return Ok(refused);
    }
    add(tx, &mut intent)?;
    if form.get("confirm") == Some("true") {
        return confirm_now(tx, &mut intent, form, base);
    }
    response(tx, &intent, form, base)
}

/// Stores a new intent.
pub(crate) fn add(tx: &mut Transaction<'_>, intent: &mut Intent) -> Result<(), Fault> {
    (intent.created, intent.sequence) = (now_secs(), tx.next()?);
    let kind = if intent.is_setup() { SETUPS } else { PAYMENTS };
    lists::append(tx, kind, &intent.id, intent);
    if let Some(customer) = &intent.customer {
        lists::append(tx, &format!("{kind}-of-{customer}"), &intent.id, intent);
    }
    save(tx, intent);
    Ok(())
}

/// The error for an amount that is too small or too large.
pub(crate) fn beyond_limits(amount: i64, currency: &str, max: i64) -> Option<ApiResponse> {
    let min = currencies::amount_min(currency);
    let (code, message) = if amount < min {
        ("amount_too_small", format!("Amount must be at least {}.", currencies::format(min, currency)))
    } else if amount > max {
        ("amount_too_large", format!("Amount must be no more than {}.", currencies::format(max, currency)))
    } else {
        return None;
    };
    Some(ApiResponse::error(
        400,
        json!({"type": "invalid_request_error", "code": code, "param": "amount", "message": message}),
    ))
}

/// The error for an amount that is not charged or refunded in this currency.
pub(crate) fn indivisible(amount: i64, currency: &str) -> Option<ApiResponse> {
    let increment = currencies::increment(currency);
    let message = format!("Amounts in {} must be evenly divisible by {increment}.", currency.to_uppercase());
    (amount % increment != 0).then(|| invalid_param("amount", &message))
}

/// `POST /v1/payment_intents/{id}/confirm`.
pub(crate) fn confirm(tx: &mut Transaction<'_>, id: &str, form: &Form, base: &str) -> ApiResult {
    let Some(mut intent) = find(tx, id)? else { return Ok(not_found(404, "payment_intent", "intent")) };
    if intent.session.is_some() {
        return Ok(of_session());
    }
    if let Some(refused) = saved_cards::check(tx, form, intent.customer.as_deref())? {
        return Ok(refused);
    }
    if let Some(method) = form.get("payment_method") {
        if intent.status == Status::RequiresPaymentMethod {
            intent.status = Status::RequiresConfirmation;
        }
        intent.payment_method = Some(method.to_owned());
    }
    if intent.status != Status::RequiresConfirmation {
        return Ok(unexpected(&intent, "confirm", base));
    }
    confirm_now(tx, &mut intent, form, base)
}

/// `GET /v1/payment_intents/{id}`.
pub(crate) fn retrieve(tx: &mut Transaction<'_>, id: &str, form: &Form, base: &str) -> ApiResult {
    match capture::current(tx, id, base)? {
        Some(intent) => response(tx, &intent, form, base),
        None => Ok(not_found(404, "payment_intent", "intent")),
    }
}

/// `POST /v1/payment_intents/{id}/cancel`.
pub(crate) fn cancel(tx: &mut Transaction<'_>, id: &str, form: &Form, base: &str) -> ApiResult {
    let Some(mut intent) = find(tx, id)? else { return Ok(not_found(404, "payment_intent", "intent")) };
    match intent.status {
        Status::Succeeded | Status::Canceled | Status::Processing => {
            return Ok(unexpected(&intent, "cancel", base));
        }
        Status::RequiresCapture => {}
        _ if intent.session.is_some() => return Ok(of_session()),
        Status::RequiresPaymentMethod | Status::RequiresConfirmation | Status::RequiresAction => {}
    }
    end(tx, &mut intent, false, base)?;
    response(tx, &intent, form, base)
}

/// Cancels an intent, at its merchant's request or because it has expired.
pub(crate) fn end(
    tx: &mut Transaction<'_>,
    intent: &mut Intent,
    has_expired: bool,
    base: &str,
) -> Result<(), Fault> {
    intent.status = Status::Canceled;
    intent.action = None;
    intent.canceled_at = Some(now_secs());
    intent.has_expired = has_expired;
    save(tx, intent);
    announce(tx, intent, "canceled", base)
}

fn of_session() -> ApiResponse {
    invalid("You cannot confirm or cancel the intent of a Checkout Session. Expire the session instead.")
}

pub(crate) fn find(tx: &Transaction<'_>, id: &str) -> Result<Option<Intent>, Fault> {
    tx.get(&format!("intent/{id}"))
}

pub(crate) fn save(tx: &mut Transaction<'_>, intent: &Intent) {
    tx.put(&format!("intent/{}", intent.id), intent);
}

pub(crate) fn announce(
    tx: &mut Transaction<'_>,
    intent: &Intent,
    event: &str,
    base: &str,
) -> Result<(), Fault> {
    webhooks::enqueue(tx, &format!("{}.{event}", intent.object()), &to_json(intent, base))
}

pub(crate) fn response(tx: &Transaction<'_>, intent: &Intent, form: &Form, base: &str) -> ApiResult {
    let mut value = to_json(intent, base);
    if form.lists("expand", "payment_method")
        && let Some(method) = methods::find_optional(tx, intent.payment_method.as_deref())?
    {
        value["payment_method"] = methods::to_json(&method);
    }
    if form.lists("expand", "latest_charge")
        && let Some(id) = &intent.latest_charge
        && let Some(charge) = tx.get(&format!("charge/{id}"))?
    {
        value["latest_charge"] = charges::to_json(&charge);
    }
    Ok(ApiResponse::ok(value))
}
