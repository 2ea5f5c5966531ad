//! Accounts in requests and responses.

use api_types::Id;
use contracts::ALL_HOTELS;
use contracts::users::{Account, AccountEmail, CurrentPassword, LanguageTag, NewPassword, PersonName};
use domain::UserId;
use edge::WithETag;
use input::{Input, Text};
use poem_openapi::Object;
use use_cases::accounts::NewAccount;

type LinkToken = Text<1, 200>;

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
#[derive(Object, edge::WriteJson)]
pub(super) struct Registration {
    /// The email address
    pub email: String,
    /// Always `verification_sent`
    pub status: String,
}

/// An account.
#[derive(Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
pub(super) struct User {
    /// `usr_…`
    pub id: Id<UserId>,
    /// The email address
    pub email: String,
    /// Whether the email address is verified
    pub email_verified: bool,
    /// The user's name
    pub name: String,
    /// Whether the user is an administrator
    pub administrator: bool,
    /// Hotels (`htl_…`) of which the user is staff, or only `*` for all hotels
    pub hotel_ids: Vec<String>,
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
    /// The language of mails to you, a tag of BCP 47 such as `ja`
    #[input(LanguageTag)]
    pub language: String,
}

/// A new email address.
#[derive(Input)]
pub(super) struct EmailChange {
    /// The new email address
    #[input(AccountEmail)]
    pub email: String,
    /// The current password
    #[input(CurrentPassword)]
    pub password: String,
}

/// A new password.
#[derive(Input)]
pub(super) struct PasswordChange {
    /// The current password
    #[input(CurrentPassword)]
    pub password: String,
    /// The new password, 10 to 128 characters
    #[input(NewPassword)]
    pub new_password: String,
}

/// The confirmation that an account is to be closed.
#[derive(Input)]
pub(super) struct UserClose {
    /// The current password
    #[input(CurrentPassword)]
    pub password: String,
}

/// The token of a link from a mail.
#[derive(Input)]
pub(super) struct EmailVerify {
    /// The `token` of the link
    #[input(LinkToken)]
    pub token: String,
}

/// A new password, authorized by a link from a mail.
#[derive(Input)]
pub(super) struct PasswordResetConfirm {
    /// The `token` of the link
    #[input(LinkToken)]
    pub token: String,
    /// 10 to 128 characters
    #[input(NewPassword)]
    pub password: String,
}

/// An account, with its version as the entity tag.
pub(super) fn with_version(account: Account) -> WithETag<User> {
    WithETag::new(account.version, account.into())
}

impl From<Account> for User {
    fn from(account: Account) -> Self {
        Self {
            id: Id(account.id),
            email: account.email,
            email_verified: account.verified,
            name: account.name,
            administrator: account.roles.administrator,
            hotel_ids: match account.roles.all_hotels {
                true => vec![ALL_HOTELS.to_owned()],
                false => account.roles.hotels.keys().map(ToString::to_string).collect(),
            },
            created_at: account.created_at.into(),
            pending_email: account.pending_email,
            language: Some(account.language).filter(|tag| !tag.is_empty()),
        }
    }
}
