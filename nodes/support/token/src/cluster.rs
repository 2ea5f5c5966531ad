//! The cluster key: secrets of 32 bytes outside every store and backup, from which all other keys are derived.
//!
//! Each rotation appends a secret, and none is ever removed. The current one seals and signs. The [`KeyState`] of the others
//! decides what they still open and verify.

use std::sync::Arc;

use data_encoding::BASE64URL_NOPAD;
use pasetors::keys::SymmetricKey;
use pasetors::version4::V4;
use protocol::Timestamp;
use zeroize::Zeroizing;

use crate::rotation::{KeyState, Secret};
use crate::{IdTokenKey, MacKey, Rejected, Seal, SealError, SigningKey, TotpSecret};

/// Validity of a node credential, in seconds.
pub const NODE_CREDENTIAL_SECS: i64 = 60;

/// Root of all derived keys. Cheap to clone. Its bytes are never printed.
#[derive(Clone, derive_more::Debug)]
#[debug("ClusterKey")]
pub struct ClusterKey {
    /// Oldest first. Exactly one is current.
    pub(crate) secrets: Arc<[Secret]>,
}

impl ClusterKey {
    /// Generates a key in memory: for tests, and for writing a key file.
    pub fn random() -> Self {
        Self { secrets: [Secret::random(KeyState::Current)].into() }
    }

    /// Derives the seal for values that clients and nodes present.
    pub fn seal(&self, purpose: &str) -> Seal {
        Seal::new(self.symmetric("seal", purpose, KeyState::is_trusted), purpose)
    }

    /// Derives the seal for values that are kept where no client can write, such as at the bank. All secrets open them.
    pub fn stored_seal(&self, purpose: &str) -> Seal {
        Seal::new(self.symmetric("seal", purpose, |_| true), purpose)
    }

    /// Derives the key for tags that clients present.
    pub fn mac(&self, purpose: &str) -> MacKey {
        self.mac_with(purpose, KeyState::is_trusted)
    }

    /// Derives the key of booking links, which guests keep for months. Secrets in the state [`KeyState::BookingLinks`] verify them too.
    pub fn booking_link_mac(&self, purpose: &str) -> MacKey {
        self.mac_with(purpose, |state| state != KeyState::Retired)
    }

    /// Derives the key for tags in a store. All secrets verify them, because no client can put a forged tag there.
    pub fn stored_mac(&self, purpose: &str) -> MacKey {
        self.mac_with(purpose, |_| true)
    }

    /// Derives a key that no rotation changes: for names, and for turns, which must agree on all replicas while nodes have
    /// different key files. Its tags must not be enough to grant access.
    pub fn fixed_mac(&self, purpose: &str) -> MacKey {
        self.mac_of_generation(0, purpose)
    }

    /// The position of the current secret, from 0.
    pub fn generation(&self) -> u32 {
        self.secrets.iter().take_while(|secret| secret.state != KeyState::Current).count() as u32
    }

    /// Derives a key from the secret of a [`ClusterKey::generation`], or from the current one if this node lacks that secret.
    pub fn mac_of_generation(&self, generation: u32, purpose: &str) -> MacKey {
        let secret = self.secrets.get(generation as usize).unwrap_or_else(|| self.current());
        MacKey::new([secret.derive("links", purpose)].into())
    }

    /// Derives 32 bytes for a purpose that the other methods do not cover, such as encrypting a backup. `None` if no secret has
    /// this fingerprint.
    pub fn derive_bytes(&self, fingerprint: &str, purpose: &str) -> Option<Zeroizing<[u8; 32]>> {
        let secret = self.secrets.iter().find(|secret| secret.fingerprint() == fingerprint)?;
        Some(secret.derive("bytes", purpose))
    }

    /// Encrypts secret bytes that are stored in a replicated store. The result is bound to `purpose`.
    pub fn wrap(&self, purpose: &str, secret: &[u8]) -> String {
        let text = Zeroizing::new(BASE64URL_NOPAD.encode(secret));
        self.wrapping(purpose).seal(text.as_str(), None)
    }

    /// Decrypts what [`ClusterKey::wrap`] encrypted for the same purpose, with any secret. `None` for anything else.
    pub fn unwrap(&self, purpose: &str, wrapped: &str) -> Option<Zeroizing<Vec<u8>>> {
        let seal = self.wrapping(purpose);
        let text: Zeroizing<String> = Zeroizing::new(seal.open(wrapped, Timestamp(0)).ok()?);
        BASE64URL_NOPAD.decode(text.as_bytes()).ok().map(Zeroizing::new)
    }

    /// Encrypts a signing key for a replicated store.
    pub fn wrap_signing_key(&self, key: &SigningKey) -> String {
        self.wrap("signing key", key.secret_bytes())
    }

    /// Decrypts what [`ClusterKey::wrap_signing_key`] encrypted. `None` for anything else.
    pub fn unwrap_signing_key(&self, wrapped: &str) -> Option<SigningKey> {
        SigningKey::from_secret_bytes(&self.unwrap("signing key", wrapped)?)
    }

    /// Encrypts a key of ID tokens for a replicated store.
    pub fn wrap_id_token_key(&self, key: &IdTokenKey) -> String {
        self.wrap("id token key", key.secret_bytes().as_ref())
    }

