//! Accepts an invitation by the link in its mail. The link never changes the password of a verified account.

use contracts::events::{EventType, LoggedRole, RecordSecurityEntry, SecurityKind};
use contracts::users::{Account, JoinStaff, NewColleague, Refusal, Roles, SetRoles, check_name};
use domain::UserId;
use protocol::Slot;

use super::security_log::{emit, record_role};
use super::{check_hash, check_language, publish, revoke_sessions, save, set_roles};
use crate::Turn;
use crate::staff::linked;
use crate::state::{ACCOUNTS, ADDRESSES, AccountRecord, INVITATIONS, address_key};

#[group::handler]
fn join(turn: &mut Turn<'_>, request: JoinStaff) -> Result<Account, Refusal> {
    let invitation = linked(turn.first(&INVITATIONS, usize::MAX), request.link, turn.now())?;
    let key = address_key(&invitation.email);
    let hotel = request.link.hotel;
    let role = invitation.role;
    let stored = turn.get(&ADDRESSES, &key).and_then(|user| Some((user, turn.get(&ACCOUNTS, &user)?)));
    let account = match (stored, request.account) {
        (Some((_, AccountRecord { verified: true, .. })), Some(_)) => return Err(Refusal::AddressTaken),
        (Some((_, AccountRecord { verified: true, email, mut roles, .. })), None) => {
            super::staff::take_role(&mut roles, hotel, role)?;
            set_roles(turn, by_colleague, SetRoles { email, roles, kept_hotels: Vec::new(), expect: None })?
        }
        (_, None) => return Err(Refusal::Unverified),
        (unverified, Some(NewColleague { name, password_hash, language })) => {
            check_name(&name).map_err(Refusal::Invalid)?;
            check_hash(&password_hash)?;
            check_language(&language)?;
            // No writes above this line, no refusals below it.
            let roles = Roles { hotels: [(hotel, role)].into(), ..Roles::default() };
            let blank = AccountRecord::new(invitation.email, name, password_hash, turn.now());
            let account =
                create(turn, AccountRecord { verified: true, roles, language, ..blank }, unverified);
            let granted = (LoggedRole::Staff(role), Some(hotel));
            record_role(turn, by_colleague, SecurityKind::RoleGranted, Some(account.id), granted);
            account
        }
    };
    turn.remove(&INVITATIONS, &(key, hotel));
    Ok(account)
}

/// An unverified account with the address may be a stranger's, so its password, sessions and pending address end.
fn create(
    turn: &mut Turn<'_>,
    mut account: AccountRecord,
    unverified: Option<(UserId, AccountRecord)>,
) -> Account {
    let (user, event) = if let Some((user, AccountRecord { created_at, version, epoch, .. })) = unverified {
        account = AccountRecord { created_at, version: version + 1, epoch, ..account };
        revoke_sessions(turn, user, &mut account);
        (user, EventType::UserUpdated)
    } else {
        (UserId(turn.fresh_id(Slot::default())), EventType::UserCreated)
    };
    save(turn, user, &account);
    publish(turn, user, event);
    account.account(user)
}

/// The caller is `ui`, but the log names the colleague as the actor.
fn by_colleague(turn: &mut Turn<'_>, entry: RecordSecurityEntry) {
    let own = entry.user.map(|user| RecordSecurityEntry::by_user(entry.kind, user, turn.now()));
    emit(turn, RecordSecurityEntry { role: entry.role, hotel: entry.hotel, ..own.unwrap_or(entry) });
}
