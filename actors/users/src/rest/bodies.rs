//! Accounts in requests and responses.

use contracts::ALL_HOTELS;
use contracts::users::{Account, AccountEmail, CurrentPassword, LanguageTag, NewPassword, PersonName};
use input::{Input, Text};
use poem_openapi::Object;
use use_cases::accounts::NewAccount;

/// An account to create.
#[derive(Input)]
pub(super) struct UserCreate {
    #[input(flatten)]
    pub account: NewAccount,
    /// The language of mails to the user, a tag of BCP 47 such as `ja`. English without one
    #[input(LanguageTag, sparse)]
    pub language: String,
}

/// The result of a registration. It does not reveal whether the address had an account.
#[derive(Object)]
pub(super) struct Registration {
    /// The email address
    pub email: String,
    /// Always `verification_sent`
    pub status: String,
}

/// An account.
#[derive(Object)]
#[oai(skip_serializing_if_is_none)]
pub(super) struct User {
    /// `usr_…`
    pub id: String,
    /// The email address
    pub email: String,
    /// Whether the email address is verified
    pub email_verified: bool,
    /// The user's name
    pub name: String,
    /// Whether the user is an administrator
    pub administrator: bool,
    /// Hotels (`htl_…`) of which the user is staff, or only `*` for all hotels
    pub hotels: Vec<String>,
    /// When the account was created
    pub created_at: edge::Instant,
    /// The address that replaces `email` when the link in the mail to it is opened
    pub pending_email: Option<String>,
    /// The language of mails to the user. Only in your own account
    pub language: Option<String>,
}

/// A change of an account. Each member can be absent.
#[derive(Input)]
#[input(name = "User")]
pub(super) struct UserUpdate {
    /// A new name
    #[input(PersonName)]
    pub name: String,
    /// A new password, with the current one
    pub password: PasswordUpdate,
    /// A new email address, with the current password. A link is mailed to it; the address changes when the link is opened
    pub email: EmailUpdate,
    /// The language of mails to you, a tag of BCP 47 such as `ja`
    #[input(LanguageTag)]
    pub language: String,
}

/// A new email address.
#[derive(Input)]
pub(super) struct EmailUpdate {
    /// The current password
    #[input(CurrentPassword)]
    pub password: String,
    /// The new email address
    #[input(AccountEmail)]
    pub new: String,
}

/// The confirmation that an account is to be closed.
#[derive(Object)]
pub(super) struct UserClose {
    /// The current password
    #[oai(validator(max_length = 128))]
    pub password: String,
}

/// A new password.
#[derive(Input)]
pub(super) struct PasswordUpdate {
    /// The current password
    #[input(CurrentPassword)]
    pub current: String,
    /// The new password, 10 to 128 characters
    #[input(NewPassword)]
    pub new: String,
}

/// The token of a link from a mail.
#[derive(Object)]
pub(super) struct EmailVerify {
    /// The `token` of the link
    #[oai(validator(min_length = 1, max_length = 200))]
    pub token: String,
}

/// A request to reset a password.
#[derive(Input)]
pub(super) struct PasswordResetCreate {
    /// The account's email address
    #[input(AccountEmail)]
    pub email: String,
}

/// A new password, authorized by a link from a mail.
#[derive(Input)]
pub(super) struct PasswordResetConfirm {
    /// The `token` of the link
    #[input(Text<1, 200>)]
    pub token: String,
    /// 10 to 128 characters
    #[input(NewPassword)]
    pub password: String,
}

impl From<Account> for User {
    fn from(account: Account) -> Self {
        Self {
            id: account.id.to_string(),
            email: account.email,
            email_verified: account.verified,
            name: account.name,
            administrator: account.roles.administrator,
            hotels: match account.roles.all_hotels {
                true => vec![ALL_HOTELS.to_owned()],
                false => account.roles.hotels.keys().map(ToString::to_string).collect(),
            },
            created_at: account.created_at.into(),
            pending_email: account.pending_email,
            language: Some(account.language).filter(|tag| !tag.is_empty()),
        }
    }
}
