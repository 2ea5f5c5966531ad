//! The account of the signed-in user.

use contracts::users::{
    Account, AccountEmail, CurrentPassword, GetOwnAccount, LanguageTag, NewPassword, PASSWORD_CHARS_MIN,
    PersonName, Refusal, UpdateProfile,
};
use group::Call;
use input::{Faults, Input};
use language::Language;
use poem::{Response, handler};
use serde::Serialize;
use use_cases::accounts::{AccountError, Accounts};
use wording::Worded;

use super::passkeys::PasskeysView;
use super::sessions::SessionsView;
use super::{sign_in, two_step};
use crate::kit::form::Choice;
use crate::kit::{Fields, Form, FormView, PageContext, PageError, template, text};

#[derive(Clone, Input)]
struct Profile {
    #[input(PersonName)]
    name: String,
    #[input(LanguageTag, default)]
    language: String,
}

#[derive(Clone, Input)]
struct EmailChange {
    #[input(AccountEmail, name = "new-email")]
    email: String,
    #[input(CurrentPassword, name = "email-password")]
    password: String,
}

#[derive(Clone, Input)]
struct PasswordChange {
    #[input(CurrentPassword, name = "current-password")]
    current: String,
    #[input(NewPassword, name = "new-password")]
    new: String,
}

#[derive(Clone, Input)]
struct Closure {
    #[input(CurrentPassword, name = "close-password")]
    password: String,
}

#[derive(Serialize)]
struct AccountPage {
    form: FormView,
    email_form: FormView,
    password_form: FormView,
    close_form: FormView,
    password_min: usize,
    account: Account,
    two_step: Option<two_step::Status>,
    sessions: SessionsView,
    passkeys: PasskeysView,
}
template!(AccountPage, "site/account.html");

#[handler]
pub(super) async fn profile(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    if context.is_posted() {
        context.check_form(&fields)?;
    }
    let (call, account) = me(&mut context).await?;
    let mut form = profile_form(&context, &account);
    let present = form.value.language.clone();
    if let Some(Profile { name, language }) = form.submitted(&context, &fields)? {
        // The form shows the language without its region, which stays unless another language is selected.
        let language =
            Language::of_tag(&language).map(|one| one.code().to_owned()).filter(|code| *code != present);
        let update = UpdateProfile { name: Some(name), expected_version: form.opened_with(), language };
        if form.send(&context, &call, update).await?.is_some() {
            let saved = text!(context.locale, "account-saved");
            return Ok(back(&mut context, "", saved));
        }
    }
    page(&mut context, &call, account, |page| page.form = form.view()).await
}

#[handler]
pub(super) async fn change_email(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let mut form = Form::<EmailChange>::new(&context);
    let locale = context.locale;
    let change = form.submitted(&context, &fields)?;
    let (call, account) = me(&mut context).await?;
    if let Some(EmailChange { email, password }) = change {
        match accounts(&context).await?.change_email(&account, password, email, None).await {
            Ok(_) => return Ok(back(&mut context, "", text!(locale, "account-email-sent"))),
            Err(AccountError::WrongPassword) => {
                form.reject("/email-password", text!(locale, "sign-in-not-your-password"));
            }
            Err(AccountError::Refused(refusal @ Refusal::Invalid(_))) => {
                form.reject("/new-email", refusal.words(locale));
            }
            Err(AccountError::Refused(refusal)) => form.refuse(&refusal),
            Err(error) => return Err(error.into()),
        }
    }
    page(&mut context, &call, account, |page| page.email_form = form.view()).await
}

/// Changes the password. That ends all sessions of the account, also the one in this browser.
#[handler]
pub(super) async fn change_password(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let mut form = Form::<PasswordChange>::new(&context);
    let locale = context.locale;
    let change = form.submitted(&context, &fields)?;
    let (call, account) = me(&mut context).await?;
    let accounts = accounts(&context).await?;
    let mut faults = Faults::default();
    accounts.require_factor(account.id).await?;
    NewPassword::check_for(&account.email, "new-password", &form.value.new, &mut faults);
    form.report(&faults);
    if let Some(PasswordChange { current, new }) = change.filter(|_| form.is_valid()) {
        match accounts.change_password(&account, current, new).await {
            Ok(_) => {
                context.end_visit().await;
                let done = text!(locale, "reset-done");
                return Ok(context.redirect_with("/sign-in?next=%2Faccount", "", done));
            }
            Err(AccountError::WrongPassword) => {
                form.reject("/current-password", text!(locale, "sign-in-not-your-password"));
            }
            Err(error) => return Err(error.into()),
        }
    }
    page(&mut context, &call, account, |page| page.password_form = form.view()).await
}

