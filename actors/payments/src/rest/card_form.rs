//! The bank's settings that a card form on another site needs.

use contracts::payments::BankMode;
use edge::{ApiError, Json};
use poem_openapi::{Enum, Object, OpenApi};

use super::{ApiSettings, Tag};

/// The operation.
pub struct CardFormApi(pub(super) ApiSettings);

/// The bank of a server: its `sandbox`, Stripe in `test` or `live` mode, or `none` if guests pay at the hotel.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "snake_case")]
enum PaymentMode {
    Sandbox,
    Test,
    Live,
    None,
}

/// The settings for a card form of your own.
#[derive(Debug, Clone, Object)]
struct PaymentSettings {
    /// The bank. Money moves in the mode `live` only.
    mode: PaymentMode,
    /// The key with which Stripe.js turns a card into a `payment_method`. Present in the modes `test` and `live`. It is no secret.
    #[oai(skip_serializing_if_is_none)]
    publishable_key: Option<String>,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Payments")]
impl CardFormApi {
    /// Get the settings for a card form
    ///
    /// It needs no token, because the server's own pages show the same key to every visitor. The operator can change the key, so read
    /// it when you show the form.
    #[oai(path = "/payment-settings", method = "get", operation_id = "getPaymentSettings")]
    async fn get(&self) -> Result<Json<PaymentSettings>, ApiError> {
        let key = || Some(self.0.publishable_key.clone()).filter(|key| !key.is_empty());
        let (mode, publishable_key) = match self.0.mode {
            BankMode::Sandbox => (PaymentMode::Sandbox, None),
            BankMode::Test => (PaymentMode::Test, key()),
            BankMode::Live => (PaymentMode::Live, key()),
            BankMode::None => (PaymentMode::None, None),
        };
        Ok(Json(PaymentSettings { mode, publishable_key }))
    }
}
