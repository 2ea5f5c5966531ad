//! The account of the signed-in user.

use contracts::users::{
    self, Account, ChangeEmail, ChangePassword, CloseAccount, GetOwnAccount, PASSWORD_CHARS_MIN,
    UpdateProfile, VerifyPassword,
};
use group::{Call, Failure};
use language::Language;
use poem::{Response, handler};
use serde_json::json;

use super::passkeys::PasskeysView;
use super::sessions::SessionsView;
use super::{sign_in, sign_up, two_step};
use crate::kit::text::invalid;
use crate::kit::{Fields, PageContext, PageError, text};
use crate::parts::view::Form;

const EMAIL_FIELDS: [&str; 2] = ["new-email", "email-password"];
const PASSWORD_FIELDS: [&str; 2] = ["current-password", "new-password"];
const CLOSE_FIELDS: [&str; 1] = ["close-password"];

#[handler]
pub(super) async fn show(mut context: PageContext) -> Result<Response, PageError> {
    let call = signed_in(&mut context).await?;
    let account = me(&context, &call).await?;
    page(&mut context, &account, Forms::of(&account)).await
}

/// The forms of the page.
struct Forms {
    profile: Form,
    email: Form,
    password: Form,
    closing: Form,
}

impl Forms {
    fn of(account: &Account) -> Self {
        let mut profile = Form::of(&["name"]);
        profile.values.insert("name", account.name.clone());
        Self {
            profile,
            email: Form::of(&EMAIL_FIELDS),
            password: Form::of(&PASSWORD_FIELDS),
            closing: Form::of(&CLOSE_FIELDS),
        }
    }
}

#[handler]
pub(super) async fn save(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let call = signed_in(&mut context).await?;
    let account = me(&context, &call).await?;
    let mut form = Form::typed(&["name"], &fields);
    if let Err(why) = users::check_name(fields.get("name")) {
        form.field_error("name", invalid(context.locale, why));
        return profile_page(&mut context, &account, form).await;
    }
    let expected_version = fields.get("version").parse().ok();
    // The form shows the language without its region, which stays unless another language is selected.
    let present = guest_texts::locale(&account.language).language;
    let selected = Language::of_tag(fields.get("language")).filter(|selected| *selected != present);
    let language = selected.map(|selected| selected.code().to_owned());
    let request = UpdateProfile { name: Some(fields.get("name").to_owned()), expected_version, language };
    match context.client().call(&call, request).await {
        Ok(_) => {
            context.flash("", text!(context.locale, "account-saved"));
            Ok(context.redirect("/account"))
        }
        Err(Failure::Refused(users::Refusal::Stale(_))) => {
            let locale = context.locale;
            form.fail(&text!(locale, "account-stale"), &text!(locale, "account-stale-text"));
            profile_page(&mut context, &account, form).await
        }
        Err(Failure::Refused(_)) => {
            let locale = context.locale;
            form.fail(&text!(locale, "account-not-saved"), &text!(locale, "account-reload"));
            profile_page(&mut context, &account, form).await
        }
        Err(failure) => Err(failure.into()),
    }
}

/// Requests another email address. It changes when the link in the mail to it is opened.
#[handler]
pub(super) async fn change_email(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let call = signed_in(&mut context).await?;
    let account = me(&context, &call).await?;
    sign_in::require_factor(&context, account.id).await?;
    let mut form = Form::typed(&EMAIL_FIELDS, &fields);
    let email = fields.get("new-email");
    if let Err(why) = users::check_email(email) {
        form.field_error("new-email", invalid(context.locale, why));
    }
    if form.is_valid() && !is_password(&context, &account, fields.raw("email-password")).await? {
        form.field_error("email-password", text!(context.locale, "sign-in-not-your-password"));
    }
    if !form.is_valid() {
        let forms = Forms { email: form, ..Forms::of(&account) };
        return page(&mut context, &account, forms).await;
    }
    let request = ChangeEmail { user: account.id, email: email.to_owned(), expected_version: None };
    let ours = context.as_ui().await?;
    match context.client().call(&ours, request).await {
        Ok(_) => {
            context.flash("", text!(context.locale, "account-email-sent"));
            Ok(context.redirect("/account"))
        }
        Err(Failure::Refused(refusal)) => {
            let locale = context.locale;
            match refusal {
                users::Refusal::Invalid(why) => form.field_error("new-email", invalid(locale, why)),
                users::Refusal::TooManyMails(secs) => form.fail(
                    &text!(locale, "account-mail-just-sent"),
                    &text!(locale, "account-mail-wait", minutes = secs.div_ceil(60)),
                ),
                _ => form.fail(&text!(locale, "account-email-unchanged"), &text!(locale, "account-reload")),
            }
            let forms = Forms { email: form, ..Forms::of(&account) };
            page(&mut context, &account, forms).await
        }
        Err(failure) => Err(failure.into()),
    }
}

