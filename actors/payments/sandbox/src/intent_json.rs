//! Intents and their errors in responses.

use serde_json::{Value, json};

use crate::intents::{Intent, PaymentFailure, Status};
use crate::response::ApiResponse;

/// The error for an operation that the status of an intent does not allow.
pub(crate) fn unexpected(intent: &Intent, operation: &str, base: &str) -> ApiResponse {
    let message = format!(
        "You cannot {operation} this intent because it has a status of {}.",
        intent.status.into_str()
    );
    let body = json!({
        "type": "invalid_request_error",
        "code": format!("{}_unexpected_state", intent.object()),
        "message": message,
        intent.object(): to_json(intent, base),
    });
    ApiResponse::error(400, body)
}

pub(crate) fn error_json(intent: &Intent, failure: PaymentFailure) -> Value {
    match failure {
        PaymentFailure::Declined(decline) => {
            let (code, decline_code, message) = decline.error_fields();
            json!({"type": "card_error", "code": code, "decline_code": decline_code, "message": message})
        }
        PaymentFailure::NotAuthenticated => json!({
            "type": "invalid_request_error",
            "code": format!("{}_authentication_failure", intent.object()),
            "message": "The provided PaymentMethod has failed authentication.",
        }),
    }
}

/// The object in responses.
pub(crate) fn to_json(intent: &Intent, base: &str) -> Value {
    let action = intent.action.as_ref().map(|action| match &intent.return_url {
        Some(return_url) => json!({
            "type": "redirect_to_url",
            "redirect_to_url": {"url": format!("{base}/3ds/{}/{action}", intent.id), "return_url": return_url},
        }),
        None => json!({"type": "use_stripe_sdk", "use_stripe_sdk": {}}),
    });
    let error = intent.failure.map(|failure| error_json(intent, failure));
    let mut object = if intent.is_setup() {
        json!({"cancellation_reason": null, "last_setup_error": error, "usage": intent.usage})
    } else {
        json!({
            "amount": intent.amount,
            "amount_capturable": if intent.status == Status::RequiresCapture { intent.amount } else { 0 },
            "amount_received": intent.received(),
            "canceled_at": intent.canceled_at,
            "cancellation_reason": intent.has_expired.then_some("automatic"),
            "capture_method": if intent.is_manual { "manual" } else { "automatic" },
            "confirmation_method": "automatic",
            "currency": intent.currency,
            "last_payment_error": error,
            "latest_charge": intent.latest_charge,
            "setup_future_usage": intent.usage,
        })
    };
    for (name, value) in [
        ("id", json!(intent.id)),
        ("object", json!(intent.object())),
        ("client_secret", json!(intent.client_secret)),
        ("created", json!(intent.created)),
        ("customer", json!(intent.customer)),
        ("description", json!(intent.description)),
        ("livemode", json!(false)),
        ("metadata", json!(intent.metadata)),
        ("next_action", json!(action)),
        ("payment_method", json!(intent.payment_method)),
        ("payment_method_types", json!(intent.method_kinds)),
        ("status", json!(intent.status.into_str())),
    ] {
        object[name] = value;
    }
    object
}
