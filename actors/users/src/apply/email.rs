//! Replaces the email address of an account. The account keeps its address, and with it its roles, until the owner of the new
//! mailbox opens a link.

use contracts::events::SecurityKind;
use contracts::users::{Account, ChangeEmail, InvalidField, Refusal, check_email};
use domain::UserId;

use super::register::mail_already_registered;
use super::{
    VERIFICATION_SECS, check_version, notify, open_account, record_own, revoke_sessions, save, save_update,
};
use crate::Turn;
use crate::service::{Effect, Notice};
use crate::state::{ADDRESSES, AccountRecord, MailKind, address_key};

/// Mails a link to the new address and a notice to the current one. If the new address has an account, its owner is notified
/// instead; the reply is the same.
#[group::handler]
fn change_email(turn: &mut Turn<'_>, request: ChangeEmail) -> Result<Account, Refusal> {
    let ChangeEmail { user, email, expected_version } = request;
    let mut account = open_account(turn, user)?;
    check_version(&account, expected_version)?;
    check_email(&email).map_err(Refusal::Invalid)?;
    if address_key(&email) == address_key(&account.email) {
        return Err(Refusal::Invalid(InvalidField::SameEmail));
    }
    let now = turn.now();
    account.request_mail(MailKind::EmailChange, now).map_err(Refusal::TooManyMails)?;
    account.pending_email = Some(email.clone());
    account.next_version(turn.now());
    save(turn, user, &account);
    match turn.get(&ADDRESSES, &address_key(&email)) {
        Some(owner) => mail_already_registered(turn, owner),
        None => {
            let until = now.plus_secs(VERIFICATION_SECS);
            let epoch = account.epoch;
            turn.effect(user.0, &Effect::MailEmailChange { user, email, until, epoch });
        }
    }
    notify(turn, user, &account.email, Notice::EmailChangeRequested);
    record_own(turn, SecurityKind::EmailChangeRequested, user);
    Ok(account.account(user))
}

/// Replaces the address. All sessions end, because links to set a new password in the old mailbox must become invalid.
pub(super) fn replace(
    turn: &mut Turn<'_>,
    user: UserId,
    mut account: AccountRecord,
    new: String,
) -> Result<(), Refusal> {
    if turn.has(&ADDRESSES, &address_key(&new)) {
        return Err(Refusal::AddressTaken);
    }
    let old = std::mem::replace(&mut account.email, new);
    account.pending_email = None;
    account.verified = true;
    revoke_sessions(turn, user, &mut account);
    save_update(turn, user, &mut account);
    notify(turn, user, &old, Notice::EmailChanged);
    record_own(turn, SecurityKind::EmailChanged, user);
    Ok(())
}
