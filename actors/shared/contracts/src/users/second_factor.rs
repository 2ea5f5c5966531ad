//! Two-step verification: codes of an authenticator app (TOTP, RFC 6238) and recovery codes.
//!
//! A code is checked where the cluster key is, outside the service: `visitor::sign_in` opens the secret, finds the step for which
//! the code is valid, and sends [`UseSecondFactor`]. The service accepts each step and each recovery code once.

use domain::UserId;
use protocol::{Access, Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

use crate::scope;

/// Recovery codes of one account.
pub const RECOVERY_CODES: usize = 10;

/// Turns two-step verification on, after the user has typed a code. The sender has verified the password.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, Request, derive_more::Debug)]
#[request(reply = (), route = Route::SINGLE, access = Access::services(&["ui"]))]
#[debug("EnableSecondFactor({user})")]
pub struct EnableSecondFactor {
    pub user: UserId,
    /// The secret that the authenticator app has, encrypted with the cluster key.
    pub secret: String,
    /// The step of the code that the user typed.
    pub step: u64,
    /// Keyed tags of the recovery codes, [`RECOVERY_CODES`] at most.
    pub recovery: Vec<String>,
}

/// Turns two-step verification off. The sender has verified the password and a code.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = Access::services(&["ui"]))]
pub struct DisableSecondFactor {
    pub user: UserId,
}

/// Turns two-step verification off for a user who has lost the authenticator app and the recovery codes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = Access::scopes(&[scope::CLUSTER_MANAGE]).sensitive())]
pub struct ResetSecondFactor {
    pub email: String,
}

/// A user's proof of the second factor.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum SecondFactorProof {
    /// The step of a valid code.
    Step(u64),
    /// The keyed tag of a recovery code.
    Recovery(String),
}

/// Uses up a code. Refused with [`WrongCode`](super::Refusal::WrongCode) if it was used before.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = Access::services(&["auth", "ui"]))]
pub struct UseSecondFactor {
    pub user: UserId,
    pub proof: SecondFactorProof,
}

/// Reads the second factor of a user. The reply is `None` if two-step verification is off.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Option<SecondFactor>, route = Route::SINGLE, access = Access::services(&["auth", "ui", "users"]))]
pub struct GetSecondFactor {
    pub user: UserId,
}

/// The second factor of a user.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, derive_more::Debug)]
#[debug("SecondFactor({recovery_codes} recovery codes)")]
pub struct SecondFactor {
    /// The secret, encrypted with the cluster key.
    pub secret: String,
    pub enabled_at: Timestamp,
    /// Unused recovery codes.
    pub recovery_codes: u8,
}
