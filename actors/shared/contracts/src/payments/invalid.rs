//! Why a field of a request is invalid.

use domain::Currency;
use serde::{Deserialize, Serialize};

/// Why a field is invalid. This is a code, not text, because replies are stored and wording changes between
/// versions.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[rustfmt::skip] // One line for each variant.
pub enum InvalidField {
    PaymentMethod,
    CardNumber,
    ReturnUrl,
    /// The reason for a refund is too long.
    Reason { chars_max: u32 },
    NoAmount,
    /// See [`Currency::rounding_increment`].
    AmountIncrement { currency: Currency, increment: i64 },
    TooManyRefunds { max: u32 },
    /// A staff note is empty or too long.
    Note { chars_max: u32 },
    SecretKey,
    PublishableKey,
    WebhookSecret,
    /// The keys are test keys on a live server, or the reverse.
    KeyMode { server_is_live: bool },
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
            Self::SecretKey | Self::KeyMode { .. } => "secret_key",
            Self::PublishableKey => "publishable_key",
            Self::WebhookSecret => "webhook_secret",
        }
    }
}
