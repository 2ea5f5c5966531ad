//! Stored trees and their indexes.

use contracts::privacy::{AddressHash, Retention};
use contracts::users::{Account, Erasure, Invitation, Passkey, Refusal, Roles};
use domain::{Date, HotelId, UserId};
use group::{Index, Tree};
use protocol::{Principal, Timestamp, codec};
use serde::{Deserialize, Serialize};

group::trees!(
    /// Accounts by user, including closed ones.
    pub(crate) const ACCOUNTS: Tree<UserId, AccountRecord> = Tree::new(32, "accounts");
    /// Open accounts by [`address_key`].
    pub(crate) const ADDRESSES: Index<String, UserId> = Index::new(
        33,
        "addresses",
        &ACCOUNTS.entries(|user, account| (!account.closed).then(|| (address_key(&account.email), *user))),
    );
    /// Open accounts by the time of their last change.
    pub(crate) const BY_CHANGE: Index<(Timestamp, UserId)> = Index::new(
        70,
        "accounts by change",
        &ACCOUNTS.keys(|user, account| (!account.closed).then_some((account.updated_at, *user))),
    );
    /// Open accounts whose address is not verified.
    pub(crate) const UNVERIFIED: Index<UserId> = Index::new(
        71,
        "unverified accounts",
        &ACCOUNTS.keys(|user, account| (!account.closed && !account.verified).then_some(*user)),
    );
    /// Accounts by the [`AddressHash`] of the address that is to replace theirs.
    pub(crate) const PENDING_ADDRESSES: Index<(u128, UserId)> = Index::new(
        38,
        "pending addresses",
        &ACCOUNTS.keys(|user, account| Some((AddressHash::of(account.pending_email.as_ref()?).0, *user))),
    );
    /// The accounts that have a role at a hotel.
    pub(crate) const STAFF: Index<(HotelId, UserId)> = Index::new(
        40,
        "staff",
        &ACCOUNTS.keys(|user, account| {
            account.roles.hotels.keys().map(|hotel| (*hotel, *user)).collect::<Vec<_>>()
        }),
    );

    /// The names that hotels keep for their staff. See [`crate::apply::staff_names`].
    pub(crate) const STAFF_NAMES: Tree<(UserId, HotelId), StaffName> = Tree::new(41, "names of staff");
    /// The same names by hotel.
    pub(crate) const NAMES_BY_HOTEL: Index<(HotelId, UserId), String> = Index::new(
        42,
        "names of staff by hotel",
        &STAFF_NAMES.entries(|&(user, hotel), kept| [((hotel, user), kept.name.clone())]),
    );
    /// The names of former staff, by the day on which they left.
    pub(crate) const FORMER_STAFF: Index<(Date, UserId, HotelId)> = Index::new(
        43,
        "former staff",
        &STAFF_NAMES.keys(|&(user, hotel), kept| kept.left_on.map(|day| (day, user, hotel))),
    );

    /// Passkeys by [`passkey_key`].
    pub(crate) const PASSKEYS: Tree<u128, PasskeyRecord> = Tree::new(34, "passkeys");
    /// Passkeys by user.
    pub(crate) const USER_PASSKEYS: Index<(UserId, u128)> =
        Index::new(35, "passkeys of users", &PASSKEYS.keys(|id, record| [(record.passkey.user, *id)]));

    /// Invitations to the staff of hotels, by [`address_key`] and hotel.
    pub(crate) const INVITATIONS: Tree<(String, HotelId), Invitation> = Tree::new(36, "invitations");
    /// Recent erasures, by an id that grows with time.
    pub(crate) const ERASURES: Tree<u128, Erasure> = Tree::new(37, "erasures");
    /// Under key 0, once an account has been an administrator: the set-up link is then void for ever. Not an index, because
    /// the row stays after the last administrator has lost the role.
    pub(crate) const HAD_ADMINISTRATOR: Tree<u8, ()> = Tree::new(39, "had an administrator");
);

/// The hotel in [`STAFF_NAMES`] of administrators and of the staff of all hotels. A single hotel's name for them takes precedence.
pub(crate) const EVERY_HOTEL: HotelId = HotelId(0);

/// The name that a hotel keeps for a colleague.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct StaffName {
    pub name: String,
    /// The day on which the role ended, in UTC.
    pub left_on: Option<Date>,
}

/// The key of a passkey: ids have different lengths.
pub(crate) fn passkey_key(credential: &[u8]) -> u128 {
    codec::hash128(&[b"passkey", credential])
}

/// A passkey of an account.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct PasskeyRecord {
    pub passkey: Passkey,
    /// When the latest challenge that it has signed was made.
    pub challenged_at: Timestamp,
}

