//! Changes to an existing account.

use contracts::HotelRole;
use contracts::events::EventType;
use contracts::users::{
    Account, ChangePassword, CloseAccount, InvalidField, Refusal, Roles, SetRoles, SetRolesAtHotels,
    UpdateProfile, check_name,
};
use domain::UserId;
use group::Turn;

use super::staff::put_role;
use super::{
    check_hash, check_version, notify, open_account, own_account, passkey, publish, revoke_sessions, save,
};
use crate::service::{Notice, Users};
use crate::state::{ADDRESSES, AccountRecord, LANGUAGES, SECOND_FACTORS, STAFF_ROLES, address_key};

/// Hotels of one staff member.
const HOTELS_MAX: usize = 200;

pub(crate) fn update_profile(turn: &mut Turn<'_, Users>, request: UpdateProfile) -> Result<Account, Refusal> {
    let (user, mut account) = own_account(turn)?;
    check_version(&account, request.expected_version)?;
    if let Some(name) = request.name.filter(|name| *name != account.name) {
        check_name(&name).map_err(Refusal::Invalid)?;
        account.name = name;
        account.version += 1;
        save(turn, user, &account);
        publish(turn, user, EventType::UserUpdated);
    }
    Ok(account.account(user))
}

pub(crate) fn change_password(
    turn: &mut Turn<'_, Users>,
    request: ChangePassword,
) -> Result<Account, Refusal> {
    let ChangePassword { user, password_hash } = request;
    check_hash(&password_hash)?;
    let mut account = open_account(turn, user)?;
    account.password_hash = password_hash;
    account.version += 1;
    revoke_sessions(turn, user, &mut account);
    save(turn, user, &account);
    publish(turn, user, EventType::UserUpdated);
    notify(turn, user, &account.email, Notice::PasswordChanged);
    Ok(account.account(user))
}

/// Removes all personal data from the account and releases its address.
pub(crate) fn close(turn: &mut Turn<'_, Users>, request: &CloseAccount) -> Result<(), Refusal> {
    let user = request.user;
    let mut account = open_account(turn, user)?;
    check_version(&account, request.expected_version)?;
    notify(turn, user, &account.email, Notice::AccountClosed);
    turn.remove(&ADDRESSES, &address_key(&account.email));
    turn.remove(&SECOND_FACTORS, &user);
    turn.remove(&LANGUAGES, &user);
    passkey::remove_all(turn, user);
    account.email.clear();
    account.pending_email = None;
    account.name.clear();
    account.password_hash.clear();
    for hotel in std::mem::take(&mut account.roles).hotels {
        put_role(turn, &STAFF_ROLES, &(user, hotel), HotelRole::Manager);
    }
    account.closed = true;
    account.version += 1;
    revoke_sessions(turn, user, &mut account);
    save(turn, user, &account);
    publish(turn, user, EventType::UserDeleted);
    Ok(())
}

/// Sets the roles and ends the user's sessions, so that new tokens contain the new roles.
pub(crate) fn set_roles(turn: &mut Turn<'_, Users>, request: SetRoles) -> Result<Account, Refusal> {
    set_all(turn, request, None)
}

/// Like [`set_roles`], with the same role at all hotels.
pub(crate) fn set_roles_at_hotels(
    turn: &mut Turn<'_, Users>,
    request: SetRolesAtHotels,
) -> Result<Account, Refusal> {
    set_all(turn, request.roles, Some(request.role))
}

/// Without `role`, the user keeps the present role at each hotel, and is a manager of new ones.
fn set_all(
    turn: &mut Turn<'_, Users>,
    request: SetRoles,
    role: Option<HotelRole>,
) -> Result<Account, Refusal> {
    let SetRoles { email, mut roles } = request;
    let user = turn.get(&ADDRESSES, &address_key(&email)).ok_or(Refusal::NoSuchUser)?;
    let mut account = open_account(turn, user)?;
    roles.hotels.sort_unstable();
    roles.hotels.dedup();
    if roles.hotels.len() > HOTELS_MAX {
        return Err(Refusal::Invalid(InvalidField::TooManyHotels { max: HOTELS_MAX as u32 }));
    }
    if roles != Roles::default() && !account.verified {
        return Err(Refusal::Unverified);
    }
    // No writes above this line, no refusals below it.
    let mut has_changed = account.roles != roles;
    for hotel in role.iter().flat_map(|_| &roles.hotels) {
        let (key, role) = ((user, *hotel), role.unwrap_or(HotelRole::Manager));
        has_changed |= turn.get(&STAFF_ROLES, &key).unwrap_or(HotelRole::Manager) != role;
        put_role(turn, &STAFF_ROLES, &key, role);
    }
    if has_changed {
        for hotel in account.roles.hotels.iter().filter(|hotel| !roles.hotels.contains(hotel)) {
            put_role(turn, &STAFF_ROLES, &(user, *hotel), HotelRole::Manager);
        }
        account.roles = roles;
        roles_changed(turn, user, &mut account);
    }
    Ok(account.account(user))
}

/// Saves an account with new roles, signs the user out, and notifies them.
pub(super) fn roles_changed(turn: &mut Turn<'_, Users>, user: UserId, account: &mut AccountRecord) {
    account.version += 1;
    revoke_sessions(turn, user, account);
    save(turn, user, account);
    publish(turn, user, EventType::UserUpdated);
    let Roles { administrator, all_hotels, hotels } = &account.roles;
    let hotels = u16::try_from(hotels.len()).unwrap_or(u16::MAX);
    let notice = Notice::RolesChanged { administrator: *administrator, hotels, all_hotels: *all_hotels };
    notify(turn, user, &account.email, notice);
}
