//! Entries for the security log.

use contracts::events::{LoggedRole, RecordSecurityEntry, SecurityKind};
use contracts::users::{FailedSignIn, RecordFailedSignIn, Roles};
use domain::{HotelId, UserId};
use protocol::Principal;

use crate::Turn;

/// How an entry is written: [`audit`] or [`emit`].
pub(crate) type Log = fn(&mut Turn<'_>, RecordSecurityEntry);

#[group::handler]
fn failed_sign_in(turn: &mut Turn<'_>, request: &RecordFailedSignIn) {
    let kind = match request.step {
        FailedSignIn::PasswordOrPasskey => SecurityKind::SignInFailed,
        FailedSignIn::Code => SecurityKind::SecondFactorFailed,
    };
    // It may have been anybody, so the entry has no actor.
    emit(turn, RecordSecurityEntry::new(kind, &Principal::anonymous(), turn.now()).about(request.user));
}

/// Records a sensitive action of the caller.
pub(crate) fn record(turn: &mut Turn<'_>, kind: SecurityKind, user: Option<UserId>) {
    audit(turn, RecordSecurityEntry::new(kind, turn.caller(), turn.now()).about(user));
}

/// Records an action of a user on their own account.
pub(super) fn record_own(turn: &mut Turn<'_>, kind: SecurityKind, user: UserId) {
    emit(turn, RecordSecurityEntry::by_user(kind, user, turn.now()));
}

/// Records an action of the caller that concerns a role.
pub(super) fn record_role(
    turn: &mut Turn<'_>,
    log: Log,
    kind: SecurityKind,
    user: Option<UserId>,
    (role, hotel): (LoggedRole, Option<HotelId>),
) {
    let entry = RecordSecurityEntry::new(kind, turn.caller(), turn.now()).about(user);
    log(turn, RecordSecurityEntry { role: Some(role), hotel, ..entry });
}

/// Records each role that an account has lost or gained.
pub(super) fn record_roles(turn: &mut Turn<'_>, log: Log, user: UserId, before: &Roles, after: &Roles) {
    let before = listed(before);
    let after = listed(after);
    for (kind, these, others) in
        [(SecurityKind::RoleRevoked, &before, &after), (SecurityKind::RoleGranted, &after, &before)]
    {
        for role in these.iter().filter(|role| !others.contains(role)) {
            record_role(turn, log, kind, Some(user), *role);
        }
    }
}

fn listed(roles: &Roles) -> Vec<(LoggedRole, Option<HotelId>)> {
    let general =
        [(roles.administrator, LoggedRole::Administrator), (roles.all_hotels, LoggedRole::AllHotels)];
    let general = general.into_iter().filter(|(has, _)| *has).map(|(_, role)| (role, None));
    general.chain(roles.hotels.iter().map(|(hotel, role)| (LoggedRole::Staff(*role), Some(*hotel)))).collect()
}

/// For sensitive commands.
pub(crate) fn audit(turn: &mut Turn<'_>, entry: RecordSecurityEntry) {
    turn.audit(entry.key(), entry);
}

/// For actions that need no recent sign-in.
pub(super) fn emit(turn: &mut Turn<'_>, entry: RecordSecurityEntry) {
    turn.emit(entry.key(), entry);
}
