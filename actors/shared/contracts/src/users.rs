//! The contract of `users`: accounts and their roles.

mod check;
mod entered;
mod passkey;
mod privacy;
pub mod problems;
mod second_factor;
mod security_log;
mod staff;

pub use check::*;
pub use entered::*;
pub use passkey::*;
pub use privacy::*;
pub use second_factor::*;
pub use security_log::*;
pub use staff::*;

use std::collections::BTreeMap;

use domain::{HotelId, UserId};
use protocol::{Access, Request, Route, Timestamp, VariantOf, codec};
use serde::{Deserialize, Serialize};

use crate::{Explain, HotelRole, scope};

/// The shortest password, in characters.
pub const PASSWORD_CHARS_MIN: usize = 10;
/// The longest password, in characters.
pub const PASSWORD_CHARS_MAX: usize = 128;
/// The longest email address, in bytes (RFC 5321 §4.5.3.1.3).
pub const EMAIL_BYTES_MAX: usize = domain::email::BYTES_MAX;
pub use crate::NAME_CHARS_MAX;

/// The part of a link's token that can be in a log: user, expiry and a hash of the tag.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MailLink {
    pub user: UserId,
    /// When the link expires.
    pub until: Timestamp,
    /// See [`MailLink::tag_hash`].
    pub tag_hash: [u8; 32],
}

impl MailLink {
    /// Parses the token of a link: `usr_….1795435200.TAG`. The service verifies it.
    pub fn of_token(token: &str) -> Option<Self> {
        let mut parts = token.split('.');
        let user = parts.next()?.parse().ok()?;
        let until = Timestamp(parts.next()?.parse::<i64>().ok()?.checked_mul(1000)?);
        let tag = parts.next().filter(|tag| !tag.is_empty() && tag.len() <= 64)?;
        parts.next().is_none().then(|| Self { user, until, tag_hash: Self::tag_hash(tag) })
    }

    /// Formats the token that [`MailLink::of_token`] parses.
    pub fn token(user: UserId, until: Timestamp, tag: &str) -> String {
        format!("{user}.{}.{tag}", until.seconds())
    }

    /// The hash of a tag in commands.
    pub fn tag_hash(tag: &str) -> [u8; 32] {
        codec::hash_secret("auberge users mail link", tag)
    }
}

/// Roles of an account, in addition to those of a guest.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default)]
pub struct Roles {
    /// All scopes.
    pub administrator: bool,
    /// Hotels of which the user is staff, with the role at each.
    pub hotels: BTreeMap<HotelId, HotelRole>,
    /// Staff of all hotels, including any created later.
    pub all_hotels: bool,
}

/// The grants that a user's tokens can contain.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Grants {
    pub user: UserId,
    /// All scopes of the user's roles, sorted.
    pub scopes: Vec<String>,
    /// Hotels of which the user is staff, with the role there ([`HotelRole::in_token`]), or [`ALL_HOTELS`](crate::ALL_HOTELS).
    pub hotels: Vec<String>,
    /// Incremented when the password or the roles change or the account is closed. Refresh tokens of earlier epochs are
    /// invalid.
    pub epoch: u32,
}

/// An account, as its owner can see it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Account {
    pub id: UserId,
    /// As typed.
    #[serde(serialize_with = "protocol::disclosure::email")]
    pub email: String,
    /// As typed.
    pub name: String,
    /// Whether the email address is verified.
    pub verified: bool,
    pub roles: Roles,
    pub created_at: Timestamp,
    /// Incremented with each change.
    pub version: u64,
    /// The address that replaces `email` when its owner opens the link in a mail.
    #[serde(serialize_with = "protocol::disclosure::email")]
    pub pending_email: Option<String>,
    /// When it got its version.
    pub updated_at: Timestamp,
    /// The language of mails, as a tag of BCP 47: `ja`, `en-US`. Empty if it is not known: then they are in English.
    pub language: String,
}

/// Creates an account. The reply does not reveal whether the address has an account.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = Access::ANYONE)]
pub struct Register {
    /// Checked by [`check_email`].
    pub email: String,
    /// Checked by [`check_name`].
    pub name: String,
    /// argon2id, as a PHC string.
    pub password_hash: String,
    /// See [`Account::language`].
    pub language: String,
}

