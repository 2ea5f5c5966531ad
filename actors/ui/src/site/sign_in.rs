//! Signing in and out.

use contracts::ALL_HOTELS;
use contracts::auth::{EndSession, StartBrowserSession, StartSession, refresh_hash};
use contracts::users::{GetGrants, GetSecondFactor, Grants, ListPasskeys};
use domain::UserId;
use poem::http::header;
use poem::{Request, Response, handler};
use serde_json::{Value, json};
use visitor::sign_in::{PasswordStep, SignInError, SignedIn as SignedInUser};

use super::passkeys;
use crate::kit::local_path;
use crate::kit::session::SignedIn;
use crate::kit::user_agent;
use crate::kit::{Fields, Locale, PageContext, PageError, text};
use crate::parts::view::Form;

pub(super) const FIELDS: [&str; 2] = ["email", "password"];

#[handler]
pub(super) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let next = fields.get("next").to_owned();
    // Staff who are signed in follow the link in a mail straight to the booking.
    if let Some(next) = local_path(&next)
        && fields.get("again").is_empty()
        && context.as_user().await?.is_some()
    {
        return Ok(context.redirect(next));
    }
    page(&mut context, &next, &Form::of(&FIELDS))
}

#[handler]
pub(super) async fn sign_in(
    request: &Request,
    mut context: PageContext,
    fields: Fields,
) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let (email, next) = (fields.get("email").to_owned(), fields.get("next").to_owned());
    let sign_ins = context.site.dependencies.sign_ins.clone();
    let ours = context.as_ui().await?;
    match sign_ins.password(&ours, &email, fields.raw("password"), context.address).await {
        Ok(PasswordStep::Complete(signed_in)) => finish(&mut context, request, signed_in, &next).await,
        Ok(PasswordStep::CodeNeeded(proof)) => code_page(&mut context, &next, &proof, &Form::of(&["code"])),
        Err(SignInError::WrongPassword) => {
            let mut form = Form::typed(&FIELDS, &fields);
            let locale = context.locale;
            form.fail(&text!(locale, "sign-in-wrong"), &text!(locale, "sign-in-wrong-text"));
            page(&mut context, &next, &form)
        }
        Err(error) => {
            let mut form = Form::typed(&FIELDS, &fields);
            let locale = context.locale;
            form.fail(&text!(locale, "sign-in-failed"), &explain(locale, error)?);
            page(&mut context, &next, &form)
        }
    }
}

/// The second step, for users who have two-step verification.
#[handler]
pub(super) async fn code(
    request: &Request,
    mut context: PageContext,
    fields: Fields,
) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let (proof, next) = (fields.get("proof").to_owned(), fields.get("next").to_owned());
    let sign_ins = context.site.dependencies.sign_ins.clone();
    let ours = context.as_ui().await?;
    match sign_ins.code(&ours, &proof, fields.get("code")).await {
        Ok(signed_in) => finish(&mut context, request, signed_in, &next).await,
        Err(SignInError::Expired) => {
            let mut form = Form::of(&FIELDS);
            let locale = context.locale;
            form.fail(&text!(locale, "sign-in-restart"), &text!(locale, "sign-in-restart-text"));
            page(&mut context, &next, &form)
        }
        Err(error) => {
            let mut form = Form::of(&["code"]);
            form.field_error("code", explain(context.locale, error)?);
            code_page(&mut context, &next, &proof, &form)
        }
    }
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

pub(super) async fn finish(
    context: &mut PageContext,
    request: &Request,
    signed_in: SignedInUser,
    next: &str,
) -> Result<Response, PageError> {
    // Staff of single hotels begin the day at the front desk; administrators have other work too.
    let works_at_hotel = signed_in.grants.hotels.iter().any(|hotel| hotel != ALL_HOTELS);
    let home = if works_at_hotel { "/desk" } else { "/bookings" };
    start(context, request, signed_in.grants, signed_in.with_factor).await?;
    if signed_in.limited {
        context.flash("heed", text!(context.locale, "sign-in-second-step-needed"));
        return Ok(context.redirect("/account/two-step"));
    }
    Ok(context.redirect(local_path(next).unwrap_or(home)))
}

/// Starts a session in this browser after a new factor has ended all others. Staff who had to add one first can do everything from
/// now on.
pub(super) async fn after_new_factor(
    context: &mut PageContext,
    request: &Request,
    user: UserId,
) -> Result<(), PageError> {
    let grants = context.client().call(&context.as_ui().await?, GetGrants { user }).await?;
    start(context, request, grants, true).await
}

