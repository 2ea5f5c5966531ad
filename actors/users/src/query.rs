//! Queries.

use contracts::users::{
    Account, CheckResetLink, FindUser, GetAccount, GetGrants, GetOwnAccount, GetPasskey, GetSecondFactor,
    GetUserInfo, Grants, HasHadAdministrator, HasVerifiedAddress, HashPassword, InvalidField, ListAccounts,
    ListAdministrators, ListPasskeys, PASSKEYS_MAX, PASSWORD_CHARS_MAX, Passkey, Refusal, SecondFactor,
    UserInfo, VerifyPassword,
};
use contracts::{ALL_HOTELS, scope};
use domain::UserId;
use group::View;
use protocol::Principal;

use crate::links::is_valid_reset;
use crate::password;
use crate::service::Users;
use crate::state::{
    ACCOUNTS, ADDRESSES, AccountRecord, BY_CHANGE, EVERY_HOTEL, HAD_ADMINISTRATOR, NAMES_BY_HOTEL, PASSKEYS,
    USER_PASSKEYS, address_key, passkey_key, user_of,
};

/// The grants of the account, if the password is correct. Takes the same time if there is no account.
#[group::handler]
fn verify_password(view: &View<'_>, request: &VerifyPassword) -> Option<Grants> {
    let VerifyPassword { email, password } = request;
    // Limits the work that an attacker can cause.
    if password.chars().count() > PASSWORD_CHARS_MAX {
        return None;
    }
    let user = view.get(&ADDRESSES, &address_key(email));
    let Some((user, Ok(account))) = user.map(|user| (user, open_account(view, user))) else {
        password::hash_dummy(password);
        return None;
    };
    password::matches(password, &account.password_hash).then(|| grants_of(user, &account))
}

#[group::handler]
fn grants(view: &View<'_>, GetGrants { user, .. }: GetGrants) -> Result<Grants, Refusal> {
    open_account(view, user).map(|account| grants_of(user, &account))
}

#[group::handler]
fn find_user(view: &View<'_>, FindUser { email, .. }: &FindUser) -> Option<UserId> {
    view.get(&ADDRESSES, &address_key(email))
}

fn account(view: &View<'_>, user: UserId) -> Result<Account, Refusal> {
    open_account(view, user).map(|account| account.account(user))
}

pub(crate) fn own_account(view: &View<'_>, caller: &Principal) -> Result<Account, Refusal> {
    account(view, user_of(caller)?)
}

/// The second factor, if two-step verification is on.
#[group::handler]
fn second_factor(view: &View<'_>, GetSecondFactor { user, .. }: GetSecondFactor) -> Option<SecondFactor> {
    let record = view.get(&ACCOUNTS, &user)?.second_factor?;
    let recovery_codes = u8::try_from(record.recovery.len()).unwrap_or(u8::MAX);
    Some(SecondFactor { secret: record.secret, enabled_at: record.enabled_at, recovery_codes })
}

/// The passkey with this id.
#[group::handler]
fn passkey(view: &View<'_>, request: &GetPasskey) -> Option<Passkey> {
    view.get(&PASSKEYS, &passkey_key(&request.credential)).map(|record| record.passkey)
}

/// The passkeys of an account, the oldest first.
pub(crate) fn passkeys(view: &View<'_>, user: UserId) -> Vec<Passkey> {
    let ids = view.scan(&USER_PASSKEYS, &user).take(PASSKEYS_MAX).map(|((_, id), ())| id);
    let mut passkeys: Vec<Passkey> = ids.filter_map(|id| Some(view.get(&PASSKEYS, &id)?.passkey)).collect();
    passkeys.sort_by_key(|passkey| passkey.created_at);
    passkeys
}

/// The claims that the scopes of the access token permit (OpenID Connect Core §5.4).
#[group::handler]
fn user_info(view: &View<'_>, caller: &Principal, _: GetUserInfo) -> Result<UserInfo, Refusal> {
    let account = own_account(view, caller)?;
    let profile = caller.has_scope(scope::PROFILE);
    let email = caller.has_scope(scope::EMAIL);
    Ok(UserInfo {
        user: account.id,
        name: profile.then_some(account.name),
        email: (profile || email).then_some((account.email, account.verified)),
    })
}

