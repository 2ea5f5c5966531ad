//! Changes to an existing account.

use contracts::HotelRole;
use contracts::auth::{RevokeClientsOf, user_key};
use contracts::events::{EventType, SecurityKind};
use contracts::privacy::AddressHash;
use contracts::reservations::StopHotelMails;
use contracts::scope::RESERVATIONS_READ;
use contracts::users::{
    Account, ChangePassword, CloseAccount, InvalidField, Refusal, Roles, SetRoles, UpdateProfile, check_name,
};
use domain::UserId;
use protocol::Urgency;

use super::erase::remember;
use super::security_log::{Log, record_own, record_roles};
use super::staff::withdraw_invitations;
use super::{
    account_by_email, check_hash, check_language, check_version, notify, open_account, own_account, passkey,
    publish, revoke_sessions, save, save_update,
};
use crate::Turn;
use crate::service::Notice;
use crate::state::{ACCOUNTS, AccountRecord};

/// Hotels of one staff member.
const HOTELS_MAX: usize = 200;

#[group::handler]
fn update_profile(turn: &mut Turn<'_>, request: UpdateProfile) -> Result<Account, Refusal> {
    let (user, mut account) = own_account(turn)?;
    check_version(&account, request.expected_version)?;
    request.name.as_deref().map_or(Ok(()), check_name).map_err(Refusal::Invalid)?;
    request.language.as_deref().map_or(Ok(()), check_language)?;
    let before = account.clone();
    account.name = request.name.unwrap_or(account.name);
    if account.verified && account.name != before.name {
        account.former_name.get_or_insert_with(|| before.name.clone());
    }
    account.language = request.language.unwrap_or(account.language);
    if account != before {
        save_update(turn, user, &mut account);
    }
    Ok(account.account(user))
}

#[group::handler]
fn change_password(turn: &mut Turn<'_>, request: ChangePassword) -> Result<Account, Refusal> {
    let ChangePassword { user, password_hash } = request;
    check_hash(&password_hash)?;
    let mut account = open_account(turn, user)?;
    account.password_hash = password_hash;
    revoke_sessions(turn, user, &mut account);
    save_update(turn, user, &mut account);
    notify(turn, user, &account.email, Notice::PasswordChanged);
    record_own(turn, SecurityKind::PasswordChanged, user);
    Ok(account.account(user))
}

/// Removes all personal data from the account and releases its address.
#[group::handler]
fn close(turn: &mut Turn<'_>, request: &CloseAccount) -> Result<(), Refusal> {
    let user = request.user;
    let account = open_account(turn, user)?;
    check_version(&account, request.expected_version)?;
    notify(turn, user, &account.email, Notice::AccountClosed);
    record_own(turn, SecurityKind::AccountClosed, user);
    empty(turn, user, account);
    // No later erasure could find the mails to its former and pending addresses.
    remember(turn, None, vec![user.to_string()], Urgency::Request);
    Ok(())
}

/// Closes an account without a mail. The caller requests the vacuum, with [`remember`].
pub(super) fn empty(turn: &mut Turn<'_>, user: UserId, account: AccountRecord) {
    passkey::remove_all(turn, user);
    withdraw_invitations(turn, &user.to_string(), |_| false);
    let AccountRecord { verified, created_at, version, epoch, mails, .. } = account;
    let closed = AccountRecord { closed: true, ..AccountRecord::default() };
    let mut account = AccountRecord { verified, created_at, version, epoch, mails, ..closed };
    account.next_version(turn.now());
    revoke_sessions(turn, user, &mut account);
    save(turn, user, &account);
    publish(turn, user, EventType::UserDeleted);
}

/// Sets the roles and ends the user's sessions, so that new tokens contain the new roles.
pub(crate) fn set_roles(turn: &mut Turn<'_>, log: Log, request: SetRoles) -> Result<Account, Refusal> {
    let SetRoles { email, mut roles, kept_hotels, expect } = request;
    let (user, mut account) = account_by_email(turn, &email)?;
    check_version(&account, expect)?;
    for hotel in kept_hotels {
        let present = account.roles.hotels.get(&hotel).ok_or(Refusal::Invalid(InvalidField::NoRole))?;
        roles.hotels.insert(hotel, *present);
    }
    if roles.hotels.len() > HOTELS_MAX {
        return Err(Refusal::Invalid(InvalidField::TooManyHotels { max: HOTELS_MAX as u32 }));
    }
    if roles != Roles::default() && !account.verified {
        return Err(Refusal::Unverified);
    }
    // No writes above this line, no refusals below it.
    if account.roles != roles {
        account.roles = roles;
        roles_changed(turn, log, user, &mut account);
    }
    Ok(account.account(user))
}

/// Saves an account with new roles, signs the user out, and notifies them.
pub(super) fn roles_changed(turn: &mut Turn<'_>, log: Log, user: UserId, account: &mut AccountRecord) {
    let before = turn.get(&ACCOUNTS, &user).map(|stored| stored.roles).unwrap_or_default();
    record_roles(turn, log, user, &before, &account.roles);
    revoke_sessions(turn, user, account);
    save_update(turn, user, account);
    let Roles { administrator, all_hotels, hotels } = &account.roles;
    let manages = |hotel| *administrator || *all_hotels || hotels.get(&hotel) == Some(&HotelRole::Manager);
    withdraw_invitations(turn, &user.to_string(), manages);
    if !*administrator && !*all_hotels {
        let kept_hotels = hotels.keys().copied().filter(|hotel| manages(*hotel)).collect();
        if before != Roles::default() {
            turn.emit(user_key(user), RevokeClientsOf { user, kept_hotels });
        }
        let reads =
            |roles: &Roles, hotel| roles.hotels.get(hotel).is_some_and(|role| role.may(RESERVATIONS_READ));
        let lost =
            before.hotels.keys().filter(|hotel| reads(&before, *hotel) && !reads(&account.roles, *hotel));
        for &hotel in lost {
            turn.emit(hotel.0, StopHotelMails { hotel, address: AddressHash::of(&account.email) });
        }
    }
    let hotels = u16::try_from(hotels.len()).unwrap_or(u16::MAX);
    let notice = Notice::RolesChanged { administrator: *administrator, hotels, all_hotels: *all_hotels };
    notify(turn, user, &account.email, notice);
}

#[group::handler]
fn set_roles_as_operator(turn: &mut Turn<'_>, request: SetRoles) -> Result<Account, Refusal> {
    let before = account_by_email(turn, &request.email)?.1.roles.hotels;
    let account = set_roles(turn, super::security_log::audit, request)?;
    let after = &account.roles.hotels;
    for hotel in before.keys().chain(after.keys()).filter(|hotel| before.get(hotel) != after.get(hotel)) {
        super::staff::revoke_open(turn, &account.email, *hotel);
    }
    Ok(account)
}
