//! Two-step verification: setting it up with an authenticator app, and turning it off.

use contracts::users::{
    Account, CurrentPassword, DisableSecondFactor, EnableSecondFactor, GetSecondFactor, Refusal,
};
use data_encoding::BASE64;
use domain::Date;
use group::Failure;
use input::Input;
use poem::{Response, handler};
use serde::Serialize;
use token::TotpSecret;
use visitor::sign_in::PasswordStep;

use super::account::{accounts, back, me};
use super::sign_in::{Code, Sealed, after_new_factor, explain};
use crate::kit::format::today_in;
use crate::kit::qr::svg;
use crate::kit::{Fields, Form, FormView, PageContext, PageError, template, text};

#[derive(Clone, Input)]
struct Confirmation {
    /// While it is being set up.
    #[input(Sealed, default)]
    secret: String,
    #[input(Code)]
    code: String,
    #[input(CurrentPassword)]
    password: String,
}

#[derive(Serialize)]
pub(super) struct Status {
    since: Date,
    recovery_codes: u8,
}

#[derive(Serialize)]
struct SetUpPage {
    form: FormView,
    letters: String,
    /// The QR code, as a data URL.
    picture: Option<String>,
}
template!(SetUpPage, "site/two-step.html");

#[derive(Serialize)]
struct RecoveryCodesPage {
    codes: Vec<String>,
}
template!(RecoveryCodesPage, "site/recovery-codes.html");

#[derive(Serialize)]
struct TurnOffPage {
    form: FormView,
    status: Status,
}
template!(TurnOffPage, "site/two-step-off.html");

/// `None` if it is off.
pub(super) async fn status(context: &PageContext, account: &Account) -> Result<Option<Status>, PageError> {
    let factor = context.client().call(&context.as_ui().await?, GetSecondFactor { user: account.id }).await?;
    Ok(factor.map(|factor| Status {
        since: today_in(factor.enabled_at, "UTC"),
        recovery_codes: factor.recovery_codes,
    }))
}

/// Turns it on. The code proves that the app has the secret, and the password that the owner of the account has the app.
#[handler]
pub(super) async fn enable(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let mut form = Form::<Confirmation>::new(&context);
    let locale = context.locale;
    let typed = form.submitted(&context, &fields)?;
    let (_, account) = me(&mut context).await?;
    if !context.is_posted() {
        match status(&context, &account).await? {
            Some(status) => {
                return context
                    .show_form(&text!(locale, "two-step"), &TurnOffPage { form: form.view(), status });
            }
            // The account page asks the user to verify the address first.
            None if !account.verified => return Ok(context.redirect("/account")),
            None => {}
        }
    }
    accounts(&context).await?.require_factor(account.id).await?;
    let sign_ins = context.site.dependencies.sign_ins.clone();
    let ours = context.as_ui().await?;
    let secret = match context.is_posted() {
        true => sign_ins.unwrap(&form.value.secret).ok_or(PageError::BadRequest)?,
        false => TotpSecret::generate(),
    };
    let step = secret.check(&form.value.code.split_whitespace().collect::<String>(), context.now);
    if context.is_posted() && step.is_none() {
        form.reject("/code", text!(locale, "two-step-wrong-code"));
    }
    if let Some((typed, step)) = typed.zip(step) {
        if let Err(error) = sign_ins.password(&ours, &account.email, &typed.password, context.address).await {
            form.reject("/password", explain(locale, error)?);
        } else {
            let (codes, recovery) = sign_ins.recovery_codes(account.id);
            let enable =
                EnableSecondFactor { user: account.id, secret: sign_ins.wrap(&secret), step, recovery };
            match context.client().call(&ours, enable).await {
                Err(Failure::Refused(Refusal::SecondFactorExists | Refusal::Unverified)) => {
                    return Ok(context.redirect("/account/two-step"));
                }
                enabled => enabled?,
            }
            after_new_factor(&mut context, account.id).await?;
            return context.show_form(&text!(locale, "two-step-on"), &RecoveryCodesPage { codes });
        }
    }
    form.fill("/secret", sign_ins.wrap(&secret));
    form.fill("/code", "");
    let page = set_up_page(&context.site.dependencies.public_url, &account, &secret, form.view());
    context.show_form(&text!(locale, "two-step"), &page)
}

/// Turns it off, with the password and a code.
#[handler]
pub(super) async fn disable(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let mut form = Form::<Confirmation>::new(&context);
    let locale = context.locale;
    let typed = form.submitted(&context, &fields)?;
    let (_, account) = me(&mut context).await?;
    let Some(status) = status(&context, &account).await? else { return Ok(context.redirect("/account")) };
    if let Some(Confirmation { code, password, .. }) = typed {
        let sign_ins = context.site.dependencies.sign_ins.clone();
        let ours = context.as_ui().await?;
        match sign_ins.password(&ours, &account.email, &password, context.address).await {
            Ok(PasswordStep::CodeNeeded(proof)) => match sign_ins.code(&ours, &proof, &code).await {
                Ok(_) => {
                    context.client().call(&ours, DisableSecondFactor { user: account.id }).await?;
                    return Ok(back(&mut context, "", text!(locale, "two-step-is-off")));
                }
                Err(error) => form.reject("/code", explain(locale, error)?),
            },
            // It was turned off meanwhile.
            Ok(PasswordStep::Complete(_)) => return Ok(context.redirect("/account")),
            Err(error) => form.reject("/password", explain(locale, error)?),
        }
    }
    form.fill("/code", "");
    context.show_form(&text!(locale, "two-step"), &TurnOffPage { form: form.view(), status })
}

fn set_up_page(public_url: &str, account: &Account, secret: &TotpSecret, form: FormView) -> SetUpPage {
    let host =
        public_url.rsplit("://").next().unwrap_or_default().split(['/', ':']).next().unwrap_or_default();
    let picture = secret.url(host, &account.email).and_then(|url| svg(&url));
    let letters = secret.base32();
    let groups: Vec<&str> = (0..letters.len() / 4).map(|group| &letters[group * 4..group * 4 + 4]).collect();
    SetUpPage {
        form,
        letters: groups.join(" "),
        picture: picture.map(|svg| format!("data:image/svg+xml;base64,{}", BASE64.encode(svg.as_bytes()))),
    }
}