/// The second factor of an account.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SecondFactorRecord {
    /// The secret that the authenticator app has, encrypted with the cluster key.
    pub secret: String,
    pub enabled_at: Timestamp,
    /// The step of the last code. Only later ones are accepted.
    pub last_step: u64,
    /// Keyed tags of the unused recovery codes.
    pub recovery: Vec<String>,
}

/// An account. A closed account keeps its id and no personal data.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct AccountRecord {
    /// As typed.
    pub email: String,
    /// As typed.
    pub name: String,
    /// argon2id, as a PHC string.
    pub password_hash: String,
    /// Whether the email address is verified.
    pub verified: bool,
    pub roles: Roles,
    pub created_at: Timestamp,
    /// Incremented with each change.
    pub version: u64,
    /// Incremented to end all sessions of the account.
    pub epoch: u32,
    /// Requests for mails, by [`MailKind`].
    pub mails: [MailRequests; 4],
    pub closed: bool,
    /// The address that replaces `email` when its owner opens the link in a mail.
    pub pending_email: Option<String>,
    /// When it got its version.
    pub updated_at: Timestamp,
    /// See [`Account::language`].
    pub language: String,
    /// Present while two-step verification is on.
    pub second_factor: Option<SecondFactorRecord>,
    /// The name that it had with a verified address, before its first other one.
    pub former_name: Option<String>,
}

/// The kinds of mails that people without the account's password can request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum MailKind {
    /// Verify an address.
    Registration,
    /// Set a new password.
    Reset,
    /// Confirm a new address.
    EmailChange,
    /// An account with this address exists.
    AlreadyRegistered,
}

/// The recent requests for one kind of mail to one account.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Default)]
pub(crate) struct MailRequests {
    /// When the last mail was requested.
    pub at: Timestamp,
    /// Mails since the last day without one.
    pub count: u8,
}

/// The interval after the first mail, in seconds. It doubles with each further mail.
const MAIL_INTERVAL_SECS: i64 = 60;
/// The longest interval between two mails, in seconds. It is shorter than the lifetime of the links, so that the mailbox
/// always has a link that works, however many mails others have requested.
const MAIL_INTERVAL_SECS_MAX: i64 = 30 * 60;
/// After this time without a mail, the interval starts again, in seconds.
const MAIL_QUIET_SECS: i64 = 24 * 3600;

impl MailRequests {
    /// The number of seconds until the next mail can be requested.
    fn wait_secs(self, now: Timestamp) -> i64 {
        let doublings = u32::from(self.count.saturating_sub(1)).min(10);
        let interval = match self.count {
            0 => 0,
            _ => (MAIL_INTERVAL_SECS << doublings).min(MAIL_INTERVAL_SECS_MAX),
        };
        (self.at.plus_secs(interval).0 - now.0 + 999).div_euclid(1000).max(0)
    }
}

impl AccountRecord {
    /// An unverified account without roles.
    pub fn new(email: String, name: String, password_hash: String, now: Timestamp) -> Self {
        let first = Self { version: 1, epoch: 1, created_at: now, updated_at: now, ..Self::default() };
        Self { email, name, password_hash, ..first }
    }

    /// Whether it was never verified, and its retention period is over.
    pub fn is_abandoned(&self, retention: Retention, now: Timestamp) -> bool {
        !self.closed
            && !self.verified
            && Retention::is_over(retention.unverified_account_days, self.updated_at, now)
    }

    /// Counts a request for a mail. If the last one was too recent, the error is the number of seconds to wait.
    pub fn request_mail(&mut self, kind: MailKind, now: Timestamp) -> Result<(), u32> {
        let requests = &mut self.mails[kind as usize];
        if requests.at.plus_secs(MAIL_QUIET_SECS) <= now {
            *requests = MailRequests::default();
        }
        match requests.wait_secs(now) {
            0 => {
                *requests = MailRequests { at: now, count: requests.count.saturating_add(1) };
                Ok(())
            }
            wait => Err(u32::try_from(wait).unwrap_or(u32::MAX)),
        }
    }

    /// Makes a change the next version of the account.
    pub fn next_version(&mut self, now: Timestamp) {
        self.version += 1;
        self.updated_at = now;
    }

    /// The account as its owner can see it.
    pub fn account(&self, id: UserId) -> Account {
        Account {
            id,
            email: self.email.clone(),
            name: self.name.clone(),
            verified: self.verified,
            roles: self.roles.clone(),
            created_at: self.created_at,
            version: self.version,
            pending_email: self.pending_email.clone(),
            updated_at: self.updated_at,
            language: self.language.clone(),
        }
    }
}

/// The key of an address in [`ADDRESSES`].
pub(crate) fn address_key(email: &str) -> String {
    domain::email::key(email)
}

/// The user who calls, or on whose behalf a service calls.
pub(crate) fn user_of(caller: &Principal) -> Result<UserId, Refusal> {
    caller.effective_subject().parse().map_err(|_| Refusal::NotAUser)
}
