//! Creates the account of the first administrator.

use contracts::events::EventType;
use contracts::users::{Account, CreateAdministrator, Refusal, Roles, check_email, check_name};
use domain::UserId;
use protocol::Slot;

use super::security_log::{emit, record_roles};
use super::{check_hash, publish, save};
use crate::Turn;
use crate::state::{ADDRESSES, AccountRecord, HAD_ADMINISTRATOR, address_key};

/// Without effect if there has been one, or the address has an account.
#[group::handler]
fn create_administrator(
    turn: &mut Turn<'_>,
    request: CreateAdministrator,
) -> Result<Option<Account>, Refusal> {
    let CreateAdministrator { email, name, password_hash } = request;
    check_email(&email).map_err(Refusal::Invalid)?;
    check_name(&name).map_err(Refusal::Invalid)?;
    check_hash(&password_hash)?;
    if turn.has(&HAD_ADMINISTRATOR, &0) || turn.has(&ADDRESSES, &address_key(&email)) {
        return Ok(None);
    }
    let user = UserId(turn.fresh_id(Slot::default()));
    let mut account = AccountRecord::new(email, name, password_hash, turn.now());
    account.verified = true;
    account.roles = Roles { administrator: true, ..Roles::default() };
    save(turn, user, &account);
    publish(turn, user, EventType::UserCreated);
    record_roles(turn, emit, user, &Roles::default(), &account.roles);
    Ok(Some(account.account(user)))
}
