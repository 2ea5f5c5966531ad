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
use super::pages::{ClientView, FormData, Page};
use super::redirect::{BrowserResponse, form_action_source};
use super::sign_in::Asked;
use super::{Context, Tag, registration};

/// Lifetime of a consent page, in seconds.
const PAGE_SECS: i64 = 600;

pub(super) struct Authorize {
    pub context: Arc<Context>,
}

/// The form of the consent page.
#[derive(Debug, Object)]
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
        let parameters = Parameters::of_query(request);
        let Ok(call) = self.context.call(request).await else { return self.unavailable(request) };
        let client = match self.client(request, &call, &parameters).await {
            Ok(client) => client,
            Err(page) => return page,
        };
        // Anybody can register an address. Users go there only from a page that names it (RFC 9700 §4.11.2).
        let is_unvetted = |response: &ResponseTarget| {
            registration::is_registered_by_itself(&client.id) && response.uri.starts_with("https:")
        };
        match validate(&parameters, &client, &self.context.public_url) {
            Ok(valid) if valid.prompt.none && is_unvetted(&valid.response) => {
                self.error_page(request, "invalid-request")
            }
            Err(InvalidRequest::Client { response, .. }) if is_unvetted(&response) => {
                self.error_page(request, "invalid-request")
            }
            Ok(valid) => self.begin(request, &call, &client, valid).await,
            Err(InvalidRequest::Page(why)) => self.error_page(request, why),
            Err(InvalidRequest::Client { response, error, description }) => {
                self.error(request, &response, error, description, false)
            }
        }
    }

    /// Decide on the consent page
    ///
    /// Only the page of the `GET` operation sends this request.
    #[oai(path = "/authorize", method = "post", operation_id = "decideAuthorization")]
    async fn decide(&self, request: &Request, form: Form<Decision>) -> BrowserResponse {
        let Ok(form) = form.checked() else { return self.error_page(request, "malformed") };
        if !self.context.is_our_form(request, &form) {
            return self.error_page(request, "not-our-form");
        }
        let now = Timestamp::wall_clock();
        let Ok(shown) = self.context.requests.open::<Shown>(form.get("request").unwrap_or_default(), now)
        else {
            return self.error_page(request, "expired");
        };
        match form.get("decision") {
            Some("allow") => self.allow(request, &form, shown).await,
            Some("switch") => self.ask(request, &shown.request, &Asked::default()).await,
            _ => {
                self.error(request, &shown.request.response, "access_denied", "The user denied access.", true)
            }
        }
    }
}

impl Authorize {
    /// Answers at once where the user need not decide; otherwise shows the page.
    async fn begin(
        &self,
        request: &Request,
        call: &Call,
        client: &ClientProfile,
        valid: ValidRequest,
    ) -> BrowserResponse {
        let Ok(user) = self.context.browser_user(request, call).await else {
            return match valid.prompt.none {
                true => self.busy(request, &valid.response, false),
                false => self.unavailable(request),
            };
        };
        let is_recent = |user: &BrowserUser| {
            let age = Timestamp::wall_clock().seconds() - user.signed_in_at.seconds();
            // With 0, the user always signs in again.
            valid.max_age_secs.is_none_or(|max| age.max(0) < max)
        };
        let user = user.filter(|user| !valid.prompt.login && is_recent(user));
        let none = valid.prompt.none;
        let Some(user) = user else {
            let why = "The user is not signed in, or not recently enough.";
            return match none {
                true => self.error(request, &valid.response, "login_required", why, false),
                false => self.page(request, client, &valid, None, &Asked::default()),
            };
        };
        // Another app on the device could receive a code that was sent to a custom scheme or to a port (RFC 8252 §8.6), so a
        // person must see that request.
        let is_assured =
            client.kind == ClientKind::Confidential || valid.response.uri.starts_with("https://");
        if !valid.prompt.consent && is_assured {
            let BrowserUser { grants, signed_in_at, .. } = &user;
            let consented = self.context.has_consented(call, grants.user, &client.id, &valid.scopes).await;
            match consented {
                Ok(true) => {
                    return self.issue(request, call, valid, grants.clone(), *signed_in_at, false).await;
                }
                Ok(false) => {}
                Err(_) if none => return self.busy(request, &valid.response, false),
                Err(_) => return self.unavailable(request),
            }
        }
        match none {
            true => {
                self.error(request, &valid.response, "consent_required", "The user has to consent.", false)
            }
            false => self.page(request, client, &valid, Some(&user), &Asked::default()),
        }
    }

