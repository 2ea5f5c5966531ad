//! Registration. The response does not reveal whether the address has an account.

use contracts::users::PASSWORD_CHARS_MIN;
use poem::{Response, handler};
use serde::Serialize;
use use_cases::accounts::{AccountError, NewAccount};

use super::account::accounts;
use super::error_page::{HOME, Link, MessagePage};
use super::sign_in;
use crate::kit::{Fields, Form, FormView, PageContext, PageError, template, text};

#[derive(Serialize)]
struct SignUpPage<'a> {
    form: FormView,
    next: &'a str,
    query: String,
    password_min: usize,
}
template!(SignUpPage<'_>, "site/sign-up.html");

#[handler]
pub(super) async fn sign_up(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let mut form = Form::<NewAccount>::new(&context);
    let next = fields.path("next").unwrap_or_default();
    let query = sign_in::query(next);
    if let Some(account) = form.submitted(&context, &fields)? {
        match accounts(&context).await?.register(account, context.locale.tag().to_owned()).await {
            Ok(()) => return Ok(context.redirect(&format!("/check-email/account{query}"))),
            Err(AccountError::Refused(refusal)) => form.refuse(&refusal),
            Err(error) => return Err(error.into()),
        }
    }
    let page = SignUpPage { form: form.view(), next, query, password_min: PASSWORD_CHARS_MIN };
    context.show_form(&text!(context.locale, "sign-up-title"), &page)
}

/// The page after a form that sends an email. It does not reveal whether one was sent, and reloading it sends none.
#[handler]
pub(super) async fn check_email(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let text = match context.param::<String>("about")?.as_str() {
        "account" => "sign-up-done",
        "password" => "reset-sent",
        "booking" => "find-sent",
        "link" => "link-sent-again",
        _ => return Err(PageError::NotFound),
    };
    let sign_in = format!("/sign-in{}", sign_in::query(sign_in::next(&fields)));
    let links = vec![HOME, Link { href: &sign_in, label: "sign-in" }];
    let page = MessagePage::after_sending(text, links);
    context.show(&text!(context.locale, "check-email"), &page)
}
