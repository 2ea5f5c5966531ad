//! Password reset by mail.

use contracts::events::SecurityKind;
use contracts::users::{Account, Refusal, RequestPasswordReset, ResetPassword, Roles};

use super::{
    RESET_SECS, account_by_email, check_hash, notify, open_account, passkey, record_own, revoke_sessions,
    save,
};
use crate::Turn;
use crate::links::is_valid_reset;
use crate::service::{Effect, Notice, Users};
use crate::state::{MailKind, USER_PASSKEYS, address_key};

/// Sends a link if the account exists and no mail was sent recently. The reply does not reveal this.
#[group::handler]
fn request_reset(turn: &mut Turn<'_>, request: &RequestPasswordReset) {
    let Ok((user, mut account)) = account_by_email(turn, &request.email) else { return };
    // No mailbox has such an address (RFC 2606). The link would only reach the readers of the mail folder or of a catch-all relay.
    if address_key(&account.email).ends_with(".invalid") {
        return;
    }
    let now = turn.now();
    if account.request_mail(MailKind::Reset, now).is_ok() {
        save(turn, user, &account);
        let until = now.plus_secs(RESET_SECS);
        turn.effect(user.0, &Effect::MailReset { user, email: account.email, until, epoch: account.epoch });
    }
}

/// Sets a new password. The link works once, because a reset increments the epoch for which the link is valid. The link
/// also proves that the user can read the mail, so the address becomes verified.
#[group::handler]
fn reset_password(turn: &mut Turn<'_>, users: &Users, request: ResetPassword) -> Result<Account, Refusal> {
    let ResetPassword { link, password_hash } = request;
    check_hash(&password_hash)?;
    let mut account = open_account(turn, link.user).map_err(|_| Refusal::BadLink)?;
    if !is_valid_reset(&users.links, &link, account.epoch, turn.now()) {
        return Err(Refusal::BadLink);
    }
    account.password_hash = password_hash;
    account.verified = true;
    account.next_version(turn.now());
    revoke_sessions(turn, link.user, &mut account);
    save(turn, link.user, &account);
    notify(turn, link.user, &account.email, Notice::PasswordChanged);
    record_own(turn, SecurityKind::PasswordReset, link.user);
    // Whoever knew the old password may have added one. Staff keep theirs: with `staff_needs_second_factor`, a mailbox alone then does not
    // open the desk.
    if account.roles == Roles::default() && passkey::remove_all(turn, link.user) {
        notify(turn, link.user, &account.email, Notice::PasskeyRemoved);
        record_own(turn, SecurityKind::PasskeyRemoved, link.user);
    } else if !turn.scan(&USER_PASSKEYS, &(link.user,), 1).is_empty() {
        notify(turn, link.user, &account.email, Notice::PasskeysKept);
    }
    Ok(account.account(link.user))
}
