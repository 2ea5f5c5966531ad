//! The errors of requests to the bank.

use super::objects::{ErrorObject, Intent, decline_code_of};

/// Why a request to the bank failed.
#[derive(Debug, Clone, thiserror::Error)]
pub(crate) enum BankError {
    /// No response, or a temporary error. Whether the request was executed is unknown.
    #[error("the bank is unavailable: {0}")]
    Unavailable(String),
    /// The card was declined.
    #[error("declined: {code}")]
    Declined {
        code: String,
        /// The current intent, if the response contains it.
        intent: Option<Box<Intent>>,
    },
    /// The request is invalid, and retrying it is useless.
    #[error("refused with {status}: {code}")]
    Refused {
        status: u16,
        code: String,
        /// The bank's message; never shown to guests.
        message: String,
    },
}

/// Converts an error response.
pub(super) fn error_of(status: u16, error: ErrorObject) -> BankError {
    match status {
        // An operator has to correct a wrong key (401, 403). A concurrent request with the same idempotency key, rate limits
        // and server errors are temporary.
        401 | 403 | 409 | 429 | 500.. => BankError::Unavailable(format!("it responded with {status}")),
        402 => {
            let code = decline_code_of(error.code.as_deref(), error.decline_code.as_deref());
            BankError::Declined { code, intent: error.payment_intent }
        }
        _ if error.kind.as_deref() == Some("card_error") => {
            let code = decline_code_of(error.code.as_deref(), error.decline_code.as_deref());
            BankError::Declined { code, intent: error.payment_intent }
        }
        _ if error.code.as_deref() == Some("lock_timeout") => {
            BankError::Unavailable("the intent is busy".into())
        }
        _ => {
            let code = error.code.unwrap_or_else(|| "bank_refused".to_owned());
            BankError::Refused { status, code, message: error.message.unwrap_or_default() }
        }
    }
}
