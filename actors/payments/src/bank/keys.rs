//! Verifies the API keys that an operator has entered.

use contracts::payments::BankMode;

use super::client::Bank;
use super::objects::ErrorBody;
use super::transport::BankRequest;

/// Why keys do not work.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum KeyRejection {
    #[error("the bank cannot be reached: {0}")]
    Unreachable(String),
    /// `key` is `secret_key` or `publishable_key` if the bank rejected that key. `message` is the bank's
    /// error message.
    #[error("cannot {permission}: the bank answered {status}. {message}")]
    Refused { key: Option<&'static str>, permission: &'static str, status: u16, message: String },
}

/// The list requests that must succeed, each with the permission that a restricted key needs for it.
const LISTS: [(&str, &str); 5] = [
    ("read PaymentIntents", "/v1/payment_intents"),
    ("read SetupIntents", "/v1/setup_intents"),
    ("read Refunds", "/v1/refunds"),
    ("read Customers", "/v1/customers"),
    ("read Disputes", DISPUTES),
];

/// The only list that a server with a subset of the API may lack.
const DISPUTES: &str = "/v1/disputes";

/// Deliberately invalid requests, which test a permission without changing anything. Each lacks a parameter
/// or refers to a missing object, and the bank checks permissions before that.
const INVALID: [(&str, bool, &str); 5] = [
    ("write PaymentIntents", true, "/v1/payment_intents"),
    ("write SetupIntents", true, "/v1/setup_intents"),
    ("write Refunds", true, "/v1/refunds"),
    ("write Customers", true, "/v1/customers/cus_auberge_test"),
    ("read PaymentMethods", false, "/v1/payment_methods/pm_auberge_test"),
];

impl Bank {
    /// Tries both keys, and each permission that the secret key needs.
    ///
    /// # Errors
    /// When the bank cannot be reached, or refuses a request.
    pub async fn try_keys(&self, publishable_key: &str) -> Result<(), KeyRejection> {
        if self.mode() == BankMode::None {
            return Ok(());
        }
        let rejection = |permission: &'static str, status: u16, message: String| {
            let key = matches!(status, 401 | 403).then_some("secret_key");
            KeyRejection::Refused { key, permission, status, message }
        };
        for (permission, path) in LISTS {
            let response =
                self.transport.send(self.request(false, path, vec![("limit", "1".to_owned())])).await;
            let (status, body) = response.map_err(KeyRejection::Unreachable)?;
            if (path, status) == (DISPUTES, 404) {
                continue;
            }
            if !(200..300).contains(&status) {
                return Err(rejection(permission, status, message_in(&body)));
            }
            // Otherwise any server that answers 200 would pass.
            if !serde_json::from_slice::<serde_json::Value>(&body).is_ok_and(|list| list["data"].is_array()) {
                return Err(KeyRejection::Unreachable("the response is not that of a bank".to_owned()));
            }
        }
        for (permission, is_post, path) in INVALID {
            // A SetupIntent has no required parameter.
            let form = path.ends_with("setup_intents").then(|| ("customer", "none".to_owned()));
            let (status, answer) =
                self.answer_to(self.request(is_post, path, form.into_iter().collect())).await?;
            if matches!(status, 401 | 403 | 429 | 500..) {
                return Err(rejection(permission, status, answer));
            }
        }
        // Some servers accept the publishable key at only one of these two endpoints.
        let key = publishable_key.to_owned();
        let token =
            BankRequest { api_key: None, ..self.request(true, "/v1/tokens", vec![("key", key.clone())]) };
        let method = self.request(true, "/v1/payment_methods", vec![("type", "card".to_owned())]);
        let (status, answer) = self.answer_to(BankRequest { api_key: Some(key), ..method }).await?;
        if status == 401 && matches!(self.answer_to(token).await?.0, 401 | 404) {
            let key = Some("publishable_key");
            let permission = "write Tokens";
            return Err(KeyRejection::Refused { key, permission, status, message: answer });
        }
        Ok(())
    }

    /// The status of a response, and the bank's message.
    async fn answer_to(&self, request: BankRequest) -> Result<(u16, String), KeyRejection> {
        let response = self.transport.send(request).await;
        let (status, body) = response.map_err(KeyRejection::Unreachable)?;
        Ok((status, message_in(&body)))
    }
}

/// The error message in a response body; empty if the body is not a Stripe error.
fn message_in(body: &[u8]) -> String {
    serde_json::from_slice::<ErrorBody>(body).ok().and_then(|body| body.error.message).unwrap_or_default()
}