/// Refuses to change the ways into an account that has a factor, unless the user has just signed in with one. Otherwise the password
/// alone would be enough to add another.
pub(super) async fn require_factor(context: &PageContext, user: UserId) -> Result<(), PageError> {
    let presented = context.session.user.as_ref().and_then(|user| user.factor_at);
    if presented.is_some_and(|at| context.now <= at.plus_secs(token::RECENT_SIGN_IN_SECS)) {
        return Ok(());
    }
    let (client, ours) = (&context.site.dependencies.client, context.as_ui().await?);
    let has_factor = client.call(&ours, GetSecondFactor { user }).await?.is_some()
        || !client.call(&ours, ListPasskeys { user }).await?.is_empty();
    if has_factor { Err(PageError::SignInAgain { with_factor: true }) } else { Ok(()) }
}

/// Starts a session with these grants in this browser. One that it has ends.
pub(crate) async fn start(
    context: &mut PageContext,
    request: &Request,
    grants: Grants,
    with_factor: bool,
) -> Result<(), PageError> {
    let browser = request.header(header::USER_AGENT).map(user_agent::describe).unwrap_or_default();
    let ours = context.as_ui().await?;
    let client = context.client().clone();
    if let Some(earlier) = context.session.user.take() {
        client.call(&ours, EndSession { refresh_hash: refresh_hash(&earlier.refresh) }).await?;
    }
    let refresh = token::random_secret("rt_");
    let user = grants.user.to_string();
    let operates = grants.scopes.iter().any(|scope| scope == contracts::scope::CLUSTER_READ);
    let session = StartSession { grants, scopes: None, refresh_hash: refresh_hash(&refresh) };
    let session = client.call(&ours, StartBrowserSession { session, browser }).await?.session;
    let (made, factor_at) = (context.now, with_factor.then_some(context.now));
    context.session.user = Some(SignedIn { user, session, refresh, made, operates, factor_at });
    context.save_session();
    Ok(())
}

#[handler]
pub(super) async fn sign_out(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    end(&mut context).await?;
    context.flash("", text!(context.locale, "sign-in-signed-out"));
    Ok(context.redirect("/"))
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

pub(super) fn page(context: &mut PageContext, next: &str, form: &Form) -> Result<Response, PageError> {
    let (next, locale) = (local_path(next).unwrap_or(""), context.locale);
    let view = json!({
        "action": "/sign-in", "button": text!(locale, "sign-in"), "form": form, "intro": null,
        "passkey": passkeys::challenge(context), "next": next,
        "hidden": [{ "name": "next", "value": next }],
        "fields": [
            field("email", &text!(locale, "email"), "email", "username", 254),
            field("password", &text!(locale, "password"), "password", "current-password", 128),
        ],
        "links": [
            { "before": text!(locale, "sign-in-no-account"), "href": "/sign-up", "label": text!(locale, "sign-in-create") },
            { "before": text!(locale, "sign-in-forgotten"), "href": "/password-reset", "label": text!(locale, "sign-in-reset") },
            { "before": text!(locale, "sign-in-also"), "href": "/", "label": text!(locale, "sign-in-guest") },
        ],
    });
    context.form_page("site/sign-in.html", &text!(locale, "sign-in"), view)
}

fn code_page(context: &mut PageContext, next: &str, proof: &str, form: &Form) -> Result<Response, PageError> {
    let (next, locale) = (local_path(next).unwrap_or(""), context.locale);
    let hint = text!(locale, "sign-in-code-hint");
    let view = json!({
        "action": "/sign-in/code", "button": text!(locale, "sign-in"), "form": form, "intro": text!(locale, "sign-in-code-intro"),
        "hidden": [{ "name": "next", "value": next }, { "name": "proof", "value": proof }],
        "fields": [hinted(field("code", &text!(locale, "sign-in-code"), "text", "one-time-code", 30), &hint)],
        "links": [{ "before": text!(locale, "sign-in-other-account"), "href": "/sign-in", "label": text!(locale, "sign-in-start-again") }],
    });
    context.form_page("site/form.html", &text!(locale, "two-step"), view)
}

/// A field of `form.html`.
pub(super) fn field(name: &str, label: &str, kind: &str, autocomplete: &str, maxlength: u32) -> Value {
    json!({
        "name": name, "label": label, "kind": kind, "autocomplete": autocomplete, "maxlength": maxlength,
        "hint": "", "required": true,
    })
}

/// The same field with a hint.
pub(super) fn hinted(mut field: Value, hint: &str) -> Value {
    field["hint"] = hint.into();
    field
}
