//! Verifying an email address. The link in the mail opens a page with a button, because mail scanners open links too. The button
//! works for the account's own user only: otherwise the owner of an address could be led to verify a stranger's account.

use contracts::users::{MailLink, Refusal, ResendVerification, VerifyEmail};
use input::Input;
use poem::{Response, handler};
use serde::Serialize;

use super::sign_in::Sealed;
use crate::kit::form::FormState;
use crate::kit::{Fields, Form, FormView, PageContext, PageError, escape, template, text};

#[derive(Clone, Input)]
struct Verification {
    #[input(Sealed, default)]
    token: String,
}

#[derive(Serialize)]
struct VerifyPage {
    form: FormView,
}
template!(VerifyPage, "site/verify.html");

/// The link with this token. If it cannot be parsed, the form has the error.
pub(super) fn open_link(context: &PageContext, token: &str, form: &mut FormState) -> Option<MailLink> {
    let link = visitor::mail_link::open(&context.site.dependencies.account_links, token);
    if link.is_none() {
        let locale = context.locale;
        form.fail(text!(locale, "mail-link-incomplete"), text!(locale, "mail-link-incomplete-text"));
    }
    link
}

#[handler]
pub(super) async fn verify(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let mut form = Form::<Verification>::new(&context);
    let locale = context.locale;
    let read = if context.is_posted() { form.submitted(&context, &fields)? } else { form.read(&fields) };
    let token = read.map(|read| read.token).unwrap_or_default();
    if let Some(link) = open_link(&context, &token, &mut form) {
        let is_signed_in = context.as_user().await?.is_some();
        if !context.is_posted() {
            if !is_signed_in {
                context.flash("", text!(locale, "verify-sign-in"));
                let back = escape(&format!("/verify-email?token={token}"));
                return Ok(context.redirect(&format!("/sign-in?next={back}")));
            }
        } else if !is_signed_in
            || context.session.user.as_ref().is_none_or(|user| user.user != link.user.to_string())
        {
            form.fail(text!(locale, "verify-other-account"), text!(locale, "verify-sign-in"));
        } else {
            let (title, text) = match context.attempt(&context.anonymous(), VerifyEmail { link }).await? {
                Ok(_) => return Ok(super::account::back(&mut context, "", text!(locale, "verify-done"))),
                Err(Refusal::AddressTaken) => ("verify-taken", "verify-taken-text"),
                Err(_) => ("mail-link-invalid", "mail-link-invalid-verify"),
            };
            form.fail(text!(locale, title), text!(locale, text));
        }
    }
    context.show_form(&text!(locale, "verify-title"), &VerifyPage { form: form.view() })
}

/// Sends the verification mail again to the signed-in user.
#[handler]
pub(super) async fn resend(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let call = super::account::signed_in(&mut context).await?;
    match context.attempt(&call, ResendVerification).await? {
        Ok(_) => context.flash("", text!(context.locale, "verify-sent")),
        Err(_) => context.flash("heed", text!(context.locale, "verify-already")),
    }
    Ok(context.redirect("/account"))
}
