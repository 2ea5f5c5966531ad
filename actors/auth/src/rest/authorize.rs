//! `/oauth/authorize`: a client redirects a user here, who signs in and consents or denies (RFC 6749 §4.1.1).
//!
//! A user who is signed in at the Booking UI in the same browser need not type the password again, and does not see the page
//! at all if the client already has access with these scopes, unless the client asks for it (`prompt`, `max_age`).

use std::sync::Arc;

use contracts::auth::{ClientKind, ClientProfile, IssueAuthorizationCode, Refusal, UI_CLIENT, code_hash};
use contracts::scope;
use contracts::users::Grants;
use edge::{Form, Parameters};
use group::{Call, Failure};
use poem::Request;
use poem::http::StatusCode;
use poem_openapi::{Object, OpenApi};
use protocol::Timestamp;
use serde::{Deserialize, Serialize};

use super::authorization_request::{InvalidRequest, ValidRequest, validate};
use super::authorization_response::ResponseTarget;
use super::browser_user::BrowserUser;
use super::code::{self, SignInFacts};
use super::pages::{ClientView, FormData};
use super::redirect::BrowserResponse;
use super::sign_in::{Asked, Visit};
use super::{Context, Tag, registration};

/// Lifetime of a consent page, in seconds.
const PAGE_SECS: i64 = 600;

pub(super) struct Authorize {
    pub context: Arc<Context>,
}

/// The form of the consent page.
#[derive(Debug, Object, edge::WriteJson)]
#[oai(rename = "AuthorizationDecision")]
#[allow(dead_code)]
struct Decision {
    /// The sealed authorization request
    request: String,
    /// The form token
    csrf: String,
    /// `allow`, `deny`, or `switch` to use another account
    decision: String,
    /// The user's email address
    email: Option<String>,
    /// The user's password
    password: Option<String>,
    /// The proof of the password, on the page that asks for a code
    proof: Option<String>,
    /// The code of the user's authenticator app
    code: Option<String>,
}

/// The request behind a consent page. Sealed into its form as JSON.
#[derive(Debug, Clone, Serialize, Deserialize)]
struct Shown {
    request: ValidRequest,
    /// The signed-in user whom the page named. Without one, the form contains a password.
    account: Option<String>,
}

#[OpenApi(prefix_path = "/oauth", tag = "Tag::OAuth")]
impl Authorize {
    /// Show the consent page
    ///
    /// RFC 6749 §4.1.1 with PKCE (RFC 7636, S256 only), `iss` (RFC 9207) and OpenID Connect. Parameters:
    /// `response_type=code`, `client_id`, `redirect_uri`, `scope`, `state`, `code_challenge`, `code_challenge_method=S256`;
    /// optionally `response_mode` (`query`, `form_post`), `nonce`, `prompt` (`none`, `login`, `consent`, `select_account`),
    /// `max_age`, `login_hint`, `ui_locales` and `resource` (RFC 8707).
    #[oai(path = "/authorize", method = "get", operation_id = "authorize")]
    async fn show(&self, request: &Request) -> BrowserResponse {
        let visit = Visit::new(&self.context, request);
        let parameters = Parameters::of_query(request);
        let Ok(call) = self.context.call(request).await else { return visit.unavailable() };
        // Without a known client, the redirect URI is not trusted.
        let Some(client_id) = parameters.get("client_id").filter(|id| *id != UI_CLIENT) else {
            return visit.error_page("not-registered");
        };
        let client = match self.context.find_client(&call, client_id).await {
            Ok(client) if client.revoked_at.is_none() => client,
            Ok(_) | Err(Failure::Refused(_)) => return visit.error_page("not-registered"),
            Err(_) => return visit.unavailable(),
        };
        // Anybody can register an address. Users go there only from a page that names it (RFC 9700 §4.11.2).
        let is_unvetted = |response: &ResponseTarget| {
            registration::is_registered_by_itself(&client.id) && response.uri.starts_with("https:")
        };
        match validate(&parameters, &client, &self.context.public_url) {
            Ok(valid) if valid.prompt.none && is_unvetted(&valid.response) => {
                visit.error_page("invalid-request")
            }
            Err(InvalidRequest::Client { response, .. }) if is_unvetted(&response) => {
                visit.error_page("invalid-request")
            }
            Ok(valid) => visit.begin(&call, &client, valid).await,
            Err(InvalidRequest::Page(why)) => visit.error_page(why),
            Err(InvalidRequest::Client { response, error, description }) => {
                visit.error(&response, error, description)
            }
        }
    }

