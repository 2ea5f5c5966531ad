//! Tokens and their keys: signing, verification, sealed values. The only crate that uses pasetors, aws-lc-rs and totp-rs.
//!
//! | token | created by | form |
//! |---|---|---|
//! | access token | [`SigningKey::sign`] | PASETO v4.public, the key id in the footer, [`Claims`] as payload |
//! | ID token | [`IdTokenKey::sign`] | JSON Web Token, RS256 |
//! | code of an authenticator app | the app | TOTP, checked by [`TotpSecret::check`] |
//! | response of a passkey | the browser | checked by [`RelyingParty`] |
//! | sealed cookie or form | [`Seal::seal`] | PASETO v4.local, its purpose as implicit assertion |
//! | offer or cursor | [`Seal::pack`] | `p1.` and AES-256-GCM-SIV, its kind as associated data |
//! | tag of a link in a mail | [`MacKey`] | keyed MAC over the parts of the link; nothing is stored |
//! | node credential | [`ClusterKey::node_credential`] | PASETO v4.local, valid for a minute, purpose `node` |
//! | operator credential | [`Verifier::operator_credential`] | PASETO v4.local, valid for ten minutes, purpose `operator` |
//! | secret in a replicated store | [`ClusterKey::wrap`] | PASETO v4.local, purpose `wrap:…` |
//!
//! Invariants:
//! - each purpose has its own key, derived from the cluster key, and is also bound to the token: a token of one
//!   purpose is never accepted for another;
//! - no type prints its key: `Debug` prints names only, and key bytes are zeroed on drop;
//! - a cached verification result is checked against expiry, trusted keys and revocations at each use.
//!
//! Deliberately absent: I/O other than the cluster key file; the clock (callers pass the time); distribution of keys
//! and revocations (the node updates its [`Verifier`]).

mod claims;
mod cluster;
mod id_token;
mod key_file;
mod keys;
mod mac;
mod operators;
mod paseto;
mod passkey;
mod random;
mod revocations;
mod rotation;
mod seal;
mod totp;
mod verifier;

pub use claims::{AUDIENCE, Claims, RECENT_SIGN_IN_SECS};
pub use cluster::{ClusterKey, NODE_CREDENTIAL_SECS};
pub use id_token::{IdTokenKey, IdTokenPublicKey};
pub use key_file::KeyFileError;
pub use keys::{
    PublicKey, PublicKeys, SigningKey, unverified_holder, unverified_principal, unverified_subject,
};
pub use mac::MacKey;
pub use operators::{OPERATOR_CREDENTIAL_SECS, Operator, OperatorCredential, OperatorSecret};
pub use passkey::{PasskeyPublicKey, PasskeyResponse, RelyingParty};
pub use random::{random_bytes, random_secret};
pub use revocations::Revocations;
pub use rotation::{KeyState, RotationError};
pub use seal::{Packed, Seal, SealError};
pub use totp::TotpSecret;
pub use verifier::{LEEWAY_SECS, Rejected, TOKEN_BYTES_MAX, Verifier};
