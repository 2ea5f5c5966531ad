//! The set-up link, which makes the first administrator.

use contracts::reservations::{GetHotel, ListManagedHotels};
use contracts::users::{
    CreateAdministrator, GetGrants, HasHadAdministrator, PASSWORD_CHARS_MIN, UpdateProfile,
};
use domain::HotelId;
use language::Language;
use poem::http::StatusCode;
use poem::{Response, handler};
use serde::Serialize;
use use_cases::accounts::{NewAccount, hash};

use super::show;
use crate::kit::{Fields, Form, FormView, PageContext, PageError, template, text};
use crate::parts::sign_in;

/// The most hotels that are read from a shard at a time.
const HOTELS_PAGE: u32 = 100;
/// No mail reaches this domain (RFC 2606), so nobody can take the account over by resetting its password.
const DEMO_EMAIL: &str = "admin@auberge.invalid";

#[derive(Serialize)]
struct AccountStep<'a> {
    form: FormView,
    key: &'a str,
    password_min: usize,
}
template!(AccountStep<'_>, "setup/account.html");

#[derive(Serialize)]
struct InvalidLinkPage {
    is_used: bool,
}
template!(InvalidLinkPage, "setup/link.html");

#[handler]
pub(super) async fn page(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.locale = context.locale.among(&Language::STAFF);
    let locale = context.locale;
    let client = context.client().clone();
    let key = &fields.one::<input::Text<1, 500>, String>("key").unwrap_or_default();
    let installation = context.site.installation.clone().ok_or(PageError::NotFound)?;
    let is_used = client.call(&context.as_ui().await?, HasHadAdministrator).await?;
    if is_used || !installation.is_set_up_key(key) {
        let title = text!(locale, if is_used { "setup-link-used" } else { "setup-link-invalid" });
        let mut response = show(&mut context, "account", &title, &InvalidLinkPage { is_used })?;
        response.set_status(if is_used { StatusCode::GONE } else { StatusCode::FORBIDDEN });
        return Ok(response);
    }
    if !context.is_posted()
        && let Some(hotel) = installation.local_demo_hotel()
        && client.call(&context.anonymous(), GetHotel { hotel }).await.is_ok()
    {
        let password = token::random_secret("");
        let message = text!(locale, "setup-demo-account", email = DEMO_EMAIL, password = password.as_str());
        let account = NewAccount { name: "Administrator".to_owned(), email: DEMO_EMAIL.to_owned(), password };
        if sign_in_as_new(&mut context, account).await? {
            return Ok(context.redirect_with(&format!("/desk/{hotel}"), "", message));
        }
    }
    let mut form = Form::<NewAccount>::new(&context);
    if let Some(account) = form.submitted(&context, &fields)? {
        if sign_in_as_new(&mut context, account).await? {
            let has_hotel = own_hotel(&mut context).await?.is_some();
            return Ok(context.redirect(if has_hotel { "/setup/payments" } else { "/setup/hotel" }));
        }
        form.reject("/email", text!(locale, "setup-email-taken"));
    }
    let view = AccountStep { form: form.view(), key, password_min: PASSWORD_CHARS_MIN };
    show(&mut context, "account", &text!(locale, "setup-welcome"), &view)
}

/// A hotel that is not one of the demo.
pub(super) async fn own_hotel(context: &mut PageContext) -> Result<Option<HotelId>, PageError> {
    let call = context.as_user().await?.ok_or(PageError::SignInRequired(String::new()))?;
    let mut after = None;
    loop {
        let request = ListManagedHotels { after, limit: HOTELS_PAGE };
        let pages = context.client().call_every_shard(&call, request).await?;
        let own = pages.iter().flatten().find(|managed| !managed.hotel.demo);
        let full = pages.iter().filter(|hotels| hotels.len() == HOTELS_PAGE as usize);
        after = full.filter_map(|hotels| hotels.last()).map(|last| last.hotel.id).min();
        if own.is_some() || after.is_none() {
            return Ok(own.map(|managed| managed.hotel.id));
        }
    }
}

/// Returns `false` if the account was not created.
async fn sign_in_as_new(
    context: &mut PageContext,
    NewAccount { name, email, password }: NewAccount,
) -> Result<bool, PageError> {
    let client = context.client().clone();
    let ours = context.as_ui().await?;
    let new = CreateAdministrator { email, name, password_hash: hash(&client, &ours, password).await? };
    let Some(account) = client.call(&ours, new).await? else { return Ok(false) };
    let grants = client.call(&ours, GetGrants { user: account.id }).await?;
    sign_in::start(context, grants, false).await?;
    // The language of the account's mails. It can be set later too, so a failure does not stop the set-up.
    let update =
        UpdateProfile { name: None, expected_version: None, language: Some(context.locale.tag().to_owned()) };
    if context.locale.language != Language::English
        && let Some(call) = context.as_user().await?
        && let Err(failure) = client.call(&call, update).await
    {
        tracing::warn!(%failure, "the language of the first administrator was not saved");
    }
    Ok(true)
}
