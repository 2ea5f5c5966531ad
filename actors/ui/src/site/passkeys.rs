//! Passkeys: added and removed on the account page, and used to sign in.

use contracts::users::{
    Account, AddPasskey, CurrentPassword, ListPasskeys, NewPasskey, Passkey, Refusal, RemovePasskey,
};
use data_encoding::BASE64URL_NOPAD;
use domain::Date;
use input::{Input, Int, Text};
use poem::{Response, handler};
use serde::Serialize;
use token::{PasskeyPublicKey, PasskeyResponse};
use visitor::sign_in::SignInError;
use wording::Worded;

use super::account::{accounts, back, me};
use super::sign_in::{Sealed, after_new_factor, explain, next, restart};
use crate::kit::format::today_in;
use crate::kit::{Fields, Form, FormView, PageContext, PageError, text, user_agent};
use crate::parts::sign_in::finish;

/// Bytes that the script has filled in. See [`bytes`].
type Base64 = Text<0, 16_000>;

/// An authenticator's answer to a challenge.
#[derive(Clone, Input)]
struct Answer {
    #[input(Sealed, default)]
    challenge: String,
    #[input(Base64, default)]
    credential: String,
    #[input(Base64, default)]
    client_data: String,
    #[input(Base64, default)]
    authenticator_data: String,
    #[input(Base64, default)]
    signature: String,
}

#[derive(Clone, Input)]
struct Addition {
    #[input(CurrentPassword, name = "passkey-password")]
    password: String,
    #[input(flatten)]
    answer: Answer,
    #[input(Base64, default)]
    public_key: String,
    /// As in COSE.
    #[input(Int<-65_536, 65_535>)]
    algorithm: i32,
}

/// A challenge for the browser, and the host that it is for.
#[derive(Debug, Serialize)]
pub(super) struct Challenge {
    site: String,
    value: String,
}

/// A new challenge. `None` where browsers have no passkeys.
pub(super) fn challenge(context: &PageContext) -> Option<Challenge> {
    let (site, value) = context.site.dependencies.sign_ins.passkey_challenge(&context.session.guest)?;
    Some(Challenge { site: site.to_owned(), value })
}

/// The passkeys section of the account page.
#[derive(Serialize)]
pub(super) struct PasskeysView {
    challenge: Option<Challenge>,
    /// With which the authenticator distinguishes accounts.
    user: String,
    items: Vec<PasskeyView>,
    form: FormView,
}

#[derive(Debug, Serialize)]
struct PasskeyView {
    id: String,
    name: String,
    added: Date,
}

impl PasskeysView {
    /// The passkeys of an account.
    pub async fn read(context: &PageContext, account: &Account) -> Result<Self, PageError> {
        let passkeys =
            context.client().call(&context.as_ui().await?, ListPasskeys { user: account.id }).await?;
        let item = |one: &Passkey| PasskeyView {
            id: BASE64URL_NOPAD.encode(&one.passkey.credential),
            name: user_agent::localized(context.locale, &one.passkey.name, "passkey-unnamed"),
            added: today_in(one.created_at, "UTC"),
        };
        Ok(Self {
            challenge: challenge(context),
            user: account.id.to_string(),
            items: passkeys.iter().map(item).collect(),
            form: Form::<Addition>::new(context).view(),
        })
    }
}

fn bytes(text: &str) -> Result<Vec<u8>, PageError> {
    BASE64URL_NOPAD.decode(text.as_bytes()).map_err(|_| PageError::BadRequest)
}

impl Answer {
    fn response(&self) -> Result<PasskeyResponse, PageError> {
        let client_data = bytes(&self.client_data)?;
        Ok(PasskeyResponse { client_data, authenticator_data: bytes(&self.authenticator_data)? })
    }
}

#[handler]
pub(super) async fn add(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let addition = Form::<Addition>::new(&context).submitted(&context, &fields)?;
    let (_, account) = me(&mut context).await?;
    let locale = context.locale;
    accounts(&context).await?.require_factor(account.id).await?;
    let Some(Addition { password, answer, public_key, algorithm }) = addition else {
        return Ok(context.redirect_failed("/account", "passkey-not-added"));
    };
    let sign_ins = context.site.dependencies.sign_ins.clone();
    let ours = context.as_ui().await?;
    // Whoever adds a passkey can sign in from then on, so an unlocked screen is not enough.
    if let Err(error) = sign_ins.password(&ours, &account.email, &password, context.address).await {
        return Ok(back(&mut context, "failed", explain(locale, error)?));
    }
    let key = PasskeyPublicKey { algorithm, der: bytes(&public_key)? };
    let Some(credential) =
        sign_ins.new_passkey((&answer.challenge, &context.session.guest), &answer.response()?, &key)
    else {
        return Ok(context.redirect_failed("/account", "passkey-not-added"));
    };
    let passkey = NewPasskey { credential, key: key.der, algorithm, name: context.browser.clone() };
    let (tone, message) = match context.attempt(&ours, AddPasskey { user: account.id, passkey }).await? {
        Ok(()) => {
            after_new_factor(&mut context, account.id).await?;
            ("", text!(locale, "passkey-is-added"))
        }
        Err(Refusal::Unverified) => ("failed", text!(locale, "account-unverified")),
        Err(refusal) => ("failed", refusal.words(locale)),
    };
    Ok(back(&mut context, tone, message))
}

#[handler]
pub(super) async fn remove(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let credential = bytes(&Form::<Answer>::of_button(&context, &fields)?.credential)?;
    let (_, account) = me(&mut context).await?;
    let locale = context.locale;
    accounts(&context).await?.require_factor(account.id).await?;
    context.client().call(&context.as_ui().await?, RemovePasskey { user: account.id, credential }).await?;
    Ok(back(&mut context, "", text!(locale, "passkey-is-removed")))
}

#[handler]
pub(super) async fn sign_in(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let answer = Form::<Answer>::of_button(&context, &fields)?;
    let locale = context.locale;
    let sign_ins = &context.site.dependencies.sign_ins;
    let ours = context.as_ui().await?;
    let credential = bytes(&answer.credential)?;
    let signature = bytes(&answer.signature)?;
    let challenge = (&*answer.challenge, &*context.session.guest);
    let (title, text) =
        match sign_ins.passkey(&ours, challenge, credential, &answer.response()?, &signature).await {
            Ok(signed_in) => return finish(&mut context, signed_in, next(&fields)).await,
            Err(SignInError::WrongCode) => {
                (text!(locale, "sign-in-passkey-unknown"), text!(locale, "sign-in-passkey-unknown-text"))
            }
            Err(error) => (text!(locale, "sign-in-failed"), explain(locale, error)?),
        };
    restart(&mut context, next(&fields), title, text)
}