/// Verifies an email address with a link from a mail. If the link is for the account's new address, this address becomes the
/// account's address.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = Access::ANYONE)]
pub struct VerifyEmail {
    pub link: MailLink,
}

/// Sends the verification mail again to the caller.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = Access::scopes(&[scope::PROFILE]))]
pub struct ResendVerification;

/// Sends a mail to reset the password. The reply does not reveal whether the address has an account.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = Access::ANYONE)]
pub struct RequestPasswordReset {
    pub email: String,
}

/// Sets a new password with a link from a mail and ends all sessions of the account.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = Account, route = Route::SINGLE, access = Access::ANYONE)]
pub struct ResetPassword {
    pub link: MailLink,
    /// argon2id, as a PHC string.
    pub password_hash: String,
}

/// Reads whether [`ResetPassword`] would accept a link.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = bool, route = Route::SINGLE, access = Access::services(&["ui"]))]
pub struct CheckResetLink {
    pub link: MailLink,
}

/// Changes the caller's account.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = Account, route = Route::SINGLE, access = Access::scopes(&[scope::PROFILE]))]
pub struct UpdateProfile {
    pub name: Option<String>,
    /// The version that the account must have.
    pub expected_version: Option<u64>,
    /// A tag of BCP 47: `ja`, `en-US`.
    pub language: Option<String>,
}

/// Changes the password and ends all sessions of the account. The sender has verified the current password.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = Account, route = Route::SINGLE, access = Access::services(&["ui", "users"]))]
pub struct ChangePassword {
    pub user: UserId,
    /// argon2id, as a PHC string.
    pub password_hash: String,
}

/// Closes an account. The sender has verified the password: a token with the scope `profile` is not sufficient.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = Access::services(&["ui", "users"]))]
pub struct CloseAccount {
    pub user: UserId,
    /// The version that the account must have.
    pub expected_version: Option<u64>,
}

/// Requests another email address for an account, and mails a link to it. The address changes when the link is opened; until
/// then the account keeps its address. The sender has verified the password.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = Account, route = Route::SINGLE, access = Access::services(&["ui", "users"]))]
pub struct ChangeEmail {
    pub user: UserId,
    /// Checked by [`check_email`].
    pub email: String,
    /// The version that the account must have.
    pub expected_version: Option<u64>,
}

/// Sets all roles of an account. An account whose address is not verified can have none, because anyone can register an
/// address.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = Account, route = Route::SINGLE, access = Access::scopes(&[scope::CLUSTER_MANAGE]).sensitive())]
pub struct SetRoles {
    pub email: String,
    pub roles: Roles,
    /// Further hotels, at which the user keeps the present role. Refused if there is none.
    pub kept_hotels: Vec<HotelId>,
    /// Refused if the account has another version.
    #[serde(default)]
    pub expect: Option<u64>,
}

/// Creates the account of the first administrator, with a verified address. The reply is `None` if there has ever been an administrator,
/// or the address has an account, which does not change.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = Option<Account>, route = Route::SINGLE, access = Access::services(&["ui", "users"]))]
pub struct CreateAdministrator {
    pub email: String,
    /// The name of the account.
    pub name: String,
    /// argon2id, as a PHC string.
    pub password_hash: String,
}

/// Reads whether there has ever been an administrator.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = bool, route = Route::SINGLE, access = Access::services(&["ui", "users"]))]
pub struct HasHadAdministrator;

/// Lists the administrators, who are told about faults of the installation.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = Vec<Account>, route = Route::SINGLE, access = Access::services(&["users"]))]
pub struct ListAdministrators;

/// Verifies a password. The reply is `None` if the account does not exist or the password is wrong. Queries are not
/// stored, and `Debug` does not show the password.
#[derive(Clone, PartialEq, Serialize, Deserialize, Request, derive_more::Debug)]
#[request(reply = Option<Grants>, route = Route::SINGLE, access = Access::services(&["auth", "ui", "users"]), heavy)]
#[debug("VerifyPassword")]
pub struct VerifyPassword {
    pub email: String,
    pub password: String,
}

