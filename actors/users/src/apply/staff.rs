//! The staff of a hotel, and invitations to it. Nobody gets a role without accepting it, and no reply says whether an address has an
//! account.

use contracts::users::{
    INVITATION_DAYS, INVITATIONS_MAX, Invitation, InviteStaff, InviteWithRole, Refusal, RemoveStaff,
    RevokeInvitation, Roles, SetRoles, SetStaffRole, check_email,
};
use contracts::{HotelRole, manages_hotel};
use domain::{HotelId, UserId};
use group::{Key, Tree, Turn};

use super::account::roles_changed;
use super::{notify, open_account, own_account, set_roles};
use crate::service::{Notice, Users};
use crate::state::{INVITATIONS, INVITED_ROLES, STAFF_ROLES, address_key, user_of};

/// The shortest time between two mails with an invitation to the same address, in seconds.
const INVITE_AGAIN_SECS: i64 = 600;

pub(crate) fn invite(turn: &mut Turn<'_, Users>, request: InviteStaff) -> Result<(), Refusal> {
    let InviteStaff { hotel, email } = request;
    invite_as(turn, &InviteWithRole { hotel, email, role: HotelRole::Manager })
}

pub(crate) fn invite_as(turn: &mut Turn<'_, Users>, request: &InviteWithRole) -> Result<(), Refusal> {
    let (hotel, email) = (request.hotel, request.email.as_str());
    require_manager(turn, hotel)?;
    check_email(email).map_err(Refusal::Invalid)?;
    let (key, now) = (address_key(email), turn.now());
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
    let invitation = Invitation { email: email.to_owned(), expires_at: now.plus_secs(lifetime_secs) };
    put_role(turn, &INVITED_ROLES, &(key.clone(), hotel), request.role);
    turn.put(&INVITATIONS, &(key, hotel), &invitation);
    notify(turn, UserId(hotel.0), email, Notice::Invited);
    Ok(())
}

pub(crate) fn remove(turn: &mut Turn<'_, Users>, request: &RemoveStaff) -> Result<(), Refusal> {
    let RemoveStaff { hotel, user } = *request;
    require_manager(turn, hotel)?;
    // So that a hotel is not left without staff by mistake.
    if user_of(turn.caller()) == Ok(user) {
        return Err(Refusal::OwnRole);
    }
    let account = open_account(turn, user)?;
    let hotels = account.roles.hotels.iter().copied().filter(|other| *other != hotel).collect();
    let roles = Roles { hotels, ..account.roles };
    set_roles(turn, SetRoles { email: account.email, roles }).map(|_| ())
}

/// Gives a member of staff another role.
pub(crate) fn set_role(turn: &mut Turn<'_, Users>, request: &SetStaffRole) -> Result<(), Refusal> {
    let SetStaffRole { hotel, user, role } = *request;
    require_manager(turn, hotel)?;
    // So that a hotel keeps a manager.
    if user_of(turn.caller()) == Ok(user) {
        return Err(Refusal::OwnRole);
    }
    let mut account = open_account(turn, user)?;
    if !account.roles.hotels.contains(&hotel) {
        return Err(Refusal::NoSuchUser);
    }
    let before = turn.get(&STAFF_ROLES, &(user, hotel)).unwrap_or(HotelRole::Manager);
    // No writes above this line, no refusals below it.
    if before != role {
        put_role(turn, &STAFF_ROLES, &(user, hotel), role);
        roles_changed(turn, user, &mut account);
    }
    Ok(())
}

/// Stores a role; that of a manager as an absent row. Older versions know no others.
pub(super) fn put_role<K: Key>(
    turn: &mut Turn<'_, Users>,
    tree: &Tree<K, HotelRole>,
    key: &K,
    role: HotelRole,
) {
    match role {
        HotelRole::Manager if turn.has(tree, key) => turn.remove(tree, key),
        HotelRole::Manager => {}
        role => turn.put(tree, key, &role),
    }
}

pub(crate) fn revoke_invitation(
    turn: &mut Turn<'_, Users>,
    request: &RevokeInvitation,
) -> Result<(), Refusal> {
    require_manager(turn, request.hotel)?;
    let key = (address_key(&request.email), request.hotel);
    turn.remove(&INVITATIONS, &key);
    put_role(turn, &INVITED_ROLES, &key, HotelRole::Manager);
    Ok(())
}

/// The caller's account gets the roles to which its address was invited. Whoever is staff already keeps the role.
pub(crate) fn accept(turn: &mut Turn<'_, Users>) -> Result<(), Refusal> {
    let (user, account) = own_account(turn)?;
    if !account.verified {
        return Err(Refusal::Unverified);
    }
    let key = address_key(&account.email);
    let found = turn.scan(&INVITATIONS, &(key.clone(),), INVITATIONS_MAX);
    let valid = found.iter().filter(|(_, invitation)| invitation.expires_at > turn.now());
    let hotels: Vec<HotelId> = valid.map(|((_, hotel), _)| *hotel).collect();
    if hotels.is_empty() {
        return Err(Refusal::NotInvited);
    }
    let mut roles = account.roles;
    let new: Vec<HotelId> = hotels.into_iter().filter(|hotel| !roles.hotels.contains(hotel)).collect();
    roles.hotels.extend(&new);
    set_roles(turn, SetRoles { email: account.email, roles })?;
    for hotel in new {
        let role = turn.get(&INVITED_ROLES, &(key.clone(), hotel)).unwrap_or(HotelRole::Manager);
        put_role(turn, &STAFF_ROLES, &(user, hotel), role);
    }
    for ((_, hotel), _) in &found {
        turn.remove(&INVITATIONS, &(key.clone(), *hotel));
        put_role(turn, &INVITED_ROLES, &(key.clone(), *hotel), HotelRole::Manager);
    }
    Ok(())
}

fn require_manager(turn: &Turn<'_, Users>, hotel: HotelId) -> Result<(), Refusal> {
    if manages_hotel(turn.caller(), hotel) { Ok(()) } else { Err(Refusal::NotYourHotel) }
}
