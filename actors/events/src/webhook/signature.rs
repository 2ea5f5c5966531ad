//! Signatures of deliveries, in Stripe's form: `Auberge-Signature: t=SECONDS,v1=HEX[,v1=HEX]`, where `v1` is the HMAC-SHA256 of
//! `SECONDS.BODY` under the endpoint's secret.
//!
//! Source: <https://docs.stripe.com/webhooks/signature>.

use contracts::events::Endpoint;
use domain::EndpointId;
use hmac::{Hmac, Mac};
use protocol::Timestamp;
use sha2::Sha256;
use token::MacKey;

/// Derives the secrets of endpoints, so that none is stored. Cheap to clone.
#[derive(Debug, Clone)]
pub struct Keys(MacKey);

impl Keys {
    /// Takes `cluster_key.mac("webhook-secret")`.
    pub fn new(key: MacKey) -> Self {
        Self(key)
    }

    /// The secret of an endpoint: `whsec_…`.
    pub(crate) fn secret(&self, endpoint: EndpointId, number: u32) -> String {
        format!("whsec_{}", self.0.tag(&[&endpoint.to_string(), &number.to_string()]))
    }

    /// The header for a body: signed by the endpoint's key, and by the previous one while it is valid.
    pub(crate) fn sign(&self, endpoint: &Endpoint, now: Timestamp, body: &[u8]) -> String {
        let previous = endpoint.previous_key_until.filter(|until| now < *until).map(|_| endpoint.key - 1);
        let mut header = format!("t={}", now.seconds());
        for number in std::iter::once(endpoint.key).chain(previous) {
            let secret = self.secret(endpoint.id, number);
            let mut mac = Hmac::<Sha256>::new_from_slice(secret.as_bytes()).expect("any length is a key");
            mac.update(format!("{}.", now.seconds()).as_bytes());
            mac.update(body);
            header.push_str(",v1=");
            header.push_str(&data_encoding::HEXLOWER.encode(&mac.finalize().into_bytes()));
        }
        header
    }
}