#[handler]
pub(super) async fn close(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let mut form = Form::<Closure>::new(&context);
    let locale = context.locale;
    let closure = form.submitted(&context, &fields)?;
    let (call, account) = me(&mut context).await?;
    if let Some(Closure { password }) = closure {
        match accounts(&context).await?.close(&account, password, None).await {
            Ok(()) => {
                sign_in::end(&mut context).await?;
                return Ok(context.redirect_with("/", "", text!(locale, "account-closed")));
            }
            Err(AccountError::WrongPassword) => {
                form.reject("/close-password", text!(locale, "account-still-open"));
            }
            Err(AccountError::Refused(refusal)) => form.refuse(&refusal),
            Err(error) => return Err(error.into()),
        }
    }
    page(&mut context, &call, account, |page| page.close_form = form.view()).await
}

/// The use cases of this request.
pub(super) async fn accounts(context: &PageContext) -> Result<Accounts, PageError> {
    let presented = context.session.user.as_ref().and_then(|user| user.factor_at);
    Ok(Accounts {
        call: context.as_ui().await?,
        client: context.client().clone(),
        attempts: context.site.dependencies.attempts.clone(),
        address: context.address,
        with_factor: presented.is_some_and(|at| context.now <= at.plus_secs(token::RECENT_SIGN_IN_SECS)),
    })
}

impl From<AccountError> for PageError {
    fn from(error: AccountError) -> Self {
        match error {
            AccountError::FactorRequired => Self::SignInAgain { with_factor: true },
            AccountError::Limited(refused) => refused.into(),
            AccountError::Failed(failure) => failure.into(),
            // Handlers match the ones that can occur.
            AccountError::WrongPassword | AccountError::Refused(_) => {
                Self::Internal(format!("unexpected refusal: {error:?}"))
            }
        }
    }
}

pub(super) async fn signed_in(context: &mut PageContext) -> Result<Call, PageError> {
    context.as_user().await?.ok_or_else(|| PageError::SignInRequired("/account".into()))
}

/// A call as the signed-in user, and the user's account.
pub(super) async fn me(context: &mut PageContext) -> Result<(Call, Account), PageError> {
    let call = signed_in(context).await?;
    // It is refused if the account was closed, or its sessions were ended.
    let account = context.attempt(&call, GetOwnAccount).await?;
    Ok((call, account.map_err(|_| PageError::SignInRequired(String::new()))?))
}

/// Returns to the account page with a message.
pub(super) fn back(context: &mut PageContext, tone: &str, message: String) -> Response {
    context.redirect_with("/account", tone, message)
}

fn profile_form(context: &PageContext, account: &Account) -> Form<Profile> {
    let language = guest_texts::locale(&account.language).language.code().to_owned();
    let mut form = Form::showing(context, Profile { name: account.name.clone(), language });
    form.offer("/language", Language::ALL.map(|one| Choice::new(one.code(), one.name())));
    form.set_version(account.version);
    form
}

/// `submitted` replaces the form that was posted.
async fn page(
    context: &mut PageContext,
    call: &Call,
    account: Account,
    submitted: impl FnOnce(&mut AccountPage),
) -> Result<Response, PageError> {
    let mut page = AccountPage {
        sessions: SessionsView::read(context, call).await?,
        two_step: two_step::status(context, &account).await?,
        passkeys: PasskeysView::read(context, &account).await?,
        form: profile_form(context, &account).view(),
        email_form: Form::<EmailChange>::new(context).view(),
        password_form: Form::<PasswordChange>::new(context).view(),
        close_form: Form::<Closure>::new(context).view(),
        password_min: PASSWORD_CHARS_MIN,
        account,
    };
    submitted(&mut page);
    context.show_form(&text!(context.locale, "account-title"), &page)
}
