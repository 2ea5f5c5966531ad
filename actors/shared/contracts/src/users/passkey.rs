//! Passkeys (Web Authentication). Responses of browsers are verified outside the service, by `visitor::sign_in`.

use domain::UserId;
use protocol::{Access, Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

/// Passkeys of one account.
pub const PASSKEYS_MAX: usize = 20;

/// Adds a passkey to an account. The sender has verified the password and the browser's response.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = Access::services(&["ui"]))]
pub struct AddPasskey {
    pub user: UserId,
    pub passkey: NewPasskey,
}

/// A passkey as a browser has created it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NewPasskey {
    /// The id that the authenticator gave it.
    pub credential: Vec<u8>,
    /// The public key: `SubjectPublicKeyInfo` in DER.
    pub key: Vec<u8>,
    /// The algorithm, by its COSE number.
    pub algorithm: i32,
    /// Where it was created: `Firefox on Linux`.
    pub name: String,
}

/// Removes a passkey from an account. Without effect if it has none with this id.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = Access::services(&["ui"]))]
pub struct RemovePasskey {
    pub user: UserId,
    pub credential: Vec<u8>,
}

/// Records that a passkey has signed a challenge. Refused with [`WrongCode`](super::Refusal::WrongCode) unless the challenge is
/// newer than all that the passkey has signed: a response that somebody has recorded is useless.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = Access::services(&["ui"]))]
pub struct UsePasskey {
    pub credential: Vec<u8>,
    /// When the challenge was made.
    pub challenged_at: Timestamp,
}

/// Reads a passkey. The reply is `None` if there is none with this id.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Option<Passkey>, route = Route::SINGLE, access = Access::services(&["ui"]))]
pub struct GetPasskey {
    pub credential: Vec<u8>,
}

/// Lists the passkeys of an account, the oldest first.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<Passkey>, route = Route::SINGLE, access = Access::services(&["auth", "ui", "users"]))]
pub struct ListPasskeys {
    pub user: UserId,
}

/// A passkey of an account.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Passkey {
    pub user: UserId,
    pub passkey: NewPasskey,
    pub created_at: Timestamp,
    /// When it last signed the user in.
    pub used_at: Option<Timestamp>,
}
