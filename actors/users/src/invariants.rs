//! Invariants: pure checks over a view, with one line for each violation.

use std::collections::BTreeSet;

use contracts::users::Roles;
use domain::UserId;
use group::View;

use crate::state::{ACCOUNTS, ADDRESSES, PASSKEYS, PENDING_ADDRESSES, STAFF, USER_PASSKEYS, address_key};

pub(crate) fn violations(view: &View<'_>) -> Vec<String> {
    let mut violations = every_address_belongs_to_its_account(view);
    violations.extend(every_open_account_has_its_address(view));
    violations.extend(every_pending_address_is_listed(view));
    violations.extend(every_member_of_staff_is_listed(view));
    violations.extend(every_account_with_roles_is_verified(view));
    violations.extend(every_second_factor_belongs_to_an_open_account(view));
    violations.extend(every_passkey_belongs_to_an_open_account(view));
    violations
}

fn every_address_belongs_to_its_account(view: &View<'_>) -> Vec<String> {
    let wrong = view.all(&ADDRESSES).filter(|(email, user)| {
        view.get(&ACCOUNTS, user)
            .is_none_or(|account| account.closed || address_key(&account.email) != *email)
    });
    wrong.map(|(_, user)| format!("an address is stored for {user}, which has another address")).collect()
}

fn every_open_account_has_its_address(view: &View<'_>) -> Vec<String> {
    let missing = view.all(&ACCOUNTS).filter(|(user, account)| {
        !account.closed && view.get(&ADDRESSES, &address_key(&account.email)) != Some(*user)
    });
    missing.map(|(user, _)| format!("the address of {user} is not stored")).collect()
}

fn every_pending_address_is_listed(view: &View<'_>) -> Vec<String> {
    let pending =
        view.all(&ACCOUNTS).filter_map(|(user, account)| Some((account.pending_address()?.0, user)));
    let pending: BTreeSet<_> = pending.collect();
    let listed: BTreeSet<_> = view.all(&PENDING_ADDRESSES).map(|(key, ())| key).collect();
    let wrong = pending.symmetric_difference(&listed);
    wrong.map(|(_, user)| format!("the pending address of {user} is not the listed one")).collect()
}

fn every_member_of_staff_is_listed(view: &View<'_>) -> Vec<String> {
    let staff: BTreeSet<_> = view
        .all(&ACCOUNTS)
        .flat_map(|(user, account)| account.roles.hotels.into_keys().map(move |hotel| (hotel, user)))
        .collect();
    let listed: BTreeSet<_> = view.all(&STAFF).map(|(key, ())| key).collect();
    let wrong = staff.symmetric_difference(&listed);
    wrong.map(|(hotel, user)| format!("the staff of {hotel} does not match the roles of {user}")).collect()
}

/// Anyone can register an address, so a role must not go to an account whose address is not verified.
fn every_account_with_roles_is_verified(view: &View<'_>) -> Vec<String> {
    let wrong =
        view.all(&ACCOUNTS).filter(|(_, account)| account.roles != Roles::default() && !account.verified);
    wrong.map(|(user, _)| format!("{user} has roles, but its address is not verified")).collect()
}

fn every_second_factor_belongs_to_an_open_account(view: &View<'_>) -> Vec<String> {
    let wrong = view.all(&ACCOUNTS).filter(|(_, account)| account.closed && account.second_factor.is_some());
    wrong.map(|(user, _)| format!("{user} has a second factor, but no open account")).collect()
}

fn every_passkey_belongs_to_an_open_account(view: &View<'_>) -> Vec<String> {
    let of = |id, user| view.has(&USER_PASSKEYS, &(user, id)) && !is_closed(view, user);
    let wrong = view.all(&PASSKEYS).filter(|(id, record)| !of(*id, record.passkey.user));
    let mut violations: Vec<String> =
        wrong.map(|(_, record)| format!("a passkey of {} is not listed", record.passkey.user)).collect();
    let listed = view.all(&USER_PASSKEYS).filter(|((_, id), ())| !view.has(&PASSKEYS, id));
    violations.extend(listed.map(|((user, _), ())| format!("a passkey of {user} is missing")));
    violations
}

fn is_closed(view: &View<'_>, user: UserId) -> bool {
    view.get(&ACCOUNTS, &user).is_none_or(|account| account.closed)
}
