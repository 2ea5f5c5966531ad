//! Passkeys: added, used and removed.

use contracts::events::SecurityKind;
use contracts::users::{
    AddPasskey, InvalidField, NewPasskey, PASSKEYS_MAX, Passkey, Refusal, RemovePasskey, UsePasskey,
};
use domain::UserId;
use protocol::Timestamp;

use super::{notify, open_account, record_own, revoke_sessions, save, verified_account};
use crate::Turn;
use crate::service::Notice;
use crate::state::{PASSKEYS, PasskeyRecord, USER_PASSKEYS, passkey_key};

/// The longest id of a passkey (Web Authentication §4), public key and name, in bytes.
const CREDENTIAL_BYTES_MAX: usize = 1023;
const KEY_BYTES_MAX: usize = 2048;
const NAME_BYTES_MAX: usize = 200;

#[group::handler]
fn add(turn: &mut Turn<'_>, request: AddPasskey) -> Result<(), Refusal> {
    let AddPasskey { user, passkey } = request;
    let mut account = verified_account(turn, user)?;
    let NewPasskey { credential, key, name, .. } = &passkey;
    let is_long =
        credential.len() > CREDENTIAL_BYTES_MAX || key.len() > KEY_BYTES_MAX || name.len() > NAME_BYTES_MAX;
    let is_full = turn.scan(&USER_PASSKEYS, &user, PASSKEYS_MAX).len() == PASSKEYS_MAX;
    let id = passkey_key(credential);
    if is_long || is_full || turn.has(&PASSKEYS, &id) {
        return Err(Refusal::Invalid(InvalidField::Passkey));
    }
    let passkey = Passkey { user, passkey, created_at: turn.now(), used_at: None };
    turn.put(&PASSKEYS, &id, &PasskeyRecord { passkey, challenged_at: Timestamp(0) });
    revoke_sessions(turn, user, &mut account);
    save(turn, user, &account);
    notify(turn, user, &account.email, Notice::PasskeyAdded);
    record_own(turn, SecurityKind::PasskeyAdded, user);
    Ok(())
}

#[group::handler]
fn remove(turn: &mut Turn<'_>, request: &RemovePasskey) -> Result<(), Refusal> {
    let user = request.user;
    let id = passkey_key(&request.credential);
    let account = open_account(turn, user)?;
    if turn.has(&USER_PASSKEYS, &(user, id)) {
        turn.remove(&PASSKEYS, &id);
        notify(turn, user, &account.email, Notice::PasskeyRemoved);
        record_own(turn, SecurityKind::PasskeyRemoved, user);
    }
    Ok(())
}

#[group::handler]
fn use_passkey(turn: &mut Turn<'_>, request: &UsePasskey) -> Result<(), Refusal> {
    let id = passkey_key(&request.credential);
    let mut record = turn.get(&PASSKEYS, &id).ok_or(Refusal::WrongCode)?;
    if request.challenged_at <= record.challenged_at {
        return Err(Refusal::WrongCode);
    }
    record.challenged_at = request.challenged_at;
    record.passkey.used_at = Some(turn.now());
    turn.put(&PASSKEYS, &id, &record);
    Ok(())
}

/// Removes all passkeys of an account, and returns whether it had any.
pub(super) fn remove_all(turn: &mut Turn<'_>, user: UserId) -> bool {
    let passkeys = turn.scan(&USER_PASSKEYS, &user, PASSKEYS_MAX);
    for ((_, id), ()) in &passkeys {
        turn.remove(&PASSKEYS, id);
    }
    !passkeys.is_empty()
}
