//! Further accounts, for hotels that have their own. The keys `sk_test_hotel_NAME` and `pk_test_hotel_NAME` are those of the account
//! `acct_NAME`, which exists as soon as it is named. `sk_test_hotel_NAME_2` and so on are more keys of the same one, and so are
//! those with `live` in place of `test`.
//!
//! An account has its own objects, lists, idempotency keys and webhook endpoints: see [`Transaction::act_for`].

use serde_json::{Value, json};
use store::Fault;

use crate::database::Transaction;
use crate::form::Form;
use crate::response::{ApiResponse, ApiResult, invalid_param, refused};
use crate::webhooks::WebhookTarget;

/// The member of a stored event that names its endpoint, unless that is the first account's.
const ENDPOINT: &str = "_endpoint";
/// The most endpoints of one account.
const ENDPOINTS_MAX: usize = 16;
/// The parameter that flags a card as taken by mail or phone.
pub(crate) const MOTO: &str = "payment_method_options[card][moto]";

/// The kind of a key.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum KeyKind {
    Secret,
    Publishable,
}

/// Has the transaction act for the account of a key, if it is a valid key of a further account.
pub(crate) fn enter(tx: &mut Transaction<'_>, key: Option<&str>) -> Result<Option<KeyKind>, Fault> {
    let key = key.unwrap_or_default();
    let (kind, rest) = match key.split_once("_test_hotel_").or_else(|| key.split_once("_live_hotel_")) {
        Some(("sk" | "rk", rest)) => (KeyKind::Secret, rest),
        Some(("pk", rest)) => (KeyKind::Publishable, rest),
        _ => return Ok(None),
    };
    let name = rest.split('_').next().unwrap_or_default();
    let is_plain = (1..=40).contains(&name.len()) && name.bytes().all(|byte| byte.is_ascii_alphanumeric());
    if !is_plain || tx.get::<bool>(&revoked_row(key))?.is_some() {
        return Ok(None);
    }
    tx.act_for(Some(name.to_owned()));
    Ok(Some(kind))
}

/// `GET /v1/account`.
pub(crate) fn retrieve(tx: &Transaction<'_>) -> ApiResult {
    // No name of a further account has an underscore.
    let id = format!("acct_{}", tx.account().unwrap_or("of_server"));
    if !has(tx, "read_account")? {
        return Ok(forbidden(&format!("read the account '{id}'")));
    }
    Ok(ApiResponse::ok(
        json!({"id": id, "object": "account", "charges_enabled": has(tx, "charges_enabled")?}),
    ))
}

/// `POST /_sandbox/account`: turns the account's features on or off.
pub(crate) fn set_features(tx: &mut Transaction<'_>, form: &Form) -> ApiResponse {
    for feature in ["charges_enabled", "read_account", "moto", "checkout", "ideal", "read_payouts"] {
        if let Some(value) = form.get(feature) {
            tx.put(&format!("feature/{feature}"), &(value == "true"));
        }
    }
    ApiResponse::ok(json!({"set": true}))
}

/// The error for creating or confirming an intent or a session, if that needs a feature which the account or the API lacks.
pub(crate) fn refusal(tx: &Transaction<'_>, key: &str, form: &Form) -> Result<Option<ApiResponse>, Fault> {
    if key.contains("_live_") && !has(tx, "charges_enabled")? {
        return Ok(Some(refused("testmode_charges_only", "This account is not activated.")));
    }
    if !form.values("payment_method_types").is_empty() {
        return Ok(Some(refused(
            "payment_method_types_no_longer_supported",
            "Use allowed_payment_method_types.",
        )));
    }
    let lacks_moto = form.get(MOTO).is_some() && !has(tx, "moto")?;
    Ok(lacks_moto.then(|| refused("parameter_unknown", &format!("Unknown parameter: {MOTO}"))))
}

/// The error for a path that a restricted key of the account may not use.
pub(crate) fn lacking_permission(tx: &Transaction<'_>, path: &[&str]) -> Result<Option<ApiResponse>, Fault> {
    Ok(match path {
        ["v1", "checkout", ..] if !has(tx, "checkout")? => Some(forbidden("use Checkout Sessions")),
        ["v1", "payouts" | "balance_transactions", ..] if !has(tx, "read_payouts")? => {
            Some(forbidden("read payouts"))
        }
        _ => None,
    })
}

fn forbidden(action: &str) -> ApiResponse {
    let message = format!("This key may not {action}.");
    ApiResponse::error(403, json!({"type": "invalid_request_error", "message": message}))
}

pub(crate) fn has(tx: &Transaction<'_>, feature: &str) -> Result<bool, Fault> {
    Ok(tx.get(&format!("feature/{feature}"))?.unwrap_or(true))
}

/// `DELETE /_sandbox/key`: revokes the key of the request for good.
pub(crate) fn revoke(tx: &mut Transaction<'_>, key: Option<&str>) -> ApiResponse {
    tx.put(&revoked_row(key.unwrap_or_default()), &true);
    ApiResponse::ok(json!({"revoked": true}))
}

/// `POST /v1/webhook_endpoints`. All endpoints of an account get all events, signed with `whsec_hotel_NAME`.
pub(crate) fn add_endpoint(tx: &mut Transaction<'_>, form: &Form) -> ApiResponse {
    let Some(url) = form.get("url") else { return invalid_param("url", "Missing required param: url.") };
    tx.put(&format!("endpoint/{url}"), &url);
    let secret = secret_of(tx.account().unwrap_or_default());
    ApiResponse::ok(json!({"object": "webhook_endpoint", "url": url, "secret": secret}))
}

/// The copies of an event that are stored for delivery: one for each endpoint of the transaction's account.
pub(crate) fn addressed(tx: &Transaction<'_>, event: Value) -> Result<Vec<Value>, Fault> {
    let Some(name) = tx.account() else { return Ok(vec![event]) };
    let copy = |(_, url): (String, String)| {
        let mut event = event.clone();
        event[ENDPOINT] = json!([url, secret_of(name)]);
        event
    };
    Ok(tx.list::<String>("endpoint/", ENDPOINTS_MAX)?.into_iter().map(copy).collect())
}

/// Removes the endpoint from a stored event of a further account.
pub(crate) fn take_endpoint(event: &mut Value) -> Option<WebhookTarget> {
    let endpoint = event.as_object_mut()?.remove(ENDPOINT)?;
    let (url, secret) = serde_json::from_value::<(String, String)>(endpoint).ok()?;
    Some(WebhookTarget { url, secret })
}

fn secret_of(name: &str) -> String {
    format!("whsec_hotel_{name}")
}

fn revoked_row(key: &str) -> String {
    format!("meta/revoked/{key}")
}