#[group::handler]
fn hash_password(request: &HashPassword) -> Result<String, Refusal> {
    if request.password.chars().count() > PASSWORD_CHARS_MAX {
        let chars_max = PASSWORD_CHARS_MAX as u32;
        return Err(Refusal::Invalid(InvalidField::PasswordTooLong { chars_max }));
    }
    Ok(password::hash(&request.password, request.salt))
}

#[group::handler]
fn list_accounts(view: &View<'_>, request: ListAccounts) -> Vec<Account> {
    let ListAccounts { after, limit, changed_after } = request;
    let limit = usize::from(limit.min(101));
    let users: Vec<UserId> = match changed_after {
        Some(after) => view.all_after(&BY_CHANGE, &after).take(limit).map(|((_, user), ())| user).collect(),
        // The empty address comes before every other one.
        None => {
            view.all_after(&ADDRESSES, &after.unwrap_or_default()).take(limit).map(|(_, user)| user).collect()
        }
    };
    users.into_iter().filter_map(|user| account(view, user).ok()).collect()
}

/// Every administrator has a name under [`EVERY_HOTEL`], so the guests' accounts are not read.
#[group::handler]
fn administrators(view: &View<'_>, _: ListAdministrators) -> Vec<Account> {
    let named = view.scan(&NAMES_BY_HOTEL, &(EVERY_HOTEL,));
    let accounts = named.filter_map(|((_, user), _)| account(view, user).ok());
    accounts.filter(|account| account.roles.administrator).collect()
}

fn open_account(view: &View<'_>, user: UserId) -> Result<AccountRecord, Refusal> {
    view.get(&ACCOUNTS, &user).filter(|account| !account.closed).ok_or(Refusal::NoSuchUser)
}

fn grants_of(user: UserId, account: &AccountRecord) -> Grants {
    let mut scopes: Vec<_> = scope::OF_GUESTS.map(str::to_owned).into();
    if account.roles.administrator {
        scopes = scope::of_administrators();
    } else if account.roles.all_hotels || !account.roles.hotels.is_empty() {
        // The roles narrow them at each hotel.
        scopes.extend(scope::OF_HOTEL.map(str::to_owned));
    }
    scopes.sort_unstable();
    let hotels = match account.roles.administrator || account.roles.all_hotels {
        true => vec![ALL_HOTELS.to_owned()],
        false => account.roles.hotels.iter().map(|(hotel, role)| role.in_token(*hotel)).collect(),
    };
    Grants { user, scopes, hotels, epoch: account.epoch }
}

#[group::handler]
fn get_own_account(view: &View<'_>, caller: &Principal, _: GetOwnAccount) -> Result<Account, Refusal> {
    own_account(view, caller)
}

#[group::handler]
fn get_account(view: &View<'_>, request: GetAccount) -> Result<Account, Refusal> {
    account(view, request.user)
}

#[group::handler]
fn has_verified_address(
    view: &View<'_>,
    caller: &Principal,
    request: HasVerifiedAddress,
) -> Result<bool, Refusal> {
    own_account(view, caller).map(|account| account.verified && request.address.matches(&account.email))
}

#[group::handler]
fn check_reset_link(users: &Users, view: &View<'_>, request: &CheckResetLink) -> bool {
    let link = &request.link;
    open_account(view, link.user)
        .is_ok_and(|account| is_valid_reset(&users.links, link, account.epoch, view.now()))
}

#[group::handler]
fn has_had_administrator(view: &View<'_>, _: HasHadAdministrator) -> bool {
    view.has(&HAD_ADMINISTRATOR, &0)
}

#[group::handler]
fn list_passkeys(view: &View<'_>, request: ListPasskeys) -> Vec<Passkey> {
    passkeys(view, request.user)
}