    /// Decide on the consent page
    ///
    /// Only the page of the `GET` operation sends this request.
    #[oai(path = "/authorize", method = "post", operation_id = "decideAuthorization")]
    async fn decide(&self, request: &Request, form: Form<Decision>) -> BrowserResponse {
        let visit = Visit::new(&self.context, request);
        let Ok(form) = form.checked() else { return visit.error_page("malformed") };
        if !visit.is_our_form(&form) {
            return visit.error_page("not-our-form");
        }
        let sealed = form.get("request").unwrap_or_default();
        let Ok(shown) = self.context.requests.open::<Shown>(sealed, Timestamp::wall_clock()) else {
            return visit.error_page("expired");
        };
        match form.get("decision") {
            Some("allow") => visit.allow_app(&form, shown).await,
            Some("switch") => visit.ask(&shown.request, Asked::default()).await,
            _ => visit.error(&shown.request.response, "access_denied", "The user denied access."),
        }
    }
}

impl Visit<'_> {
    /// Answers at once where the user need not decide; otherwise shows the page.
    async fn begin(&self, call: &Call, client: &ClientProfile, valid: ValidRequest) -> BrowserResponse {
        let none = valid.prompt.none;
        let unavailable = || if none { self.busy(&valid.response) } else { self.unavailable() };
        let Ok(user) = self.browser_user(call).await else { return unavailable() };
        let is_recent = |user: &BrowserUser| {
            let age = Timestamp::wall_clock().seconds() - user.signed_in_at.seconds();
            // With 0, the user always signs in again.
            valid.max_age_secs.is_none_or(|max| age.max(0) < max)
        };
        let Some(user) = user.filter(|user| !valid.prompt.login && is_recent(user)) else {
            let why = "The user is not signed in, or not recently enough.";
            return match none {
                true => self.error(&valid.response, "login_required", why),
                false => self.app_page(client, &valid, None, Asked::default()),
            };
        };
        // Another app on the device could receive a code that was sent to a custom scheme or to a port (RFC 8252 §8.6), so a
        // person must see that request.
        let is_assured =
            client.kind == ClientKind::Confidential || valid.response.uri.starts_with("https://");
        if !valid.prompt.consent && is_assured {
            match self.has_consented(call, user.grants.user, &client.id, &valid.scopes).await {
                Ok(true) => return self.issue(call, valid, user.grants, user.signed_in_at).await,
                Ok(false) => {}
                Err(_) => return unavailable(),
            }
        }
        match none {
            true => self.error(&valid.response, "consent_required", "The user has to consent."),
            false => self.app_page(client, &valid, Some(user), Asked::default()),
        }
    }

    /// Sends an authorization code to the client that the user has allowed on the page.
    async fn allow_app(
        &self,
        form: &Parameters,
        Shown { request: valid, account }: Shown,
    ) -> BrowserResponse {
        let Ok(call) = self.context.call(self.request).await else { return self.unavailable() };
        let (grants, signed_in_at) = match account {
            None => match self.sign_in(&call, form).await {
                Ok(signed_in) if signed_in.lacks(&valid.scopes) => return self.needs_second_factor(),
                Ok(signed_in) => (signed_in.grants, Timestamp::wall_clock()),
                Err(asked) => return self.ask(&valid, asked).await,
            },
            // The user may have signed out, or signed in as somebody else, since the page was shown.
            Some(account) => match self.browser_user(&call).await {
                Ok(Some(user)) if user.grants.user.to_string() == account => (user.grants, user.signed_in_at),
                Ok(_) => return self.ask(&valid, self.signed_out()).await,
                Err(_) => return self.unavailable(),
            },
        };
        if self.context.store_client(self.request, &call, &valid.client_id).await.is_err() {
            return self.busy(&valid.response);
        }
        self.issue(&call, valid, grants, signed_in_at).await
    }

    /// Sends an authorization code to the client.
    async fn issue(
        &self,
        call: &Call,
        valid: ValidRequest,
        grants: Grants,
        signed_in_at: Timestamp,
    ) -> BrowserResponse {
        let ValidRequest { client_id, redirect_uri, response, scopes, challenge, nonce, .. } = valid;
        let is_openid = scopes.iter().any(|scope| scope == scope::OPENID);
        let facts = is_openid.then_some(SignInFacts { nonce, signed_in_at });
        let code = code::new(facts.as_ref());
        let code_hash = code_hash(&code);
        let client_id = registration::stored_id(client_id);
        let request =
            IssueAuthorizationCode { code_hash, client_id, redirect_uri, challenge, scopes, grants };
        let refuse = |error, description| self.error(&response, error, description);
        match self.context.client.call(call, request).await {
            Ok(()) => self.respond(&response, &[("code", code.as_str())]),
            Err(Failure::Refused(Refusal::InvalidScope)) => {
                refuse("invalid_scope", "The user has none of the requested scopes.")
            }
            Err(Failure::Refused(Refusal::InvalidClient | Refusal::InvalidRedirect)) => {
                self.error_page("no-longer-registered")
            }
            Err(Failure::Refused(Refusal::UnauthorizedClient)) => {
                refuse("unauthorized_client", "The client cannot use the authorization code grant.")
            }
            Err(Failure::Refused(_)) => refuse("server_error", "The request could not be granted."),
            Err(_) => self.busy(&response),
        }
    }

    /// The page with the password, whoever is signed in.
    async fn ask(&self, valid: &ValidRequest, asked: Asked) -> BrowserResponse {
        let Ok(call) = self.context.call(self.request).await else { return self.unavailable() };
        match self.context.find_client(&call, &valid.client_id).await {
            Ok(client) => self.app_page(&client, valid, None, asked),
            Err(_) => self.unavailable(),
        }
    }

    fn app_page(
        &self,
        client: &ClientProfile,
        valid: &ValidRequest,
        user: Option<BrowserUser>,
        asked: Asked,
    ) -> BrowserResponse {
        let title = if user.is_some() { "title-allow" } else { "title-sign-in" };
        let account = user.as_ref().map(|user| user.grants.user.to_string());
        let shown = Shown { request: valid.clone(), account };
        let sealed = self.context.requests.seal(&shown, Some(Timestamp::wall_clock().plus_secs(PAGE_SECS)));
        let typed = Some(asked.email).filter(|email| !email.is_empty());
        let form = FormData {
            action: self.action("/oauth/authorize"),
            client: Some(ClientView {
                is_registered_by_itself: registration::is_registered_by_itself(&client.id),
                ..self.pages.client(client.name.clone(), &valid.scopes, Some(&valid.response.uri))
            }),
            request: Some(sealed),
            account: user.map(|user| user.email),
            proof: asked.proof,
            email: typed.or(shown.request.login_hint).unwrap_or_default(),
            ..FormData::default()
        };
        self.form_page(title, asked.message, form, true)
    }

    /// An error for the client, in English.
    fn error(&self, response: &ResponseTarget, error: &str, description: &str) -> BrowserResponse {
        self.respond(response, &[("error", error), ("error_description", description)])
    }

    /// The error for a client while a service is unavailable.
    fn busy(&self, response: &ResponseTarget) -> BrowserResponse {
        self.error(response, "temporarily_unavailable", "Try again in a moment.")
    }

    /// `why` is the key of a text.
    fn error_page(&self, why: &str) -> BrowserResponse {
        self.pages.notice(StatusCode::BAD_REQUEST, "not-signed-in", why)
    }
}
