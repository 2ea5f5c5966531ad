//! Verifying an email address. The link in the mail opens a page with a button, because mail scanners open links too. The button
//! works for the account's own user only: otherwise the owner of an address could be led to verify a stranger's account.

use contracts::users::{Refusal, ResendVerification, VerifyEmail};
use group::Failure;
use poem::{Response, handler};
use serde_json::json;
use visitor::mail_link;

use super::search::escape;
use crate::kit::{Fields, Locale, PageContext, PageError, text};
use crate::parts::view::Form;

/// Sets the error for a link whose token cannot be parsed.
pub(super) fn fail_incomplete_link(locale: Locale, form: &mut Form) {
    form.fail(&text!(locale, "mail-link-incomplete"), &text!(locale, "mail-link-incomplete-text"));
}

#[handler]
pub(super) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let mut form = Form::of(&[]);
    if mail_link::open(&context.site.dependencies.account_links, fields.get("token")).is_none() {
        fail_incomplete_link(context.locale, &mut form);
    } else if context.as_user().await?.is_none() {
        context.flash("", text!(context.locale, "verify-sign-in"));
        let back = format!("/verify-email?token={}", fields.get("token"));
        return Ok(context.redirect(&format!("/sign-in?next={}", escape(&back))));
    }
    page(&mut context, fields.get("token"), &form)
}

#[handler]
pub(super) async fn verify(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let mut form = Form::of(&[]);
    let Some(link) = mail_link::open(&context.site.dependencies.account_links, fields.get("token")) else {
        fail_incomplete_link(context.locale, &mut form);
        return page(&mut context, fields.get("token"), &form);
    };
    let is_signed_in = context.as_user().await?.is_some();
    if !is_signed_in || context.session.user.as_ref().is_none_or(|user| user.user != link.user.to_string()) {
        form.fail(&text!(context.locale, "verify-other-account"), &text!(context.locale, "verify-sign-in"));
        return page(&mut context, fields.get("token"), &form);
    }
    match context.client().call(&context.anonymous(), VerifyEmail { link }).await {
        Ok(_) => {
            context.flash("", text!(context.locale, "verify-done"));
            Ok(context.redirect("/account"))
        }
        Err(Failure::Refused(Refusal::AddressTaken)) => {
            let locale = context.locale;
            form.fail(&text!(locale, "verify-taken"), &text!(locale, "verify-taken-text"));
            page(&mut context, fields.get("token"), &form)
        }
        Err(Failure::Refused(_)) => {
            let locale = context.locale;
            form.fail(&text!(locale, "mail-link-invalid"), &text!(locale, "mail-link-invalid-verify"));
            page(&mut context, fields.get("token"), &form)
        }
        Err(failure) => Err(failure.into()),
    }
}

/// Sends the verification mail again to the signed-in user.
#[handler]
pub(super) async fn resend(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let call = context.as_user().await?.ok_or_else(|| PageError::SignInRequired("/account".into()))?;
    match context.client().call(&call, ResendVerification).await {
        Ok(_) => context.flash("", text!(context.locale, "verify-sent")),
        Err(Failure::Refused(_)) => context.flash("heed", text!(context.locale, "verify-already")),
        Err(failure) => return Err(failure.into()),
    }
    Ok(context.redirect("/account"))
}

fn page(context: &mut PageContext, token: &str, form: &Form) -> Result<Response, PageError> {
    let locale = context.locale;
    let view = json!({
        "action": "/verify-email", "button": text!(locale, "verify-button"), "form": form,
        "intro": text!(locale, "verify-intro"),
        "hidden": [{ "name": "token", "value": token }], "fields": [], "links": [],
    });
    context.form_page("site/form.html", &text!(locale, "verify-title"), view)
}
