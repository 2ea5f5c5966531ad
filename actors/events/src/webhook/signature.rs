//! Signatures of deliveries, in Stripe's form: `Auberge-Signature: t=SECONDS,v1=HEX[,v1=HEX]`, where `v1` is the HMAC-SHA256 of
//! `SECONDS.BODY` under the endpoint's secret.
//!
//! Source: <https://docs.stripe.com/webhooks/signature>.

use contracts::events::Endpoint;
use domain::EndpointId;
use hmac::{Hmac, KeyInit, Mac};
use protocol::Timestamp;
use sha2::Sha256;
use token::ClusterKey;

/// Derives the secrets of endpoints, so that none is stored. Cheap to clone.
#[derive(Debug, Clone)]
pub struct Keys {
    cluster: ClusterKey,
    purpose: &'static str,
}

impl Keys {
    /// Derives the secrets from `cluster` for `purpose`.
    pub fn new(cluster: ClusterKey, purpose: &'static str) -> Self {
        Self { cluster, purpose }
    }

    /// The generation of the cluster key for new secrets.
    pub(crate) fn generation(&self) -> u32 {
        self.cluster.generation()
    }

    /// The secret of an endpoint: `whsec_…`.
    pub(crate) fn secret(&self, endpoint: EndpointId, number: u32, generation: u32) -> String {
        let key = self.cluster.mac_of_generation(generation, self.purpose);
        format!("whsec_{}", key.tag(&[&endpoint.to_string(), &number.to_string()]))
    }

    /// The header for a body: signed by the endpoint's key, and by the previous one while it is valid.
    pub(crate) fn sign(&self, endpoint: &Endpoint, now: Timestamp, body: &[u8]) -> String {
        let previous = endpoint
            .previous_key_until
            .filter(|until| now < *until)
            .map(|_| (endpoint.key - 1, endpoint.previous_key_generation));
        let mut header = format!("t={}", now.seconds());
        for (number, generation) in std::iter::once((endpoint.key, endpoint.key_generation)).chain(previous) {
            let secret = self.secret(endpoint.id, number, generation);
            let mut mac = Hmac::<Sha256>::new_from_slice(secret.as_bytes()).expect("any length is a key");
            mac.update(format!("{}.", now.seconds()).as_bytes());
            mac.update(body);
            header.push_str(",v1=");
            header.push_str(&data_encoding::HEXLOWER.encode(&mac.finalize().into_bytes()));
        }
        header
    }
}