/// Reads the grants that a user's tokens can contain.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = Grants, route = Route::SINGLE, access = Access::services(&["auth", "ui"]))]
pub struct GetGrants {
    pub user: UserId,
}

/// Reads the caller's account.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(
    reply = Account,
    route = Route::SINGLE,
    access = Access::scopes(&[scope::PROFILE]).or_services(&["auth"]),
)]
pub struct GetOwnAccount;

/// Reads whether the caller is an account that has verified this address. Its unpaid bookings with that address need no code.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = bool, route = Route::SINGLE, access = Access::scopes(&[scope::RESERVATIONS_WRITE]))]
pub struct HasVerifiedAddress {
    pub address: crate::privacy::AddressHash,
}

/// Reads the caller's claims that an app may see (OpenID Connect Core §5.3).
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = UserInfo, route = Route::SINGLE, access = Access::scopes(&[scope::OPENID]))]
pub struct GetUserInfo;

/// The reply to [`GetUserInfo`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UserInfo {
    pub user: UserId,
    /// With the scope `profile`.
    pub name: Option<String>,
    /// The address and whether it is verified, with the scope `email` or `profile`.
    pub email: Option<(String, bool)>,
}

/// Hashes a new password, for callers that cannot hash it themselves. `Debug` does not show the password.
#[derive(Clone, PartialEq, Serialize, Deserialize, Request, derive_more::Debug)]
#[request(reply = String, route = Route::SINGLE, access = Access::services(&["ui", "users"]), heavy)]
#[debug("HashPassword")]
pub struct HashPassword {
    /// [`PASSWORD_CHARS_MIN`] to [`PASSWORD_CHARS_MAX`] characters.
    pub password: String,
    /// Random bytes from the caller.
    pub salt: [u8; 16],
}
// The reply is a PHC string.

/// Lists accounts by email address.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = Vec<Account>, route = Route::SINGLE, access = crate::any_of!(CLUSTER_READ))]
pub struct ListAccounts {
    /// Only addresses that sort after this one.
    pub after: Option<String>,
    /// The largest number of accounts, 1 to 101.
    pub limit: u16,
    /// In place of `after`: the accounts in the order of their last changes, after this one.
    pub changed_after: Option<(Timestamp, UserId)>,
}

/// The reply to [`VerifyPassword`] if the account does not exist or the password is wrong.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct WrongPassword;

/// A domain refusal. `Display` is for logs: the crate `wording` has the words.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error, Explain)]
#[error("{self:?}")]
pub enum Refusal {
    /// The account does not exist or is closed.
    #[refusal("refused-no-such-user", problem = NOT_FOUND)]
    NoSuchUser,
    /// The link is forged, has expired, or was used.
    #[refusal("refused-bad-link", problem = problems::BAD_LINK)]
    BadLink,
    /// The account has another version than expected: its current version.
    #[refusal("refused-changed", problem = PRECONDITION_FAILED)]
    Stale(u64),
    /// The caller is a client or a service, not a user.
    #[refusal("refused-not-a-user", problem = problems::NOT_A_USER)]
    NotAUser,
    /// A field is invalid.
    #[refusal(value, problem = INVALID)]
    Invalid(InvalidField),
    /// The email address of the account is not verified.
    #[refusal("refused-unverified", problem = problems::UNVERIFIED)]
    Unverified,
    /// Another account has the email address.
    #[refusal("refused-address-taken", problem = problems::ADDRESS_TAKEN)]
    AddressTaken,
    /// Mails to this account were requested too often. The next one can be requested after this number of seconds.
    #[refusal("refused-too-many-mails", minutes = value.div_ceil(60), problem = RATE_LIMITED, retry_after = *value)]
    TooManyMails(u32),
    /// Two-step verification is on already.
    #[refusal("refused-second-factor-exists", problem = CONFLICT)]
    SecondFactorExists,
    /// The code of the authenticator app is wrong or was used, or two-step verification is off; or a passkey is unknown or has
    /// signed a newer challenge.
    #[refusal("refused-wrong-code", problem = FORBIDDEN)]
    WrongCode,
    /// The caller is not staff of this hotel and no administrator.
    #[refusal("refused-not-your-hotel", problem = FORBIDDEN)]
    NotYourHotel,
    /// Staff cannot take the role away from themselves.
    #[refusal("refused-own-role", problem = problems::OWN_ROLE)]
    OwnRole,
    /// See [`INVITATIONS_MAX`].
    #[refusal("refused-too-many-invitations", max = INVITATIONS_MAX, problem = problems::TOO_MANY_INVITATIONS)]
    TooManyInvitations,
    /// There is no valid invitation to the caller's address.
    #[refusal("refused-not-invited", problem = NOT_FOUND)]
    NotInvited,
    /// The token lacks one of the scopes that an export of the user's data needs.
    #[refusal("refused-partial-access", problem = INSUFFICIENT_SCOPE)]
    PartialAccess,
}

