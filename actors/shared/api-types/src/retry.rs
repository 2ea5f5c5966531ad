//! Retries of operations that are not one command. Without an idempotency key, nothing is sent.

use contracts::reservations::KeepReply;
use edge::{ApiError, Problem, problem_types};
use group::{Call, Client, Failure, Replayed, Unavailable, Why};
use poem_openapi::types::{ParseFromJSON, ToJSON};
use protocol::Slot;

/// Keeps a value under the request's key, and returns the one that its first attempt has kept. For results that are read from the
/// state which the request changes. The value is small, and has no personal data.
///
/// # Errors
/// 409 if the key was used for another request; 503.
pub async fn first_value<T: ToJSON + ParseFromJSON>(
    client: &Client,
    call: &Call,
    slot: Slot,
    value: T,
) -> Result<T, ApiError> {
    if call.key.is_none() {
        return Ok(value);
    }
    match client.call(call, KeepReply { slot, json: value.to_json_string() }).await {
        // Another release may have kept it in another form.
        Ok(first) => Ok(T::parse_from_json_string(&first).unwrap_or(value)),
        // Anonymous callers share one quota, so using it up must not refuse the others.
        Err(Failure::Unavailable(Unavailable { why: Why::TooManyKeys, .. })) => Ok(value),
        Err(failure) => Err(edge::api_error(failure, |_| Problem::new(&problem_types::INTERNAL))),
    }
}

/// Binds the key to this request before anything is done. Returns whether the request is a retry.
///
/// # Errors
/// As [`first_value`].
pub async fn claim_key(client: &Client, call: &Call, slot: Slot) -> Result<bool, ApiError> {
    first_value(client, call, slot, true).await?;
    Ok(call.replayed.as_ref().is_some_and(Replayed::get))
}
