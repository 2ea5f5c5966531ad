//! The language of an account's mails.

use protocol::{Access, Request, Route};
use serde::{Deserialize, Serialize};

use super::Register;
use crate::scope;

/// The version of the service that introduced languages.
const SINCE: u32 = 4;

/// [`Register`] with the language of the account's mails.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = Access::ANYONE, since = SINCE)]
pub struct RegisterWithLanguage {
    pub register: Register,
    /// A tag of BCP 47: `ja`, `en-US`.
    pub language: String,
}

/// Sets the language of the mails to the caller.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = Access::scopes(&[scope::PROFILE]), since = SINCE)]
pub struct SetLanguage {
    /// A tag of BCP 47: `ja`, `en-US`.
    pub language: String,
}

/// Reads the language of the mails to the caller.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = AccountLanguage,
    route = Route::SINGLE,
    access = Access::scopes(&[scope::PROFILE]),
    since = SINCE,
)]
pub struct GetLanguage;

/// The reply to [`GetLanguage`].
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct AccountLanguage {
    /// Empty if it is not known: then mails are in English.
    pub language: String,
}
