//! The staff of a hotel, and invitations to it. Nobody gets a role without accepting it, and no reply says whether an address has an
//! account.

use contracts::events::{LoggedRole, SecurityKind};
use contracts::users::{
    AcceptInvitations, INVITATION_DAYS, INVITATIONS_MAX, Invitation, InviteStaff, Refusal, RemoveStaff,
    RevokeInvitation, Roles, SetRoles, SetStaffRole, WithdrawInvitations, check_email,
};
use contracts::{HotelRole, scope, staff_may};
use domain::{HotelId, UserId};

use super::account::roles_changed;
use super::security_log::{audit, emit, record_role};
use super::{check_version, notify, open_account, own_account, set_roles};
use crate::Turn;
use crate::service::Notice;
use crate::state::{AccountRecord, INVITATIONS, address_key, user_of};

/// The shortest time between two mails with an invitation to the same address, in seconds.
const INVITE_AGAIN_SECS: i64 = 600;

#[group::handler]
fn invite(turn: &mut Turn<'_>, request: &InviteStaff) -> Result<(), Refusal> {
    let hotel = request.hotel;
    let email = request.email.as_str();
    require_manager(turn, hotel)?;
    check_email(email).map_err(Refusal::Invalid)?;
    let key = address_key(email);
    // Accepting it would replace the role, and could leave the hotel without a manager.
    let is_own = |own: AccountRecord| address_key(&own.email) == key && own.roles.hotels.contains_key(&hotel);
    if own_account(turn).is_ok_and(|(_, own)| is_own(own)) {
        return Err(Refusal::OwnRole);
    }
    let now = turn.now();
    let lifetime_secs = INVITATION_DAYS * 24 * 3600;
    if let Some(earlier) = turn.get(&INVITATIONS, &(key.clone(), hotel)) {
        let again_at = earlier.expires_at.plus_secs(INVITE_AGAIN_SECS - lifetime_secs);
        if now < again_at {
            return Err(Refusal::TooManyMails(
                u32::try_from(again_at.seconds() - now.seconds()).unwrap_or(1),
            ));
        }
    }
    let open = turn.first(&INVITATIONS, usize::MAX).into_iter();
    let open = open.filter(|((_, of), invitation)| *of == hotel && invitation.expires_at > now).count();
    if open >= INVITATIONS_MAX {
        return Err(Refusal::TooManyInvitations);
    }
    // No writes above this line, no refusals below it.
    let expires_at = now.plus_secs(lifetime_secs);
    let invited_by = turn.caller().effective_subject().to_owned();
    let invitation = Invitation { email: email.to_owned(), expires_at, role: request.role, invited_by };
    turn.put(&INVITATIONS, &(key, hotel), &invitation);
    notify(turn, UserId(hotel.0), email, Notice::Invited { hotel, role: request.role, expires_at });
    // The log names no account, because the address may have none. Whoever accepts gets an entry for the role.
    let offered = (LoggedRole::Staff(request.role), Some(hotel));
    record_role(turn, audit, SecurityKind::InvitationCreated, None, offered);
    Ok(())
}

#[group::handler]
fn remove(turn: &mut Turn<'_>, request: &RemoveStaff) -> Result<(), Refusal> {
    let RemoveStaff { hotel, user } = *request;
    let mut account = colleague(turn, hotel, user)?;
    if account.roles.hotels.remove(&hotel).is_some() {
        revoke_open(turn, &account.email, hotel);
        roles_changed(turn, audit, user, &mut account);
    }
    Ok(())
}

/// Gives a member of staff another role.
#[group::handler]
fn set_role(turn: &mut Turn<'_>, request: &SetStaffRole) -> Result<(), Refusal> {
    let SetStaffRole { hotel, user, role } = *request;
    let mut account = colleague(turn, hotel, user)?;
    let present = account.roles.hotels.get_mut(&hotel).ok_or(Refusal::NoSuchUser)?;
    // No writes above this line, no refusals below it.
    if std::mem::replace(present, role) != role {
        roles_changed(turn, audit, user, &mut account);
    }
    revoke_open(turn, &account.email, hotel);
    Ok(())
}

