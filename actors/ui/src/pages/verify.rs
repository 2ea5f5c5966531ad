//! Verifying an email address. The link in the mail opens a page with a button, because mail scanners open links too.

use contracts::users::{Refusal, ResendVerification, VerifyEmail};
use group::Failure;
use poem::{Response, handler};
use serde_json::json;
use visitor::mail_link;

use crate::context::{Fields, PageContext};
use crate::error::PageError;
use crate::format::Locale;
use crate::text::text;
use crate::view::Form;

/// Sets the error for a link whose token cannot be parsed.
pub(super) fn fail_incomplete_link(locale: Locale, form: &mut Form) {
    form.fail(&text!(locale, "mail-link-incomplete"), &text!(locale, "mail-link-incomplete-text"));
}

#[handler]
pub(super) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let mut form = Form::of(&[]);
    if mail_link::open(&context.site.dependencies.account_links, fields.get("token")).is_none() {
        fail_incomplete_link(context.locale, &mut form);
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
    match context.site.dependencies.client.call(&context.anonymous(), VerifyEmail { link }).await {
        Ok(_) => {
            context.flash("", text!(context.locale, "verify-done"));
            let next = if context.session.user.is_some() { "/account" } else { "/sign-in" };
            Ok(context.redirect(next))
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
    match context.site.dependencies.client.call(&call, ResendVerification).await {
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
    context.form_page("form.html", &text!(locale, "verify-title"), view)
}
