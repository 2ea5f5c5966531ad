//! The set-up link, which makes the first administrator.

use contracts::reservations::{GetHotel, ListManagedHotels};
use contracts::users::{self, CreateAdministrator, GetGrants, HasHadAdministrator, PASSWORD_CHARS_MIN};
use poem::http::StatusCode;
use poem::{Request, Response, handler};
use serde_json::json;

use super::{Frame, installation};
use crate::kit::text::invalid;
use crate::kit::{Fields, PageContext, PageError};
use crate::parts::sign_in;
use crate::parts::view::Form;

/// The most hotels that are read from a shard at a time.
const HOTELS_PAGE: u32 = 100;

const FIELDS: [&str; 4] = ["name", "email", "password", "key"];
/// No mail reaches this domain (RFC 2606), so nobody can take the account over by resetting its password.
const DEMO_EMAIL: &str = "admin@auberge.invalid";

#[handler]
pub(super) async fn show(
    request: &Request,
    mut context: PageContext,
    fields: Fields,
) -> Result<Response, PageError> {
    if let Some(refusal) = refusal(&mut context, &fields).await? {
        return Ok(refusal);
    }
    let client = context.client().clone();
    if let Some(hotel) = installation(&mut context)?.local_demo_hotel()
        && client.call(&context.anonymous(), GetHotel { hotel }).await.is_ok()
    {
        let password = token::random_secret("");
        if sign_in_as_new(&mut context, request, "Administrator", DEMO_EMAIL, &password).await? {
            context.flash("", format!("You are the administrator of this demo. To sign in again, keep these: {DEMO_EMAIL}, password {password}"));
            return Ok(context.redirect(&format!("/desk/{hotel}")));
        }
    }
    page(&mut context, &Form::typed(&FIELDS, &fields))
}

#[handler]
pub(super) async fn create(
    request: &Request,
    mut context: PageContext,
    fields: Fields,
) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    if let Some(refusal) = refusal(&mut context, &fields).await? {
        return Ok(refusal);
    }
    let (name, email, password) = (fields.get("name"), fields.get("email"), fields.raw("password"));
    let mut form = Form::typed(&FIELDS, &fields);
    let checked = [
        users::check_name(name).err(),
        users::check_email(email).err(),
        users::check_password(password, email).err(),
    ];
    for (field, why) in FIELDS.into_iter().zip(checked) {
        form.field_error(field, why.map(|why| invalid(context.locale, why)).unwrap_or_default());
    }
    if form.is_valid() && !sign_in_as_new(&mut context, request, name, email, password).await? {
        form.field_error("email", "This address has an account already. Enter another one");
    }
    if !form.is_valid() {
        return page(&mut context, &form);
    }
    let call = context.as_user().await?.ok_or(PageError::SignInRequired(String::new()))?;
    let mut after = None;
    let has_own = loop {
        let request = ListManagedHotels { after, limit: HOTELS_PAGE };
        let pages = context.client().call_every_shard(&call, request).await?;
        let is_found = pages.iter().flatten().any(|managed| !managed.hotel.demo);
        let full = pages.iter().filter(|page| page.len() == HOTELS_PAGE as usize);
        after = full.filter_map(|page| page.last()).map(|last| last.hotel.id).min();
        if is_found || after.is_none() {
            break is_found;
        }
    };
    Ok(context.redirect(if has_own { "/setup/payments" } else { "/setup/hotel" }))
}

/// The page for a link that does not work.
async fn refusal(context: &mut PageContext, fields: &Fields) -> Result<Option<Response>, PageError> {
    let is_valid = installation(context)?.is_set_up_key(fields.get("key"));
    let is_used = context.client().call(&context.as_ui().await?, HasHadAdministrator).await?;
    if is_valid && !is_used {
        return Ok(None);
    }
    let title = if is_used { "This site has its administrator" } else { "This link does not work" };
    let mut response = context.page(
        "operate/link.html",
        title,
        json!({ "frame": Frame::SetUp.view("account"), "is_used": is_used }),
    )?;
    response.set_status(if is_used { StatusCode::GONE } else { StatusCode::FORBIDDEN });
    Ok(Some(response))
}

/// Returns `false` if the account was not created.
async fn sign_in_as_new(
    context: &mut PageContext,
    request: &Request,
    name: &str,
    email: &str,
    password: &str,
) -> Result<bool, PageError> {
    let password_hash = sign_in::hash(context, password).await?;
    let (client, ours) = (context.client().clone(), context.as_ui().await?);
    let new = CreateAdministrator { email: email.to_owned(), name: name.to_owned(), password_hash };
    let Some(account) = client.call(&ours, new).await? else { return Ok(false) };
    let grants = client.call(&ours, GetGrants { user: account.id }).await?;
    sign_in::start(context, request, grants, false).await.map(|()| true)
}

fn page(context: &mut PageContext, form: &Form) -> Result<Response, PageError> {
    let view =
        json!({ "frame": Frame::SetUp.view("account"), "form": form, "password_min": PASSWORD_CHARS_MIN });
    context.form_page("operate/account.html", "Welcome to Auberge", view)
}
