//! Requests for the security log, which knows accounts by their ids only.

use domain::UserId;
use protocol::{Access, Request, Route};
use serde::{Deserialize, Serialize};

use super::Account;

/// Finds the account of an address. It is a query, so that a typed address never enters the log of a group.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, Request, derive_more::Debug)]
#[request(reply = Option<UserId>, route = Route::SINGLE, access = Access::services(&["auth", "ui"]))]
// People type passwords into the field for the address, too.
#[debug("FindUser")]
pub struct FindUser {
    pub email: String,
}

/// Reads an open account by its id.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Account, route = Route::SINGLE, access = crate::any_of!(CLUSTER_READ))]
pub struct GetAccount {
    pub user: UserId,
}

/// Passes a failed sign-in to the security log. Queries verify credentials, so no other command reports it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = Access::services(&["auth", "ui", "users"]))]
pub struct RecordFailedSignIn {
    /// `None` if the address has no account.
    pub user: Option<UserId>,
    pub step: FailedSignIn,
}

/// The step at which a sign-in failed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum FailedSignIn {
    PasswordOrPasskey,
    /// The code after a right password.
    Code,
}