    async fn allow(&self, request: &Request, form: &Parameters, shown: Shown) -> BrowserResponse {
        let Ok(call) = self.context.call(request).await else { return self.unavailable(request) };
        let Some(account) = shown.account else {
            return match self.context.sign_in(request, &call, form).await {
                Ok(signed_in) if signed_in.lacks(&shown.request.scopes) => {
                    let pages = self.context.pages.of(request);
                    pages.notice(StatusCode::OK, "second-factor", "second-factor-text")
                }
                Ok(signed_in) => {
                    self.issue_after_form(
                        request,
                        &call,
                        shown.request,
                        signed_in.grants,
                        Timestamp::wall_clock(),
                    )
                    .await
                }
                Err(asked) => self.ask(request, &shown.request, &asked).await,
            };
        };
        // The user may have signed out, or signed in as somebody else, since the page was shown.
        match self.context.browser_user(request, &call).await {
            Ok(Some(user)) if user.grants.user.to_string() == account => {
                self.issue_after_form(request, &call, shown.request, user.grants, user.signed_in_at).await
            }
            Ok(_) => {
                let message = Some(self.context.pages.of(request).text("signed-out"));
                self.ask(request, &shown.request, &Asked { message, ..Asked::default() }).await
            }
            Err(_) => self.unavailable(request),
        }
    }

    /// Sends an authorization code to the client that the user has allowed on the page.
    async fn issue_after_form(
        &self,
        request: &Request,
        call: &Call,
        valid: ValidRequest,
        grants: Grants,
        signed_in_at: Timestamp,
    ) -> BrowserResponse {
        if self.context.store_client(request, call, &valid.client_id).await.is_err() {
            return self.busy(request, &valid.response, true);
        }
        self.issue(request, call, valid, grants, signed_in_at, true).await
    }

    /// Sends an authorization code to the client.
    async fn issue(
        &self,
        http: &Request,
        call: &Call,
        valid: ValidRequest,
        grants: Grants,
        signed_in_at: Timestamp,
        after_form: bool,
    ) -> BrowserResponse {
        let ValidRequest { client_id, redirect_uri, response, scopes, challenge, nonce, .. } = valid;
        let is_openid = scopes.iter().any(|scope| scope == scope::OPENID);
        let facts = is_openid.then_some(SignInFacts { nonce, signed_in_at });
        let code = code::new(facts.as_ref());
        let code_hash = code_hash(&code);
        let client_id = registration::stored_id(client_id);
        let request =
            IssueAuthorizationCode { code_hash, client_id, redirect_uri, challenge, scopes, grants };
        let (error, description) = match self.context.client.call(call, request).await {
            Ok(_) => return self.respond(http, &response, &[("code", code.as_str())], after_form),
            Err(Failure::Refused(Refusal::InvalidScope)) => {
                ("invalid_scope", "The user has none of the requested scopes.")
            }
            Err(Failure::Refused(Refusal::InvalidClient | Refusal::InvalidRedirect)) => {
                return self.error_page(http, "no-longer-registered");
            }
            Err(Failure::Refused(Refusal::UnauthorizedClient)) => {
                ("unauthorized_client", "The client cannot use the authorization code grant.")
            }
            Err(Failure::Refused(_)) => ("server_error", "The request could not be granted."),
            Err(_) => return self.busy(http, &response, after_form),
        };
        self.error(http, &response, error, description, after_form)
    }

