//! Signing keys.

use protocol::{Access, Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

use crate::scope;

/// A signing key that can be stored: the public key, and the secret key sealed with the cluster key.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SealedKey {
    /// `k4.pid.…`; for ID tokens the thumbprint of the JSON Web Key.
    pub id: String,
    /// `k4.public.…`; for ID tokens the members `n` and `e` of the JSON Web Key.
    pub public: String,
    /// The secret key, sealed with the cluster key.
    pub sealed: String,
}

/// A public key.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PublishedKey {
    /// As in [`SealedKey`].
    pub id: String,
    /// As in [`SealedKey`].
    pub public: String,
    /// When the key starts to sign.
    pub active_from: Timestamp,
    /// When the key stops to sign. Tokens that it signed before stay valid.
    pub retired_at: Option<Timestamp>,
}

/// Installs the first signing key of a cluster. Without effect when there is a key.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = Access::services(&["node"]))]
pub struct InstallKey(pub SealedKey);

/// Requests a new signing key. The leader generates it.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = Access::scopes(&[scope::CLUSTER_MANAGE]).sensitive())]
pub struct RotateKeys;

/// Withdraws a key: all tokens that it signed become invalid. Refused for the only active key.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = Access::scopes(&[scope::CLUSTER_MANAGE]).sensitive())]
pub struct WithdrawKey {
    /// `k4.pid.…`.
    pub id: String,
}

/// Reports a key that the leader generated. It becomes active after all nodes have had time to fetch it.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = Access::services(&["auth"]))]
pub struct KeyGenerated(pub SealedKey);

/// Lists the public keys that verify ID tokens, oldest first.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = Vec<PublishedKey>, route = Route::SINGLE, access = Access::ANYONE)]
pub struct ListIdTokenKeys;

/// Lists the trusted public keys, oldest first.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = Vec<PublishedKey>, route = Route::SINGLE, access = Access::ANYONE)]
pub struct ListKeys;
