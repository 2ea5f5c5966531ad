//! Signing in and out.

use contracts::auth::{EndSession, refresh_hash};
use contracts::users::{CurrentPassword, GetGrants};
use domain::UserId;
use domain::input::Email;
use input::{Input, Text};
use poem::{Response, handler};
use serde::Serialize;
use visitor::sign_in::{PasswordStep, SignInError};

use super::passkeys::{self, Challenge};
use crate::kit::kept::KeptForm;
use crate::kit::{
    Fields, Form, FormView, Locale, PageContext, PageError, escape, local_path, template, text,
};
use crate::parts::sign_in::{Invited, finish, start};

/// A code of an authenticator app, or a recovery code.
pub(super) type Code = Text<1, 30>;
/// A hidden field with a value that this server has sealed or signed.
pub(super) type Sealed = Text<0, 2_000>;

#[derive(Clone, Input)]
struct SignIn {
    #[input(Email)]
    email: String,
    #[input(CurrentPassword)]
    password: String,
}

#[derive(Clone, Input)]
struct SecondStep {
    #[input(Sealed, default)]
    proof: String,
    #[input(Code)]
    code: String,
}

#[derive(Serialize)]
struct SignInPage<'a> {
    form: FormView,
    next: &'a str,
    query: String,
    passkey: Option<Challenge>,
    keeps_form: bool,
}
template!(SignInPage<'_>, "site/sign-in.html");

#[derive(Serialize)]
struct CodePage<'a> {
    form: FormView,
    next: &'a str,
}
template!(CodePage<'_>, "site/sign-in-code.html");

/// The page to continue at, or a sealed [`KeptForm`]. Empty if there is none.
pub(super) fn next(fields: &Fields) -> &str {
    fields
        .path("next")
        .or(Some(fields.sealed("next")).filter(|next| next.starts_with("v4.local.")))
        .unwrap_or_default()
}

/// The query of a link that passes on the page to continue at.
pub(super) fn query(next: &str) -> String {
    local_path(next).map(|path| format!("?next={}", escape(path))).unwrap_or_default()
}

#[handler]
pub(super) async fn sign_in(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let mut form = Form::<SignIn>::new(&context);
    let next = next(&fields);
    let locale = context.locale;
    // Staff who are signed in follow the link in a mail straight to the booking.
    if !context.is_posted() && !next.is_empty() && !fields.has("again") && context.as_user().await?.is_some()
    {
        return Ok(context.redirect(next));
    }
    if let Some(SignIn { email, password }) = form.submitted(&context, &fields)? {
        let sign_ins = &context.site.dependencies.sign_ins;
        let ours = context.as_ui().await?;
        match sign_ins.password(&ours, &email, &password, context.address).await {
            Ok(PasswordStep::Complete(signed_in)) => return finish(&mut context, signed_in, next).await,
            Ok(PasswordStep::CodeNeeded(proof)) => {
                let form = Form::showing(&context, SecondStep { proof, code: String::new() }).view();
                return context.show_form(&text!(locale, "two-step"), &CodePage { form, next });
            }
            Err(SignInError::WrongPassword) => {
                form.fail(text!(locale, "sign-in-wrong"), text!(locale, "sign-in-wrong-text"));
            }
            Err(error) => form.fail(text!(locale, "sign-in-failed"), explain(locale, error)?),
        }
    }
    if let Some(Invited { invited }) = context.unseal(&fields, "as") {
        form.fill("/email", invited);
    } else if fields.has("again") {
        form.fill("/email", own_email(&mut context).await);
    }
    page(&mut context, next, form.view())
}

/// The answer to a form that needs a new sign-in.
pub(super) async fn before_form(context: &mut PageContext, kept: &str) -> Result<Response, PageError> {
    let mut form = Form::<SignIn>::new(context);
    form.fill("/email", own_email(context).await);
    page(context, kept, form.view())
}

async fn own_email(context: &mut PageContext) -> String {
    super::lookup::account(context).await.map(|account| account.email).unwrap_or_default()
}

/// The second step, for users who have two-step verification.
#[handler]
pub(super) async fn code(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let mut form = Form::<SecondStep>::new(&context);
    let next = next(&fields);
    let locale = context.locale;
    if let Some(step) = form.submitted(&context, &fields)? {
        match context.site.dependencies.sign_ins.code(&context.as_ui().await?, &step.proof, &step.code).await
        {
            Ok(signed_in) => return finish(&mut context, signed_in, next).await,
            Err(SignInError::Expired) => {
                let text = text!(locale, "sign-in-restart-text");
                return restart(&mut context, next, text!(locale, "sign-in-restart"), text);
            }
            Err(error) => form.reject("/code", explain(locale, error)?),
        }
    }
    form.fill("/code", "");
    context.show_form(&text!(locale, "two-step"), &CodePage { form: form.view(), next })
}

/// The text of an error that the user can mend.
pub(super) fn explain(locale: Locale, error: SignInError) -> Result<String, PageError> {
    match error {
        SignInError::WrongPassword => Ok(text!(locale, "sign-in-not-your-password")),
        SignInError::WrongCode => Ok(text!(locale, "sign-in-wrong-code")),
        SignInError::Expired => Ok(text!(locale, "sign-in-restart")),
        SignInError::TooEarly(secs) => Err(PageError::TooManyRequests(secs)),
        SignInError::Unavailable(unavailable) => Err(unavailable.into()),
    }
}

/// Starts a session in this browser after a new factor has ended all others. Staff who had to add one first can do everything from
/// now on.
pub(super) async fn after_new_factor(context: &mut PageContext, user: UserId) -> Result<(), PageError> {
    let grants = context.client().call(&context.as_ui().await?, GetGrants { user }).await?;
    start(context, grants, true).await
}

#[handler]
pub(super) async fn sign_out(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    end(&mut context).await?;
    Ok(context.redirect_with("/", "", text!(context.locale, "sign-in-signed-out")))
}

/// Ends the session in `auth`, and the visit of this browser.
pub(super) async fn end(context: &mut PageContext) -> Result<(), PageError> {
    if let Some(user) = context.session.user.clone() {
        let request = EndSession { refresh_hash: refresh_hash(&user.refresh) };
        let ours = context.as_ui().await?;
        context.client().call(&ours, request).await?;
        context.end_visit().await;
    }
    Ok(())
}

/// The empty form, after a later step has failed.
pub(super) fn restart(
    context: &mut PageContext,
    next: &str,
    title: String,
    text: String,
) -> Result<Response, PageError> {
    let mut form = Form::<SignIn>::new(context);
    form.fail(title, text);
    page(context, next, form.view())
}

fn page(context: &mut PageContext, next: &str, form: FormView) -> Result<Response, PageError> {
    let keeps_form = KeptForm::open(context, next).is_some();
    let page =
        SignInPage { form, next, query: query(next), keeps_form, passkey: passkeys::challenge(context) };
    context.show_form(&text!(context.locale, "sign-in"), &page)
}