    /// The client of an authorization request. Without a known client, the redirect URI is not trusted.
    async fn client(
        &self,
        request: &Request,
        call: &Call,
        parameters: &Parameters,
    ) -> Result<ClientProfile, BrowserResponse> {
        let unknown = "not-registered";
        let client_id = parameters.get("client_id").filter(|id| *id != UI_CLIENT);
        let client_id = client_id.ok_or_else(|| self.error_page(request, unknown))?;
        match self.context.find_client(call, client_id).await {
            Ok(client) if client.revoked_at.is_none() => Ok(client),
            Ok(_) | Err(Failure::Refused(_)) => Err(self.error_page(request, unknown)),
            Err(_) => Err(self.unavailable(request)),
        }
    }

    /// The page with the password, whoever is signed in.
    async fn ask(&self, request: &Request, valid: &ValidRequest, asked: &Asked) -> BrowserResponse {
        let Ok(call) = self.context.call(request).await else { return self.unavailable(request) };
        match self.context.find_client(&call, &valid.client_id).await {
            Ok(client) => self.page(request, &client, valid, None, asked),
            Err(_) => self.unavailable(request),
        }
    }

    fn page(
        &self,
        request: &Request,
        client: &ClientProfile,
        valid: &ValidRequest,
        user: Option<&BrowserUser>,
        asked: &Asked,
    ) -> BrowserResponse {
        let (csrf, cookie) = self.context.form_token(request);
        let pages = self.context.pages.of(request);
        let shown = Shown { request: valid.clone(), account: user.map(|user| user.grants.user.to_string()) };
        let sealed = self.context.requests.seal(&shown, Some(Timestamp::wall_clock().plus_secs(PAGE_SECS)));
        let typed = Some(asked.email.as_str()).filter(|email| !email.is_empty());
        let form = FormData {
            action: pages.action(format!("{}/oauth/authorize", self.context.public_url)),
            client: Some(ClientView {
                is_registered_by_itself: registration::is_registered_by_itself(&client.id),
                ..pages.client(client.name.clone(), &valid.scopes, Some(&valid.response.uri))
            }),
            request: Some(sealed),
            user_code: None,
            csrf,
            user: None,
            account: user.map(|user| user.email.clone()),
            proof: asked.proof.clone(),
            email: typed.or(valid.login_hint.as_deref()).unwrap_or_default().to_owned(),
        };
        let page = Page {
            title: pages.text(if user.is_some() { "title-allow" } else { "title-sign-in" }),
            message: asked.message.clone(),
            is_error: asked.message.is_some(),
            form: Some(form),
        };
        let form_action = form_action_source(&valid.response.uri);
        pages.render(StatusCode::OK, &page, form_action, cookie)
    }

    fn respond(
        &self,
        request: &Request,
        response: &ResponseTarget,
        parameters: &[(&str, &str)],
        after_form: bool,
    ) -> BrowserResponse {
        let pages = self.context.pages.of(request);
        response.respond(&pages, &self.context.public_url, parameters, after_form)
    }

    /// An error for the client, in English.
    fn error(
        &self,
        request: &Request,
        response: &ResponseTarget,
        error: &str,
        description: &str,
        after_form: bool,
    ) -> BrowserResponse {
        let parameters = [("error", error), ("error_description", description)];
        self.respond(request, response, &parameters, after_form)
    }

    /// The error for a client while a service is unavailable.
    fn busy(&self, request: &Request, response: &ResponseTarget, after_form: bool) -> BrowserResponse {
        self.error(request, response, "temporarily_unavailable", "Try again in a moment.", after_form)
    }

    /// `why` is the key of a text.
    fn error_page(&self, request: &Request, why: &str) -> BrowserResponse {
        self.context.pages.of(request).notice(StatusCode::BAD_REQUEST, "not-signed-in", why)
    }

    fn unavailable(&self, request: &Request) -> BrowserResponse {
        let pages = self.context.pages.of(request);
        pages.notice(StatusCode::SERVICE_UNAVAILABLE, "try-again", "unavailable")
    }
}
