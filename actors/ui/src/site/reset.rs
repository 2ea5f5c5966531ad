//! Password reset by email. The response does not reveal whether the address has an account.

use contracts::users::{CheckResetLink, NewPassword, PASSWORD_CHARS_MIN, PasswordResetCreate};
use input::Input;
use poem::{Response, handler};
use serde::Serialize;
use use_cases::accounts::AccountError;

use super::account::accounts;
use super::verify::open_link;
use crate::kit::{Fields, Form, FormView, PageContext, PageError, template, text};

#[derive(Clone, Input)]
struct Reset {
    #[input(NewPassword)]
    password: String,
}

#[derive(Serialize)]
struct LinkRequestPage {
    form: FormView,
}
template!(LinkRequestPage, "site/reset-request.html");

#[derive(Serialize)]
struct ResetPage<'a> {
    form: FormView,
    token: &'a str,
    password_min: usize,
}
template!(ResetPage<'_>, "site/reset.html");

#[handler]
pub(super) async fn send_link(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let mut form = Form::<PasswordResetCreate>::new(&context);
    let Some(PasswordResetCreate { email }) = form.submitted(&context, &fields)? else {
        return request_page(&mut context, &form);
    };
    match accounts(&context).await?.request_reset(email).await {
        Ok(()) | Err(AccountError::Refused(_)) => Ok(context.redirect("/check-email/password")),
        Err(error) => Err(error.into()),
    }
}

fn request_page(context: &mut PageContext, form: &Form<PasswordResetCreate>) -> Result<Response, PageError> {
    context.show_form(&text!(context.locale, "reset-title"), &LinkRequestPage { form: form.view() })
}

/// A link that cannot set a password shows the form that requests a new one.
#[handler]
pub(super) async fn reset(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let mut form = Form::<Reset>::new(&context);
    let locale = context.locale;
    let token = &fields.one::<super::sign_in::Sealed, String>("token").unwrap_or_default();
    let submitted = form.submitted(&context, &fields)?;
    let mut request = Form::<PasswordResetCreate>::new(&context);
    let Some(link) = open_link(&context, token, &mut request) else {
        return request_page(&mut context, &request);
    };
    let is_valid = match submitted {
        Some(Reset { password }) => match accounts(&context).await?.reset_password(link, password).await {
            Ok(()) => {
                // The reset has ended all sessions of the account, also the one in this browser.
                context.end_visit().await;
                return Ok(context.redirect_with("/sign-in", "", text!(locale, "reset-done")));
            }
            Err(AccountError::Refused(_)) => false,
            Err(error) => return Err(error.into()),
        },
        None => context.find(&context.as_ui().await?, CheckResetLink { link }).await?,
    };
    if !is_valid {
        request.fail(text!(locale, "mail-link-invalid"), text!(locale, "mail-link-invalid-reset"));
        return request_page(&mut context, &request);
    }
    let page = ResetPage { form: form.view(), token, password_min: PASSWORD_CHARS_MIN };
    context.show_form(&text!(locale, "reset-choose"), &page)
}
