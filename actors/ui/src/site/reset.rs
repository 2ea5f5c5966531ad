//! Password reset by email. The response does not reveal whether the address has an account.

use contracts::users::{self, PASSWORD_CHARS_MIN, RequestPasswordReset, ResetPassword};
use group::Failure;
use poem::{Response, handler};
use serde_json::json;
use visitor::mail_link;

use super::sign_in::{field, hinted};
use super::sign_up::hash;
use super::verify::fail_incomplete_link;
use crate::kit::text::invalid;
use crate::kit::{Fields, PageContext, PageError, text};
use crate::parts::view::Form;

#[handler]
pub(super) async fn show(mut context: PageContext) -> Result<Response, PageError> {
    request_page(&mut context, &Form::of(&["email"]))
}

#[handler]
pub(super) async fn send_link(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let email = fields.get("email");
    let mut form = Form::typed(&["email"], &fields);
    if let Err(why) = users::check_email(email) {
        form.field_error("email", invalid(context.locale, why));
        return request_page(&mut context, &form);
    }
    context.site.dependencies.attempts.mail(context.address).await?;
    let request = RequestPasswordReset { email: email.to_owned() };
    match context.client().call(&context.anonymous(), request).await {
        Ok(_) | Err(Failure::Refused(_)) => Ok(context.redirect("/check-email/password")),
        Err(failure) => Err(failure.into()),
    }
}

#[handler]
pub(super) async fn choose(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let mut form = Form::of(&["password"]);
    if mail_link::open(&context.site.dependencies.account_links, fields.get("token")).is_none() {
        fail_incomplete_link(context.locale, &mut form);
    }
    password_page(&mut context, fields.get("token"), &form)
}

#[handler]
pub(super) async fn reset(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let (text, password) = (fields.get("token").to_owned(), fields.raw("password"));
    let mut form = Form::of(&["password"]);
    let Some(link) = mail_link::open(&context.site.dependencies.account_links, &text) else {
        fail_incomplete_link(context.locale, &mut form);
        return password_page(&mut context, &text, &form);
    };
    if let Err(why) = users::check_password(password, "") {
        form.field_error("password", invalid(context.locale, why));
        return password_page(&mut context, &text, &form);
    }
    let password_hash = hash(&context, password).await?;
    let request = ResetPassword { link, password_hash };
    match context.client().call(&context.anonymous(), request).await {
        Ok(account) => {
            context.site.dependencies.attempts.trust(&account.email, context.address).await;
            // The reset has ended all sessions of the account, also the one in this browser.
            context.end_visit().await;
            context.flash("", text!(context.locale, "reset-done"));
            Ok(context.redirect("/sign-in"))
        }
        Err(Failure::Refused(_)) => {
            let locale = context.locale;
            form.fail(&text!(locale, "mail-link-invalid"), &text!(locale, "mail-link-invalid-reset"));
            password_page(&mut context, &text, &form)
        }
        Err(failure) => Err(failure.into()),
    }
}

fn request_page(context: &mut PageContext, form: &Form) -> Result<Response, PageError> {
    let locale = context.locale;
    let view = json!({
        "action": "/password-reset", "button": text!(locale, "reset-button"), "form": form, "hidden": [],
        "intro": text!(locale, "reset-intro"),
        "fields": [field("email", &text!(locale, "email"), "email", "username", 254)],
        "links": [{ "before": text!(locale, "reset-remembered"), "href": "/sign-in", "label": text!(locale, "sign-in") }],
    });
    context.form_page("site/form.html", &text!(locale, "reset-title"), view)
}

fn password_page(context: &mut PageContext, token: &str, form: &Form) -> Result<Response, PageError> {
    let locale = context.locale;
    let hint = text!(locale, "password-hint", min = PASSWORD_CHARS_MIN);
    let view = json!({
        "action": "/reset-password", "button": text!(locale, "reset-set"), "form": form, "intro": null,
        "hidden": [{ "name": "token", "value": token }],
        "fields": [hinted(field("password", &text!(locale, "reset-new"), "password", "new-password", 128), &hint)],
        "links": [{ "before": text!(locale, "reset-expired"), "href": "/password-reset", "label": text!(locale, "reset-request") }],
    });
    context.form_page("site/form.html", &text!(locale, "reset-choose"), view)
}
