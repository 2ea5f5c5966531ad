//! Registration. The response does not reveal whether the address has an account.

use contracts::users::{self, HashPassword, PASSWORD_CHARS_MIN, Register};
use group::Failure;
use poem::web::Path;
use poem::{Response, handler};
use serde_json::json;

use super::sign_in::{field, hinted};
use crate::kit::text::invalid;
use crate::kit::{Fields, PageContext, PageError, text};
use crate::parts::picture;
use crate::parts::view::Form;

const FIELDS: [&str; 3] = ["name", "email", "password"];

#[handler]
pub(super) async fn show(mut context: PageContext) -> Result<Response, PageError> {
    page(&mut context, &Form::of(&FIELDS))
}

#[handler]
pub(super) async fn sign_up(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let (name, email, password) = (fields.get("name"), fields.get("email"), fields.raw("password"));
    let mut form = Form::typed(&FIELDS, &fields);
    if let Err(why) = users::check_name(name) {
        form.field_error("name", invalid(context.locale, why));
    }
    if let Err(why) = users::check_email(email) {
        form.field_error("email", invalid(context.locale, why));
    }
    if let Err(why) = users::check_password(password, email) {
        form.field_error("password", invalid(context.locale, why));
    }
    if !form.is_valid() {
        return page(&mut context, &form);
    }
    context.site.dependencies.attempts.mail(context.address).await?;
    let password_hash = hash(&context, password).await?;
    let language = context.locale.tag().to_owned();
    let request = Register { email: email.to_owned(), name: name.to_owned(), password_hash, language };
    match context.client().call(&context.anonymous(), request).await {
        Ok(()) => Ok(context.redirect("/check-email/account")),
        Err(Failure::Refused(users::Refusal::Invalid(why))) => {
            match FIELDS.into_iter().find(|known| *known == why.field()) {
                Some(field) => form.field_error(field, invalid(context.locale, why)),
                None => form.fail(&text!(context.locale, "sign-up-failed"), &invalid(context.locale, why)),
            }
            page(&mut context, &form)
        }
        Err(failure) => Err(failure.into()),
    }
}

fn page(context: &mut PageContext, form: &Form) -> Result<Response, PageError> {
    let locale = context.locale;
    let hint = text!(locale, "password-hint", min = PASSWORD_CHARS_MIN);
    let view = json!({
        "action": "/sign-up", "button": text!(locale, "sign-up-button"), "form": form, "hidden": [],
        "intro": text!(locale, "sign-up-intro"),
        "fields": [
            field("name", &text!(locale, "sign-up-name"), "text", "name", 120),
            field("email", &text!(locale, "email"), "email", "username", 254),
            hinted(field("password", &text!(locale, "password"), "password", "new-password", 128), &hint),
        ],
        "links": [{ "before": text!(locale, "sign-up-known"), "href": "/sign-in", "label": text!(locale, "sign-in") }],
    });
    context.form_page("site/form.html", &text!(locale, "sign-up-title"), view)
}

/// Hashes a password with a query to `users`, so that commands contain the hash only.
pub(crate) async fn hash(context: &PageContext, password: &str) -> Result<String, PageError> {
    let salt = token::random_bytes()[..16].try_into().expect("16 of 32 bytes");
    let request = HashPassword { password: password.to_owned(), salt };
    Ok(context.client().call(&context.as_ui().await?, request).await?)
}

/// The page after a form that sends an email. It does not reveal whether one was sent, and reloading it sends none.
#[handler]
pub(super) async fn check_email(
    mut context: PageContext,
    Path(about): Path<String>,
) -> Result<Response, PageError> {
    let key = match about.as_str() {
        "account" => "sign-up-done",
        "password" => "reset-sent",
        "booking" => "find-sent",
        "link" => "link-sent-again",
        _ => return Err(PageError::NotFound),
    };
    let locale = context.locale;
    let view = json!({
        "text": text!(locale, key),
        "links": [{ "href": "/", "label": text!(locale, "find-hotel") }, { "href": "/sign-in", "label": text!(locale, "sign-in") }],
        "request_id": null, "picture": picture::of_city(77, 44.0, 50_000),
    });
    context.page("site/message.html", &text!(locale, "check-email"), view)
}
