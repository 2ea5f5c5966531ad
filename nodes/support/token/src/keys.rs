//! Signing keys and public keys.

use std::collections::BTreeMap;
use std::sync::{Arc, LazyLock};

use pasetors::footer::Footer;
use pasetors::keys::{AsymmetricKeyPair, AsymmetricPublicKey, AsymmetricSecretKey, Generate};
use pasetors::paserk::{FormatAsPaserk, Id};
use pasetors::token::{Public, UntrustedToken};
use pasetors::version4::{PublicToken, V4};
use protocol::{Principal, Timestamp, codec};
use quick_cache::sync::Cache;

use crate::{AUDIENCE, Claims, LEEWAY_SECS, Rejected, TOKEN_BYTES_MAX};

/// Implicit assertion of access tokens. Nothing else that a key signs is accepted as an access token.
const PURPOSE: &[u8] = b"access token";

/// Private key that signs access tokens (Ed25519). Its bytes are zeroed on drop.
#[derive(derive_more::Debug)]
#[debug("SigningKey({})", self.public.id)]
pub struct SigningKey {
    secret: AsymmetricSecretKey<V4>,
    public: PublicKey,
    footer: Vec<u8>,
}

/// Public key of a [`SigningKey`].
#[derive(Debug, Clone, PartialEq)]
pub struct PublicKey {
    key: AsymmetricPublicKey<V4>,
    id: String,
}

impl SigningKey {
    /// Generates a key.
    pub fn generate() -> Self {
        let pair = AsymmetricKeyPair::<V4>::generate().expect("the operating system has randomness");
        Self::of(pair.secret, pair.public)
    }

    pub(crate) fn from_secret_bytes(bytes: &[u8]) -> Option<Self> {
        let secret = AsymmetricSecretKey::<V4>::from(bytes).ok()?;
        let public = AsymmetricPublicKey::<V4>::try_from(&secret).ok()?;
        Some(Self::of(secret, public))
    }

    pub(crate) fn secret_bytes(&self) -> &[u8] {
        self.secret.as_bytes()
    }

    fn of(secret: AsymmetricSecretKey<V4>, public: AsymmetricPublicKey<V4>) -> Self {
        let mut footer = Footer::new();
        footer.key_id(&Id::from(&public));
        let footer = footer.to_string().expect("a footer of one claim").into_bytes();
        Self { secret, public: PublicKey::of(public), footer }
    }

    /// The public key.
    pub fn public(&self) -> &PublicKey {
        &self.public
    }

    /// Signs an access token.
    ///
    /// # Panics
    /// If a timestamp is after the year 9999, which is a programming error.
    pub fn sign(&self, claims: &Claims) -> String {
        let json = serde_json::to_vec(claims).expect("claims are JSON");
        PublicToken::sign(&self.secret, &json, Some(&self.footer), Some(PURPOSE)).expect("a valid key signs")
    }
}

impl PublicKey {
    fn of(key: AsymmetricPublicKey<V4>) -> Self {
        let mut id = String::new();
        Id::from(&key).fmt(&mut id).expect("text takes text");
        Self { key, id }
    }

    /// Parses `k4.public.…`. `None` for anything else.
    pub fn from_paserk(paserk: &str) -> Option<Self> {
        AsymmetricPublicKey::<V4>::try_from(paserk).ok().map(Self::of)
    }

    /// The key as PASERK: `k4.public.…`.
    pub fn paserk(&self) -> String {
        let mut text = String::new();
        self.key.fmt(&mut text).expect("text takes text");
        text
    }

    /// The key's id as PASERK: `k4.pid.…`.
    pub fn id(&self) -> &str {
        &self.id
    }
}

/// Identifies the holder of an access token, its subject at its client, as the token says. Nothing is verified and expired tokens
/// are read, too: for values that are useless without a valid token, such as cursors. `None` if it is no access token.
pub fn unverified_holder(token: &str) -> Option<u128> {
    let holder = unverified_principal(token)?;
    Some(codec::hash128(&[holder.effective_subject().as_bytes(), holder.client_id.as_bytes()]))
}

