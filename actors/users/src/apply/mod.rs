//! State transitions, one file each.

mod account;
mod administrator;
mod alert;
mod email;
pub(crate) mod erase;
mod join;
pub(crate) mod passkey;
mod register;
mod reset;
pub(crate) mod second_factor;
pub(crate) mod security_log;
pub(crate) mod staff;
pub(crate) mod staff_names;
mod verify;

use security_log::{record, record_own};

use contracts::auth::{UserChanged, user_key};
use contracts::events::{Change, EventObject, EventType, Publish};
use contracts::users::{InvalidField, Refusal};
use domain::UserId;
use domain::text::is_language_tag;

use self::account::set_roles;
use crate::Turn;
use crate::service::{Effect, Notice};
use crate::state::{ACCOUNTS, ADDRESSES, AccountRecord, HAD_ADMINISTRATOR, address_key, user_of};

/// Lifetime of a verification link, in seconds.
const VERIFICATION_SECS: i64 = 48 * 3600;
/// Lifetime of a reset link, in seconds.
const RESET_SECS: i64 = 3600;

/// The account of the user who calls, or on whose behalf a service calls.
fn own_account(turn: &Turn<'_>) -> Result<(UserId, AccountRecord), Refusal> {
    let user = user_of(turn.caller())?;
    open_account(turn, user).map(|account| (user, account))
}

fn save(turn: &mut Turn<'_>, user: UserId, account: &AccountRecord) {
    if account.roles.administrator {
        turn.put(&HAD_ADMINISTRATOR, &0, &());
    }
    staff_names::update_for_roles(turn, user, account);
    turn.put(&ACCOUNTS, &user, account);
}

/// Saves a changed account as its next version, and reports it to the feed of events.
fn save_update(turn: &mut Turn<'_>, user: UserId, account: &mut AccountRecord) {
    account.next_version(turn.now());
    save(turn, user, account);
    publish(turn, user, EventType::UserUpdated);
}

/// Ends all sessions of an account: increments its epoch and notifies `auth`.
fn revoke_sessions(turn: &mut Turn<'_>, user: UserId, account: &mut AccountRecord) {
    account.epoch += 1;
    turn.emit(user_key(user), UserChanged { user, epoch: account.epoch });
}

/// Reports a change of an account to the feed of events, which only its owner sees.
fn publish(turn: &mut Turn<'_>, user: UserId, kind: EventType) {
    let changes = vec![Change { kind, object: EventObject::User(user) }];
    turn.emit(user.0, Publish { changes, at: turn.now(), is_test: false });
}

/// Notifies the owner of an account by mail.
fn notify(turn: &mut Turn<'_>, user: UserId, email: &str, notice: Notice) {
    // An invitation is for an address, which may have an account.
    let by_address = || turn.get(&ACCOUNTS, &turn.get(&ADDRESSES, &address_key(email))?);
    let language = turn.get(&ACCOUNTS, &user).or_else(by_address).map(|account| account.language);
    // These two belong to their address: the first must outlast the account, and the second needs none.
    let account = (!matches!(notice, Notice::AccountClosed | Notice::Invited { .. })).then_some(user);
    let language = language.unwrap_or_default();
    turn.effect(user.0, &Effect::MailNotice { user: account, email: email.to_owned(), notice, language });
}

/// The open account with this address.
fn account_by_email(turn: &Turn<'_>, email: &str) -> Result<(UserId, AccountRecord), Refusal> {
    let user = turn.get(&ADDRESSES, &address_key(email)).ok_or(Refusal::NoSuchUser)?;
    Ok((user, open_account(turn, user)?))
}

fn open_account(turn: &Turn<'_>, user: UserId) -> Result<AccountRecord, Refusal> {
    turn.get(&ACCOUNTS, &user).filter(|account| !account.closed).ok_or(Refusal::NoSuchUser)
}

/// An account that may get a second factor. Before verification it may be a stranger's, whose factor would outlast the password reset
/// of the address's owner.
fn verified_account(turn: &Turn<'_>, user: UserId) -> Result<AccountRecord, Refusal> {
    Some(open_account(turn, user)?).filter(|account| account.verified).ok_or(Refusal::Unverified)
}

fn check_language(language: &str) -> Result<(), Refusal> {
    if is_language_tag(language) { Ok(()) } else { Err(Refusal::Invalid(InvalidField::Language)) }
}

fn check_hash(password_hash: &str) -> Result<(), Refusal> {
    if is_hash(password_hash) { Ok(()) } else { Err(Refusal::Invalid(InvalidField::PasswordNotHashed)) }
}

/// Whether a text has the form of a hash made by [`crate::password::hash`]: `$argon2id$v=19$m=…,t=…,p=…$SALT$HASH`. The next
/// version of the library may accept others, so turns do not ask it.
fn is_hash(text: &str) -> bool {
    let plain = |part: &str| {
        let allowed = |byte: u8| byte.is_ascii_alphanumeric() || b"+/=,".contains(&byte);
        !part.is_empty() && part.bytes().all(allowed)
    };
    let parts: Vec<&str> = text.split('$').collect();
    text.len() <= 256
        && parts.len() == 6
        && text.starts_with("$argon2id$")
        && parts[2..].iter().all(|part| plain(part))
}

fn check_version(account: &AccountRecord, expected: Option<u64>) -> Result<(), Refusal> {
    match expected {
        Some(expected) if expected != account.version => Err(Refusal::Stale(account.version)),
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_hashes_have_the_form_of_one() {
        let hash = crate::password::hash("correct horse", [1; 16]);
        assert!(is_hash(&hash));
        for text in ["correct horse", "$argon2id$correct horse", "$argon2id$v=19$$salt$hash", &hash.repeat(3)]
        {
            assert!(!is_hash(text), "{text}");
        }
    }
}
