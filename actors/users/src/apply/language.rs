//! The language of an account's mails.

use contracts::users::{InvalidField, Refusal, RegisterWithLanguage, SetLanguage};
use domain::UserId;
use domain::text::is_language_tag;
use group::Turn;

use super::{own_account, register};
use crate::service::Users;
use crate::state::{ADDRESSES, LANGUAGES, address_key};

/// The language of an address that has an account stays: anyone can register an address.
pub(crate) fn register_with_language(
    turn: &mut Turn<'_, Users>,
    request: RegisterWithLanguage,
) -> Result<(), Refusal> {
    let RegisterWithLanguage { register: request, language } = request;
    check(&language)?;
    let address = address_key(&request.email);
    let is_new = !turn.has(&ADDRESSES, &address);
    register::register(turn, request)?;
    if let Some(user) = turn.get(&ADDRESSES, &address).filter(|_| is_new) {
        turn.put(&LANGUAGES, &user, &language);
    }
    Ok(())
}

pub(crate) fn set_language(turn: &mut Turn<'_, Users>, request: &SetLanguage) -> Result<(), Refusal> {
    check(&request.language)?;
    let (user, _) = own_account(turn)?;
    turn.put(&LANGUAGES, &user, &request.language);
    Ok(())
}

fn check(language: &str) -> Result<(), Refusal> {
    if is_language_tag(language) { Ok(()) } else { Err(Refusal::Invalid(InvalidField::Language)) }
}

/// The language of a mail to an address: that of the user, or else of the account with the address. Empty if there is none.
pub(super) fn of_mail(turn: &Turn<'_, Users>, user: UserId, email: &str) -> String {
    let by_address = || turn.get(&LANGUAGES, &turn.get(&ADDRESSES, &address_key(email))?);
    turn.get(&LANGUAGES, &user).or_else(by_address).unwrap_or_default()
}
