//! Why a field of a request is invalid.

use domain::Currency;
use serde::{Deserialize, Serialize};

/// Why a field is invalid: a code, because replies are stored and versions of the program word them differently.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum InvalidField {
    #[error("must be a payment method's id, such as `pm_card_visa`")]
    PaymentMethod,
    #[error("must not contain a card number")]
    CardNumber,
    #[error("must be an absolute http or https address")]
    ReturnUrl,
    /// Of the reason of a refund.
    #[error("at most {chars_max} characters")]
    Reason { chars_max: u32 },
    #[error("must be at least 1 minor unit")]
    NoAmount,
    /// See [`Currency::rounding_increment`].
    #[error("amounts in {currency} must be a multiple of {increment} minor units")]
    AmountIncrement { currency: Currency, increment: i64 },
    #[error("this payment already has {max} refunds")]
    TooManyRefunds { max: u32 },
    /// How a guest was paid in another way.
    #[error("1 to {chars_max} characters")]
    Note { chars_max: u32 },
}

impl InvalidField {
    /// The JSON pointer of the field, without the first slash.
    pub const fn field(self) -> &'static str {
        match self {
            Self::PaymentMethod | Self::CardNumber => "payment_method",
            Self::ReturnUrl => "return_url",
            Self::Reason { .. } => "reason",
            Self::NoAmount | Self::AmountIncrement { .. } | Self::TooManyRefunds { .. } => "amount",
            Self::Note { .. } => "note",
        }
    }
}
