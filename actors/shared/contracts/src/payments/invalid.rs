//! Why a field of a request is invalid.

use domain::{Currency, Money};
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
    /// A payment at the bank is refunded to its card.
    PayoutMethod,
    /// The reason for a void is empty or too long.
    VoidReason { chars_max: u32 },
    /// The method that is to replace a payment's own is the same.
    SameMethod,
    /// The amount is not in the reservation's currency.
    OtherCurrency { currency: Currency },
    AmountRange { max: Money },
    TooManyPayments { max: u32 },
    ValueDate { years_max: u32 },
}

impl InvalidField {
    /// The JSON pointer of the field, without the first slash.
    pub const fn field(self) -> &'static str {
        match self {
            Self::PaymentMethod | Self::CardNumber | Self::PayoutMethod | Self::SameMethod => {
                "payment_method"
            }
            Self::ReturnUrl => "return_url",
            Self::Reason { .. } | Self::VoidReason { .. } => "reason",
            Self::NoAmount
            | Self::AmountIncrement { .. }
            | Self::TooManyRefunds { .. }
            | Self::OtherCurrency { .. }
            | Self::AmountRange { .. }
            | Self::TooManyPayments { .. } => "amount",
            Self::ValueDate { .. } => "value_date",
            Self::Note { .. } => "note",
            Self::SecretKey | Self::KeyMode { .. } => "secret_key",
            Self::PublishableKey => "publishable_key",
            Self::WebhookSecret => "webhook_secret",
        }
    }
}
