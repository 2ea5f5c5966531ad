//! Passkeys: added and removed on the account page, and used to sign in.

use contracts::users::{Account, AddPasskey, ListPasskeys, NewPasskey, Passkey, Refusal, RemovePasskey};
use data_encoding::BASE64URL_NOPAD;
use group::Failure;
use poem::http::header;
use poem::{Request, Response, handler};
use serde::Serialize;
use token::{PasskeyPublicKey, PasskeyResponse};
use visitor::sign_in::SignInError;

use super::account::{me, signed_in};
use super::sign_in::{FIELDS, after_new_factor, explain, finish, page, require_factor};
use crate::kit::format::{day, today_in};
use crate::kit::text::invalid;
use crate::kit::user_agent;
use crate::kit::{Fields, PageContext, PageError, text};
use crate::parts::view::Form;

const PASSWORD: &str = "passkey-password";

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
#[derive(Debug, Serialize)]
pub(super) struct PasskeysView {
    challenge: Option<Challenge>,
    /// With which the authenticator distinguishes accounts.
    user: String,
    items: Vec<PasskeyView>,
    /// The ids of all items, so that no authenticator gets a second passkey.
    known: String,
    form: Form,
}

#[derive(Debug, Serialize)]
struct PasskeyView {
    id: String,
    name: String,
    added: String,
}

impl PasskeysView {
    /// The passkeys of an account.
    pub async fn of(context: &PageContext, account: &Account) -> Result<Self, PageError> {
        let ours = context.as_ui().await?;
        let request = ListPasskeys { user: account.id };
        let found = context.client().call(&ours, request).await?;
        let item = |one: &Passkey| PasskeyView {
            id: BASE64URL_NOPAD.encode(&one.passkey.credential),
            name: match one.passkey.name.as_str() {
                "" => text!(context.locale, "passkey-unnamed"),
                name => user_agent::localized(context.locale, name),
            },
            added: day(context.locale, today_in(one.created_at, "UTC")),
        };
        let items: Vec<PasskeyView> = found.iter().map(item).collect();
        Ok(Self {
            challenge: challenge(context),
            user: account.id.to_string(),
            known: items.iter().map(|item| item.id.as_str()).collect::<Vec<_>>().join(" "),
            items,
            form: Form::of(&[PASSWORD]),
        })
    }
}

/// A field with bytes that the script has filled in.
fn bytes(fields: &Fields, name: &str) -> Result<Vec<u8>, PageError> {
    BASE64URL_NOPAD.decode(fields.get(name).as_bytes()).map_err(|_| PageError::BadRequest)
}

fn response(fields: &Fields) -> Result<PasskeyResponse, PageError> {
    let client_data = bytes(fields, "client_data")?;
    Ok(PasskeyResponse { client_data, authenticator_data: bytes(fields, "authenticator_data")? })
}

#[handler]
pub(super) async fn add(
    request: &Request,
    mut context: PageContext,
    fields: Fields,
) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let call = signed_in(&mut context).await?;
    let account = me(&context, &call).await?;
    require_factor(&context, account.id).await?;
    let sign_ins = context.site.dependencies.sign_ins.clone();
    let ours = context.as_ui().await?;
    // Whoever adds a passkey can sign in from then on, so an unlocked screen is not enough.
    let verified = sign_ins.password(&ours, &account.email, fields.raw(PASSWORD), context.address).await;
    if let Err(error) = verified {
        context.flash("failed", explain(context.locale, error)?);
        return Ok(context.redirect("/account"));
    }
    let algorithm = fields.get("algorithm").parse().map_err(|_| PageError::BadRequest)?;
    let key = PasskeyPublicKey { algorithm, der: bytes(&fields, "public_key")? };
    let Some(credential) =
        sign_ins.new_passkey((fields.get("challenge"), &context.session.guest), &response(&fields)?, &key)
    else {
        context.flash("failed", text!(context.locale, "passkey-not-added"));
        return Ok(context.redirect("/account"));
    };
    let name = request.header(header::USER_AGENT).map(user_agent::describe).unwrap_or_default();
    let passkey = NewPasskey { credential, key: key.der, algorithm, name };
    let add = AddPasskey { user: account.id, passkey };
    match context.client().call(&ours, add).await {
        Ok(()) => {
            after_new_factor(&mut context, request, account.id).await?;
            context.flash("", text!(context.locale, "passkey-is-added"));
        }
        Err(Failure::Refused(Refusal::Unverified)) => {
            context.flash("failed", text!(context.locale, "account-unverified"));
        }
        Err(Failure::Refused(Refusal::Invalid(why))) => {
            context.flash("failed", invalid(context.locale, why));
        }
        Err(failure) => return Err(failure.into()),
    }
    Ok(context.redirect("/account"))
}

#[handler]
pub(super) async fn remove(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let call = signed_in(&mut context).await?;
    let account = me(&context, &call).await?;
    require_factor(&context, account.id).await?;
    let ours = context.as_ui().await?;
    let request = RemovePasskey { user: account.id, credential: bytes(&fields, "credential")? };
    context.client().call(&ours, request).await?;
    context.flash("", text!(context.locale, "passkey-is-removed"));
    Ok(context.redirect("/account"))
}

#[handler]
pub(super) async fn sign_in(
    request: &Request,
    mut context: PageContext,
    fields: Fields,
) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let sign_ins = context.site.dependencies.sign_ins.clone();
    let ours = context.as_ui().await?;
    let (credential, signature) = (bytes(&fields, "credential")?, bytes(&fields, "signature")?);
    let response = response(&fields)?;
    let signed_in = sign_ins
        .passkey(&ours, (fields.get("challenge"), &context.session.guest), credential, &response, &signature)
        .await;
    let locale = context.locale;
    let (title, text) = match signed_in {
        Ok(signed_in) => return finish(&mut context, request, signed_in, fields.get("next")).await,
        Err(SignInError::WrongCode) => {
            (text!(locale, "sign-in-passkey-unknown"), text!(locale, "sign-in-passkey-unknown-text"))
        }
        Err(error) => (text!(locale, "sign-in-failed"), explain(locale, error)?),
    };
    let mut form = Form::of(&FIELDS);
    form.fail(&title, &text);
    page(&mut context, fields.get("next"), &form)
}
