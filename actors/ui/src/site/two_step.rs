//! Two-step verification: setting it up with an authenticator app, and turning it off.

use contracts::users::{
    Account, DisableSecondFactor, EnableSecondFactor, GetSecondFactor, Refusal, SecondFactor,
};
use data_encoding::BASE64;
use group::Failure;
use poem::{Request, Response, handler};
use serde_json::json;
use token::TotpSecret;
use visitor::sign_in::PasswordStep;

use super::account::{me, signed_in};
use super::sign_in::{after_new_factor, explain, require_factor};
use crate::kit::format::{day, today_in};
use crate::kit::qr::svg;
use crate::kit::{Fields, PageContext, PageError, text};
use crate::parts::view::Form;

const FIELDS: [&str; 2] = ["code", "password"];

/// Its section of the account page.
pub(super) async fn status(context: &PageContext, account: &Account) -> Result<String, PageError> {
    let factor = factor(context, account).await?;
    Ok(factor.map_or_else(String::new, |factor| day(context.locale, today_in(factor.enabled_at, "UTC"))))
}

#[handler]
pub(super) async fn show(mut context: PageContext) -> Result<Response, PageError> {
    let call = signed_in(&mut context).await?;
    let account = me(&context, &call).await?;
    match factor(&context, &account).await? {
        Some(factor) => off_page(&mut context, &factor, &Form::of(&FIELDS)),
        // The account page asks the user to verify the address first.
        None if !account.verified => Ok(context.redirect("/account")),
        None => {
            require_factor(&context, account.id).await?;
            set_up_page(&mut context, &account, &TotpSecret::generate(), &Form::of(&FIELDS))
        }
    }
}

/// Turns it on. The code proves that the app has the secret, and the password that the owner of the account has the app.
#[handler]
pub(super) async fn enable(
    request: &Request,
    mut context: PageContext,
    fields: Fields,
) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let call = signed_in(&mut context).await?;
    let account = me(&context, &call).await?;
    let sign_ins = context.site.dependencies.sign_ins.clone();
    require_factor(&context, account.id).await?;
    let secret = sign_ins.unwrap(fields.get("secret")).ok_or(PageError::BadRequest)?;
    let mut form = Form::of(&FIELDS);
    let typed: String = fields.get("code").split_whitespace().collect();
    let Some(step) = secret.check(&typed, context.now) else {
        form.field_error("code", text!(context.locale, "two-step-wrong-code"));
        return set_up_page(&mut context, &account, &secret, &form);
    };
    let ours = context.as_ui().await?;
    let password = fields.raw("password");
    if let Err(error) = sign_ins.password(&ours, &account.email, password, context.address).await {
        form.field_error("password", explain(context.locale, error)?);
        return set_up_page(&mut context, &account, &secret, &form);
    }
    let (codes, recovery) = sign_ins.recovery_codes(account.id);
    let secret = sign_ins.wrap(&secret);
    let client = context.client().clone();
    let enable = EnableSecondFactor { user: account.id, secret, step, recovery };
    match client.call(&ours, enable).await {
        Ok(()) => {}
        Err(Failure::Refused(Refusal::SecondFactorExists | Refusal::Unverified)) => {
            return Ok(context.redirect("/account/two-step"));
        }
        Err(failure) => return Err(failure.into()),
    }
    after_new_factor(&mut context, request, account.id).await?;
    let title = text!(context.locale, "two-step-on");
    context.form_page("site/recovery-codes.html", &title, json!({ "codes": codes }))
}

/// Turns it off, with the password and a code.
#[handler]
pub(super) async fn disable(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let call = signed_in(&mut context).await?;
    let account = me(&context, &call).await?;
    let Some(factor) = factor(&context, &account).await? else { return Ok(context.redirect("/account")) };
    let sign_ins = context.site.dependencies.sign_ins.clone();
    let ours = context.as_ui().await?;
    let mut form = Form::of(&FIELDS);
    let password = fields.raw("password");
    let proof = match sign_ins.password(&ours, &account.email, password, context.address).await {
        Ok(PasswordStep::CodeNeeded(proof)) => proof,
        // It was turned off meanwhile.
        Ok(PasswordStep::Complete(_)) => return Ok(context.redirect("/account")),
        Err(error) => {
            form.field_error("password", explain(context.locale, error)?);
            return off_page(&mut context, &factor, &form);
        }
    };
    if let Err(error) = sign_ins.code(&ours, &proof, fields.get("code")).await {
        form.field_error("code", explain(context.locale, error)?);
        return off_page(&mut context, &factor, &form);
    }
    let client = context.client().clone();
    client.call(&ours, DisableSecondFactor { user: account.id }).await?;
    context.flash("", text!(context.locale, "two-step-is-off"));
    Ok(context.redirect("/account"))
}

async fn factor(context: &PageContext, account: &Account) -> Result<Option<SecondFactor>, PageError> {
    let request = GetSecondFactor { user: account.id };
    Ok(context.client().call(&context.as_ui().await?, request).await?)
}

fn set_up_page(
    context: &mut PageContext,
    account: &Account,
    secret: &TotpSecret,
    form: &Form,
) -> Result<Response, PageError> {
    let public_url = context.site.dependencies.public_url.as_str();
    let host =
        public_url.rsplit("://").next().unwrap_or_default().split(['/', ':']).next().unwrap_or_default();
    let picture = secret.url(host, &account.email).and_then(|url| svg(&url));
    let letters = secret.base32();
    let groups: Vec<&str> = (0..letters.len() / 4).map(|group| &letters[group * 4..group * 4 + 4]).collect();
    let view = json!({
        "form": form, "secret": context.site.dependencies.sign_ins.wrap(secret), "letters": groups.join(" "),
        "picture": picture.map(|svg| format!("data:image/svg+xml;base64,{}", BASE64.encode(svg.as_bytes()))),
    });
    context.form_page("site/two-step.html", &text!(context.locale, "two-step"), view)
}

fn off_page(context: &mut PageContext, factor: &SecondFactor, form: &Form) -> Result<Response, PageError> {
    let view = json!({
        "form": form, "since": day(context.locale, today_in(factor.enabled_at, "UTC")),
        "recovery_codes": factor.recovery_codes,
    });
    context.form_page("site/two-step-off.html", &text!(context.locale, "two-step"), view)
}
