//! Invariants: pure checks over a view, with one line for each violation.

use contracts::users::Roles;
use domain::UserId;
use group::View;

use crate::state::{ACCOUNTS, ADDRESSES, PASSKEYS, address_key};

pub(crate) fn violations(view: &View<'_>) -> Vec<String> {
    let mut violations = every_address_has_one_account(view);
    violations.extend(every_account_with_roles_is_verified(view));
    violations.extend(every_second_factor_belongs_to_an_open_account(view));
    violations.extend(every_passkey_belongs_to_an_open_account(view));
    violations
}

fn every_address_has_one_account(view: &View<'_>) -> Vec<String> {
    let wrong = view.all(&ACCOUNTS).filter(|(user, account)| {
        !account.closed
            && view.get(&ADDRESSES, &address_key(&account.email)).is_some_and(|owner| owner != *user)
    });
    wrong.map(|(user, _)| format!("{user} has the address of another account")).collect()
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
    let owners = view.all(&PASSKEYS).map(|(_, record)| record.passkey.user);
    let wrong = owners.filter(|user| is_closed(view, *user));
    wrong.map(|user| format!("{user} has a passkey, but no open account")).collect()
}

fn is_closed(view: &View<'_>, user: UserId) -> bool {
    view.get(&ACCOUNTS, &user).is_none_or(|account| account.closed)
}
