//! The bank's settings that a card form on another site needs.

use contracts::payments::{BankMode, GetHotelBank};
use edge::{ApiError, Caller, Json};
use poem_openapi::param::Query;
use poem_openapi::{Enum, Object, OpenApi};

use super::{Api, Tag};

/// The operation.
pub struct CardFormApi(pub(super) Api);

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
#[derive(Debug, Clone, Object, edge::WriteJson)]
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
    /// It needs no token, because the server's own pages show the same key to every visitor. The operator or the hotel can change the key,
    /// so read it when you show the form.
    #[oai(path = "/payment-settings", method = "get", operation_id = "getPaymentSettings")]
    async fn get(
        &self,
        caller: Caller,
        /// The hotel that is paid, which may have a Stripe account of its own. Without it, the key is the server's.
        #[oai(validator(max_length = 64))]
        hotel_id: Query<Option<String>>,
    ) -> Result<Json<PaymentSettings>, ApiError> {
        let own = match hotel_id.0.as_deref() {
            Some(id) => {
                let request = GetHotelBank { hotel: api_types::id_in_body(id, "/hotel_id")? };
                self.0.call(&caller.call(), request).await?.publishable_key
            }
            None => None,
        };
        let key = own.or_else(|| Some(self.0.settings.publishable_key.clone())).filter(|key| !key.is_empty());
        let (mode, publishable_key) = match self.0.settings.mode {
            BankMode::Sandbox => (PaymentMode::Sandbox, None),
            BankMode::Test => (PaymentMode::Test, key),
            BankMode::Live => (PaymentMode::Live, key),
            BankMode::None => (PaymentMode::None, None),
        };
        Ok(Json(PaymentSettings { mode, publishable_key }))
    }
}