/// The subject that an access token claims to act for. As with [`unverified_holder`], nothing is verified: use it only to save
/// work before a call that verifies the same token.
pub fn unverified_subject(token: &str) -> Option<String> {
    unverified_principal(token).map(|holder| holder.effective_subject().to_owned())
}

/// The principal that an access token claims. As with [`unverified_holder`], nothing is verified: use it only to refuse a request
/// early, or to choose a call that verifies the same token.
pub fn unverified_principal(token: &str) -> Option<Arc<Principal>> {
    /// A request asks several times. Anybody can fill this cache, so it is small.
    static READ: LazyLock<Cache<blake3::Hash, Arc<Principal>>> = LazyLock::new(|| Cache::new(128));
    if token.len() > TOKEN_BYTES_MAX {
        return None;
    }
    let hash = blake3::hash(token.as_bytes());
    READ.get(&hash).or_else(|| {
        let untrusted = UntrustedToken::<Public, V4>::try_from(token).ok()?;
        let claims: Claims = serde_json::from_slice(untrusted.untrusted_payload()).ok()?;
        let principal = Arc::new(claims.principal());
        READ.insert(hash, Arc::clone(&principal));
        Some(principal)
    })
}

/// The footer of an access token.
#[derive(serde::Deserialize)]
struct KeyName {
    kid: String,
}

/// Trusted keys, by id.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct PublicKeys {
    keys: BTreeMap<String, PublicKey>,
}

impl FromIterator<PublicKey> for PublicKeys {
    fn from_iter<I: IntoIterator<Item = PublicKey>>(keys: I) -> Self {
        Self { keys: keys.into_iter().map(|key| (key.id.clone(), key)).collect() }
    }
}

impl PublicKeys {
    /// Parses PASERK keys. Keys other than `k4.public.…` are ignored.
    pub fn from_paserk<T: AsRef<str>>(keys: impl IntoIterator<Item = T>) -> Self {
        keys.into_iter().filter_map(|key| PublicKey::from_paserk(key.as_ref())).collect()
    }

    /// Whether the key with this id is trusted.
    pub fn has(&self, id: &str) -> bool {
        self.keys.contains_key(id)
    }

    /// Number of keys.
    pub fn len(&self) -> usize {
        self.keys.len()
    }

    /// Whether there are no keys.
    pub fn is_empty(&self) -> bool {
        self.keys.is_empty()
    }

    /// Verifies a token: it must be signed by one of these keys and valid for `issuer` at `now`. Returns its claims
    /// and the id of the key. Does not check revocations.
    ///
    /// # Errors
    /// See [`Rejected`].
    pub fn check(&self, token: &str, issuer: &str, now: Timestamp) -> Result<(Claims, &str), Rejected> {
        if token.len() > TOKEN_BYTES_MAX {
            return Err(Rejected::Malformed);
        }
        let untrusted = UntrustedToken::<Public, V4>::try_from(token).map_err(|_| Rejected::Malformed)?;
        // The library's parser of footers compiles a regular expression each time, which takes longer than the signature.
        let footer: KeyName =
            serde_json::from_slice(untrusted.untrusted_footer()).map_err(|_| Rejected::Malformed)?;
        let key = self.keys.get(&footer.kid).ok_or(Rejected::UnknownKey)?;
        let trusted = PublicToken::verify(&key.key, &untrusted, None, Some(PURPOSE))
            .map_err(|_| Rejected::BadSignature)?;
        let claims: Claims = serde_json::from_str(trusted.payload()).map_err(|_| Rejected::Malformed)?;
        if claims.issuer != issuer {
            return Err(Rejected::WrongIssuer);
        }
        if claims.audience != AUDIENCE {
            return Err(Rejected::WrongAudience);
        }
        if claims.expires_at <= now {
            return Err(Rejected::Expired);
        }
        if claims.not_before > now.plus_secs(LEEWAY_SECS) || claims.issued_at > now.plus_secs(LEEWAY_SECS) {
            return Err(Rejected::NotYet);
        }
        Ok((claims, &key.id))
    }
}
