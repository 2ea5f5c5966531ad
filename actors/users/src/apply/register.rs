//! Registers an account.

use contracts::events::EventType;
use contracts::users::{Refusal, Register, check_email, check_name};
use domain::UserId;
use protocol::Slot;

use super::{VERIFICATION_SECS, check_hash, check_language, publish, save};
use crate::Turn;
use crate::service::Effect;
use crate::state::{ACCOUNTS, ADDRESSES, AccountRecord, MailKind, address_key};

/// Creates an account. If the address has one, its owner is notified by email; the reply is the same.
#[group::handler]
fn register(turn: &mut Turn<'_>, request: Register) -> Result<(), Refusal> {
    let Register { email, name, password_hash, language } = request;
    check_email(&email).map_err(Refusal::Invalid)?;
    check_name(&name).map_err(Refusal::Invalid)?;
    check_hash(&password_hash)?;
    if !language.is_empty() {
        check_language(&language)?;
    }
    let now = turn.now();
    if let Some(user) = turn.get(&ADDRESSES, &address_key(&email)) {
        mail_already_registered(turn, user);
        return Ok(());
    }
    let user = UserId(turn.fresh_id(Slot::default()));
    let mut account =
        AccountRecord { language, ..AccountRecord::new(email.clone(), name, password_hash, now) };
    let _ = account.request_mail(MailKind::Registration, now);
    save(turn, user, &account);
    publish(turn, user, EventType::UserCreated);
    turn.effect(user.0, &Effect::MailVerification { user, email, until: now.plus_secs(VERIFICATION_SECS) });
    Ok(())
}

/// Notifies the owner of an account that somebody has tried to register its address.
pub(super) fn mail_already_registered(turn: &mut Turn<'_>, user: UserId) {
    let Some(mut account) = turn.get(&ACCOUNTS, &user) else { return };
    // A limit of its own: the page promises a mail, also right after the first registration.
    if account.request_mail(MailKind::AlreadyRegistered, turn.now()).is_err() {
        return;
    }
    save(turn, user, &account);
    turn.effect(user.0, &Effect::MailAlreadyRegistered { user, email: account.email });
}