#[group::handler]
fn revoke_invitation(turn: &mut Turn<'_>, request: &RevokeInvitation) -> Result<(), Refusal> {
    require_manager(turn, request.hotel)?;
    check_email(&request.email).map_err(Refusal::Invalid)?;
    revoke_open(turn, &request.email, request.hotel);
    Ok(())
}

/// Revokes the invitation to an address, if there is one. After a decision about a member's role, accepting it would undo that.
pub(super) fn revoke_open(turn: &mut Turn<'_>, email: &str, hotel: HotelId) {
    let key = (address_key(email), hotel);
    if let Some(invitation) = turn.get(&INVITATIONS, &key) {
        revoke(turn, &key, &invitation);
    }
}

/// Removes the invitations by a user or client to the hotels that they no longer manage.
pub(crate) fn withdraw_invitations(turn: &mut Turn<'_>, inviter: &str, manages: impl Fn(HotelId) -> bool) {
    for (key, invitation) in turn.first(&INVITATIONS, usize::MAX) {
        if invitation.invited_by == inviter && !manages(key.1) {
            revoke(turn, &key, &invitation);
        }
    }
}

/// The caller's account gets the roles to which its address was invited.
#[group::handler]
fn accept(turn: &mut Turn<'_>, request: &AcceptInvitations) -> Result<(), Refusal> {
    let (_, account) = own_account(turn)?;
    check_version(&account, request.expect)?;
    if !account.verified {
        return Err(Refusal::Unverified);
    }
    let key = address_key(&account.email);
    let invitations = turn.scan(&INVITATIONS, &(key.clone(),), usize::MAX);
    let mut valid =
        invitations.iter().filter(|(_, invitation)| invitation.expires_at > turn.now()).peekable();
    if valid.peek().is_none() {
        return Err(Refusal::NotInvited);
    }
    let mut roles = account.roles;
    valid.try_for_each(|((_, hotel), invitation)| take_role(&mut roles, *hotel, invitation.role))?;
    // Any sign-in will do: the new roles end all sessions of the account.
    set_roles(turn, emit, SetRoles { email: account.email, roles, kept_hotels: Vec::new(), expect: None })?;
    for ((_, hotel), _) in &invitations {
        turn.remove(&INVITATIONS, &(key.clone(), *hotel));
    }
    Ok(())
}

/// Takes the role of an invitation. As in [`colleague`], a manager cannot give up their own.
pub(super) fn take_role(roles: &mut Roles, hotel: HotelId, role: HotelRole) -> Result<(), Refusal> {
    let was_manager = roles.hotels.insert(hotel, role) == Some(HotelRole::Manager);
    if was_manager && role != HotelRole::Manager { Err(Refusal::OwnRole) } else { Ok(()) }
}

fn revoke(turn: &mut Turn<'_>, key: &(String, HotelId), invitation: &Invitation) {
    turn.remove(&INVITATIONS, key);
    let offered = (LoggedRole::Staff(invitation.role), Some(key.1));
    record_role(turn, emit, SecurityKind::InvitationRevoked, None, offered);
}

/// The account whose role a manager changes. It is never their own, so that a hotel keeps a manager.
fn colleague(turn: &Turn<'_>, hotel: HotelId, user: UserId) -> Result<AccountRecord, Refusal> {
    require_manager(turn, hotel)?;
    if user_of(turn.caller()) == Ok(user) {
        return Err(Refusal::OwnRole);
    }
    open_account(turn, user)
}

pub(super) fn require_manager(turn: &Turn<'_>, hotel: HotelId) -> Result<(), Refusal> {
    if staff_may(turn.caller(), hotel, scope::STAFF_WRITE) { Ok(()) } else { Err(Refusal::NotYourHotel) }
}

#[group::handler]
fn withdraw_beyond_rights(turn: &mut Turn<'_>, WithdrawInvitations { inviter }: &WithdrawInvitations) {
    withdraw_invitations(turn, &inviter.subject, |hotel| staff_may(inviter, hotel, scope::STAFF_WRITE));
}