/// Changes the password. That ends all sessions of the account, also the one in this browser.
#[handler]
pub(super) async fn change_password(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let call = signed_in(&mut context).await?;
    let account = me(&context, &call).await?;
    sign_in::require_factor(&context, account.id).await?;
    let (mut form, new) = (Form::of(&PASSWORD_FIELDS), fields.raw("new-password"));
    if let Err(why) = users::check_password(new, &account.email) {
        form.field_error("new-password", invalid(context.locale, why));
    } else if !is_password(&context, &account, fields.raw("current-password")).await? {
        form.field_error("current-password", text!(context.locale, "sign-in-not-your-password"));
    }
    if !form.is_valid() {
        return page(&mut context, &account, Forms { password: form, ..Forms::of(&account) }).await;
    }
    let request = ChangePassword { user: account.id, password_hash: sign_up::hash(&context, new).await? };
    let ours = context.as_ui().await?;
    context.client().call(&ours, request).await?;
    context.end_visit().await;
    context.flash("", text!(context.locale, "reset-done"));
    Ok(context.redirect("/sign-in?next=%2Faccount"))
}

/// Closes the account. The password confirms that it is the owner who does it, and not somebody at an unlocked screen.
#[handler]
pub(super) async fn close(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let call = signed_in(&mut context).await?;
    let account = me(&context, &call).await?;
    if !is_password(&context, &account, fields.raw("close-password")).await? {
        let mut form = Form::of(&CLOSE_FIELDS);
        form.field_error("close-password", text!(context.locale, "account-still-open"));
        let forms = Forms { closing: form, ..Forms::of(&account) };
        return page(&mut context, &account, forms).await;
    }
    let ours = context.as_ui().await?;
    let request = CloseAccount { user: account.id, expected_version: None };
    match context.client().call(&ours, request).await {
        Ok(_) => {
            sign_in::end(&mut context).await?;
            context.flash("", text!(context.locale, "account-closed"));
            Ok(context.redirect("/"))
        }
        Err(Failure::Refused(_)) => {
            context.flash("failed", text!(context.locale, "account-not-closed"));
            Ok(context.redirect("/account"))
        }
        Err(failure) => Err(failure.into()),
    }
}

/// Whether this is the password of the account. Wrong ones count like failed sign-ins.
pub(super) async fn is_password(
    context: &PageContext,
    account: &Account,
    password: &str,
) -> Result<bool, PageError> {
    if password.is_empty() {
        return Ok(false);
    }
    let dependencies = &context.site.dependencies;
    let attempt = dependencies.attempts.sign_in(&account.email, context.address).await?;
    let request = VerifyPassword { email: account.email.clone(), password: password.to_owned() };
    let ours = context.as_ui().await?;
    let verified = dependencies.client.call(&ours, request).await?;
    let is_right = verified.is_some_and(|grants| grants.user == account.id);
    if is_right {
        dependencies.attempts.succeeded(attempt).await;
    } else {
        visitor::failures::wrong_password(&dependencies.client, &ours, Some(account.id)).await;
    }
    Ok(is_right)
}

pub(super) async fn signed_in(context: &mut PageContext) -> Result<Call, PageError> {
    context.as_user().await?.ok_or_else(|| PageError::SignInRequired("/account".into()))
}

pub(super) async fn me(context: &PageContext, call: &Call) -> Result<Account, PageError> {
    match context.client().call(call, GetOwnAccount).await {
        Ok(account) => Ok(account),
        // The account was closed, or its sessions were ended.
        Err(Failure::Refused(_)) => Err(PageError::SignInRequired(String::new())),
        Err(failure) => Err(failure.into()),
    }
}

async fn profile_page(
    context: &mut PageContext,
    account: &Account,
    profile: Form,
) -> Result<Response, PageError> {
    page(context, account, Forms { profile, ..Forms::of(account) }).await
}

async fn page(context: &mut PageContext, account: &Account, forms: Forms) -> Result<Response, PageError> {
    let call = signed_in(context).await?;
    let sessions = SessionsView::of(context, &call).await?;
    let two_step = two_step::status(context, account).await?;
    let passkeys = PasskeysView::of(context, account).await?;
    let Forms { profile, email, password, closing } = forms;
    let language = guest_texts::locale(&account.language).language;
    let languages = Language::ALL
        .map(|one| json!({ "code": one.code(), "name": one.name(), "selected": one == language }));
    let view = json!({
        "form": profile, "email_form": email, "close_form": closing, "email": account.email,
        "password_form": password, "password_hint": text!(context.locale, "password-hint", min = PASSWORD_CHARS_MIN),
        "pending_email": account.pending_email, "unverified": !account.verified,
        "languages": languages, "version": account.version.to_string(), "sessions": sessions, "two_step": two_step, "passkeys": passkeys,
    });
    context.form_page("site/account.html", &text!(context.locale, "account-title"), view)
}