    /// Decrypts what [`ClusterKey::wrap_id_token_key`] encrypted. `None` for anything else.
    pub fn unwrap_id_token_key(&self, wrapped: &str) -> Option<IdTokenKey> {
        IdTokenKey::from_secret_bytes(&self.unwrap("id token key", wrapped)?)
    }

    /// Encrypts the secret of an authenticator app for a replicated store.
    pub fn wrap_totp_secret(&self, secret: &TotpSecret) -> String {
        self.wrap("totp", secret.as_bytes())
    }

    /// Decrypts what [`ClusterKey::wrap_totp_secret`] encrypted. `None` for anything else.
    pub fn unwrap_totp_secret(&self, wrapped: &str) -> Option<TotpSecret> {
        TotpSecret::from_bytes(&self.unwrap("totp", wrapped)?)
    }

    /// Creates the credential of a node that has no other token: a bearer token, valid for [`NODE_CREDENTIAL_SECS`].
    /// A [`Verifier`](crate::Verifier) of the same cluster accepts it as the service `node`.
    pub fn node_credential(&self, node: &str, now: Timestamp) -> String {
        self.seal("node").seal(node, Some(now.plus_secs(NODE_CREDENTIAL_SECS)))
    }

    /// Verifies a node credential and returns the name of the node.
    ///
    /// # Errors
    /// [`Rejected::Expired`], or [`Rejected::BadSignature`] for anything that is not a node credential of this
    /// cluster.
    pub fn check_node_credential(&self, credential: &str, now: Timestamp) -> Result<String, Rejected> {
        match self.seal("node").open(credential, now) {
            Ok(node) => Ok(node),
            Err(SealError::Expired::<String>(_)) => Err(Rejected::Expired),
            Err(SealError::Invalid) => Err(Rejected::BadSignature),
        }
    }

    pub(crate) fn current(&self) -> &Secret {
        &self.secrets[self.generation() as usize]
    }

    fn wrapping(&self, purpose: &str) -> Seal {
        Seal::new(self.symmetric("wrap", purpose, |_| true), &format!("wrap:{purpose}"))
    }

    fn mac_with(&self, purpose: &str, accepts: fn(KeyState) -> bool) -> MacKey {
        MacKey::new(self.accepted(accepts).map(|secret| secret.derive("links", purpose)).collect())
    }

    fn symmetric(&self, kind: &str, purpose: &str, accepts: fn(KeyState) -> bool) -> Arc<[SymmetricKey<V4>]> {
        let key = |secret: &Secret| SymmetricKey::from(secret.derive(kind, purpose).as_slice());
        self.accepted(accepts).map(|secret| key(secret).expect("32 bytes are a key")).collect()
    }

    /// The current secret, and then the accepted others, newest first.
    fn accepted(&self, accepts: fn(KeyState) -> bool) -> impl Iterator<Item = &Secret> {
        let others = self
            .secrets
            .iter()
            .rev()
            .filter(move |secret| secret.state != KeyState::Current && accepts(secret.state));
        std::iter::once(self.current()).chain(others)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wrapped_bytes_unwrap_only_for_the_same_purpose_and_cluster() {
        let cluster = ClusterKey::random();
        let other = ClusterKey::random();
        let wrapped = cluster.wrap("totp", b"\x00secret\xff");
        assert_eq!(cluster.unwrap("totp", &wrapped).unwrap().as_slice(), b"\x00secret\xff");
        assert!(cluster.unwrap("signing key", &wrapped).is_none());
        assert!(other.unwrap("totp", &wrapped).is_none());
        assert!(
            cluster.unwrap("totp", &cluster.seal("totp").seal("AAAA", None)).is_none(),
            "a sealed value is not a wrapped secret"
        );
        let key = SigningKey::generate();
        let back = cluster.unwrap_signing_key(&cluster.wrap_signing_key(&key)).unwrap();
        assert_eq!(back.public(), key.public());
        assert!(cluster.unwrap_signing_key(&cluster.wrap("signing key", &[7; 64])).is_none());
    }

    #[test]
    fn each_kind_and_purpose_has_its_own_key() {
        let cluster = ClusterKey::random();
        let keys =
            [("seal", "a"), ("seal", "b"), ("links", "a"), ("wrap", "a"), ("bytes", "a"), ("sea", "la")];
        let keys: std::collections::BTreeSet<_> =
            keys.map(|(kind, purpose)| *cluster.current().derive(kind, purpose)).into();
        assert_eq!(keys.len(), 6);
        assert_ne!(cluster.derive_bytes(&cluster.fingerprint(), "backup").unwrap(), cluster.current().bytes);
        assert_eq!(format!("{cluster:?}"), "ClusterKey");
    }

    #[test]
    fn a_node_credential_is_valid_for_a_minute() {
        let cluster = ClusterKey::random();
        let now = Timestamp(1_000_000);
        let credential = cluster.node_credential("n1", now);
        let check = |credential: &str, secs| cluster.check_node_credential(credential, now.plus_secs(secs));
        assert_eq!(check(&credential, 59), Ok("n1".into()));
        assert_eq!(check(&credential, 60), Err(Rejected::Expired));
        assert_eq!(check(&cluster.seal("offers").seal("n1", None), 0), Err(Rejected::BadSignature));
        assert_eq!(check(&ClusterKey::random().node_credential("n1", now), 0), Err(Rejected::BadSignature));
    }
}