protocol::contract! {
    /// The service `users`.
    pub struct Users = "users";
    refusal Refusal;

    /// Commands, stored by position. Commands contain hashes of passwords only.
    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    pub enum Command {
        Register,
        VerifyEmail,
        ResendVerification,
        RequestPasswordReset,
        ResetPassword,
        UpdateProfile,
        ChangePassword,
        CloseAccount,
        SetRoles,
        CreateAdministrator,
        ChangeEmail,
        EnableSecondFactor,
        DisableSecondFactor,
        ResetSecondFactor,
        UseSecondFactor,
        AddPasskey,
        RemovePasskey,
        UsePasskey,
        RecordFailedSignIn,
        InviteStaff,
        RemoveStaff,
        RevokeInvitation,
        AcceptInvitations,
        SetStaffRole,
        WithdrawInvitations,
        RecordExport,
        Erase,
        ApplyRetention,
        JoinStaff,
        SetStaffName,
        NotifyManagers,
    }

    /// Replies to commands, stored by position.
    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    pub enum Reply { Done(()), Account(Account) }

    /// Queries.
    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    pub enum Query {
        VerifyPassword,
        GetGrants,
        GetOwnAccount,
        HashPassword,
        ListAccounts,
        GetAccount,
        FindUser,
        GetUserInfo,
        HasVerifiedAddress,
        GetSecondFactor,
        GetPasskey,
        ListPasskeys,
        ListStaff,
        GetStaffNames,
        FindDataSubject,
        ListErasures,
        ListUnverified,
        HasHadAdministrator,
        GetInvitation,
        ListAdministrators,
        CheckResetLink,
    }

    /// Replies to queries.
    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    pub enum Answer {
        WrongPassword(WrongPassword),
        Grants(Grants),
        Account(Account),
        PasswordHash(String),
        Accounts(Vec<Account>),
        User(Option<UserId>),
        UserInfo(UserInfo),
        SecondFactor(Option<SecondFactor>),
        Passkey(Option<Passkey>),
        Passkeys(Vec<Passkey>),
        Staff(Staff),
        StaffNames(Vec<(UserId, String)>),
        DataSubject(Box<DataSubject>),
        Erasures(Vec<Erasure>),
        Unverified(crate::privacy::Scanned<UserId>),
        Yes(bool),
        Invitation(OpenInvitation),
    }
}

impl From<Option<Account>> for Reply {
    fn from(account: Option<Account>) -> Self {
        account.map_or(Self::Done(()), Self::Account)
    }
}

impl VariantOf<Reply> for Option<Account> {
    fn from_message(message: Reply) -> Option<Self> {
        match message {
            Reply::Done(()) => Some(None),
            Reply::Account(account) => Some(Some(account)),
        }
    }
}

impl From<Option<Grants>> for Answer {
    fn from(grants: Option<Grants>) -> Self {
        grants.map_or(Self::WrongPassword(WrongPassword), Self::Grants)
    }
}

impl VariantOf<Answer> for Option<Grants> {
    fn from_message(message: Answer) -> Option<Self> {
        match message {
            Answer::WrongPassword(WrongPassword) => Some(None),
            Answer::Grants(grants) => Some(Some(grants)),
            _ => None,
        }
    }
}
