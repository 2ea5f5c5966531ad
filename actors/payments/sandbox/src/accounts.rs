//! Further accounts, for hotels that have their own. The keys `sk_test_hotel_NAME` and `pk_test_hotel_NAME` are those of the account
//! `acct_NAME`, which exists as soon as it is named. `sk_test_hotel_NAME_2` and so on are more keys of the same one.
//!
//! An account has its own objects, lists, idempotency keys and webhook endpoints: see [`Transaction::act_for`].

use serde_json::{Value, json};
use store::Fault;

use crate::database::Transaction;
use crate::form::Form;
use crate::response::{ApiResponse, invalid_param};
use crate::webhooks::WebhookTarget;

/// The member of a stored event that names its endpoint, unless that is the first account's.
const ENDPOINT: &str = "_endpoint";
/// The most endpoints of one account.
const ENDPOINTS_MAX: usize = 16;

/// The kind of a key.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum KeyKind {
    Secret,
    Publishable,
}

/// Has the transaction act for the account of a key, if it is a valid key of a further account.
pub(crate) fn enter(tx: &mut Transaction<'_>, key: Option<&str>) -> Result<Option<KeyKind>, Fault> {
    let key = key.unwrap_or_default();
    let (kind, rest) = match key.split_once("_test_hotel_") {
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
pub(crate) fn retrieve(tx: &Transaction<'_>) -> ApiResponse {
    // No name of a further account has an underscore.
    ApiResponse::ok(
        json!({"id": format!("acct_{}", tx.account().unwrap_or("of_server")), "object": "account"}),
    )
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
