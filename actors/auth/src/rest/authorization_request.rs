//! The parameters of an authorization request (RFC 6749 §4.1.1, OpenID Connect Core §3.1.2.1).

use contracts::auth::{ClientProfile, GrantType};
use contracts::scope;
use edge::Parameters;
use serde::{Deserialize, Serialize};

use super::authorization_response::{ResponseMode, ResponseTarget};
use super::form;
use crate::{scopes, uri};

/// The longest `state` and `nonce`, in bytes.
const STATE_BYTES_MAX: usize = 2048;
const NONCE_BYTES_MAX: usize = 512;

/// The longest `login_hint`, in bytes: that of an email address.
const LOGIN_HINT_BYTES_MAX: usize = 254;

/// Parameters that change the meaning of a request and that this server does not support, with their errors.
const UNSUPPORTED: [(&str, &str); 3] = [
    ("request", "request_not_supported"),
    ("request_uri", "request_uri_not_supported"),
    ("registration", "registration_not_supported"),
];

/// A validated authorization request. Sealed into the form of the consent page as JSON.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct ValidRequest {
    /// As in the request: that of an app that registered itself contains its registration.
    pub client_id: String,
    /// As in the request; empty when the request does not contain it.
    pub redirect_uri: String,
    pub response: ResponseTarget,
    pub scopes: Vec<String>,
    pub challenge: String,
    pub nonce: Option<String>,
    pub prompt: Prompt,
    /// The longest time since the user signed in, in seconds.
    pub max_age_secs: Option<i64>,
    pub login_hint: Option<String>,
}

/// Which pages the client wants the user to see.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub(super) struct Prompt {
    /// None at all.
    pub none: bool,
    /// The sign-in, even if the user is signed in.
    pub login: bool,
    /// The consent page, even if the user has consented before.
    pub consent: bool,
}

impl Prompt {
    /// `None` for values that are unknown or contradict each other.
    fn parse(text: &str) -> Option<Self> {
        let mut prompt = Self::default();
        for value in text.split_ascii_whitespace() {
            match value {
                "none" => prompt.none = true,
                // The page asks for an email address, so the user also selects the account there.
                "login" | "select_account" => prompt.login = true,
                "consent" => prompt.consent = true,
                _ => return None,
            }
        }
        let contradicts = prompt.none && (prompt.login || prompt.consent);
        (!contradicts).then_some(prompt)
    }
}

/// Why an authorization request is invalid.
#[derive(Debug)]
pub(super) enum InvalidRequest {
    /// There is no trusted redirect URI, so the error is shown on a page (RFC 6749 §4.1.2.1): the key of its text.
    Page(&'static str),
    /// The error is sent to the client.
    Client { response: ResponseTarget, error: &'static str, description: &'static str },
}

/// Validates the request of a known client. The redirect URI is checked first, because errors are sent to it.
pub(super) fn validate(
    parameters: &Parameters,
    client: &ClientProfile,
    public_url: &str,
) -> Result<ValidRequest, InvalidRequest> {
    let redirect_uri = parameters.get("redirect_uri").unwrap_or_default();
    let target = match (redirect_uri, client.redirect_uris.as_slice()) {
        ("", [only]) => only.clone(),
        ("", _) => return Err(InvalidRequest::Page("no-redirect-uri")),
        (named, known) if uri::is_registered(named, known) => named.to_owned(),
        (..) => return Err(InvalidRequest::Page("unknown-redirect-uri")),
    };
    let state = parameters.get("state").map(str::to_owned);
    let mode = parameters.get("response_mode").map_or(Some(ResponseMode::Query), |name| name.parse().ok());
    let response = ResponseTarget {
        uri: target,
        state: state.clone().filter(|state| state.len() <= STATE_BYTES_MAX),
        mode: mode.unwrap_or(ResponseMode::Query),
    };
    let refuse =
        |error, description| Err(InvalidRequest::Client { response: response.clone(), error, description });
    if parameters.is_repeated() {
        return refuse("invalid_request", "A parameter is repeated.");
    }
    if response.state != state {
        return refuse("invalid_request", "`state` is too long.");
    }
    if mode.is_none() {
        return refuse("invalid_request", "`response_mode` must be `query` or `form_post`.");
    }
    if let Some(&(_, error)) = UNSUPPORTED.iter().find(|(name, _)| parameters.get(name).is_some()) {
        return refuse(error, "Send the parameters themselves.");
    }
    if !form::is_our_resource(parameters, public_url) {
        return refuse("invalid_target", form::OTHER_RESOURCE);
    }
    match parameters.get("response_type") {
        Some("code") => {}
        Some(_) => return refuse("unsupported_response_type", "Only `code` is supported."),
        None => return refuse("invalid_request", "`response_type` is missing."),
    }
    if !client.grant_types.contains(&GrantType::AuthorizationCode) {
        return refuse("unauthorized_client", "The client cannot use the authorization code grant.");
    }
    let Some(challenge) = parameters.get("code_challenge") else {
        return refuse("invalid_request", "`code_challenge` is missing: PKCE is required.");
    };
    // The default method is `plain` (RFC 7636 §4.3), which is not supported.
    if parameters.get("code_challenge_method") != Some("S256") {
        return refuse("invalid_request", "`code_challenge_method` must be S256.");
    }
    let base64url = |byte: u8| byte.is_ascii_alphanumeric() || b"-_".contains(&byte);
    if challenge.len() != 43 || !challenge.bytes().all(base64url) {
        return refuse("invalid_request", "`code_challenge` is not a SHA-256 hash in base64url.");
    }
    let scopes = scopes::granted(&form::scopes(parameters), &[&client.scopes]);
    if scopes.is_empty() {
        return refuse("invalid_scope", "The client has none of the requested scopes.");
    }
    if redirect_uri.is_empty() && scopes.iter().any(|scope| scope == scope::OPENID) {
        return refuse("invalid_request", "`redirect_uri` is required with the scope `openid`.");
    }
    let nonce = parameters.get("nonce").map(str::to_owned);
    if nonce.as_ref().is_some_and(|nonce| nonce.len() > NONCE_BYTES_MAX) {
        return refuse("invalid_request", "`nonce` is too long.");
    }
    let Some(prompt) = Prompt::parse(parameters.get("prompt").unwrap_or_default()) else {
        let why = "`prompt` must be `none`, or some of `login`, `consent` and `select_account`.";
        return refuse("invalid_request", why);
    };
    let max_age_secs = match parameters.get("max_age").map(str::parse::<u32>) {
        None => None,
        Some(Ok(secs)) => Some(i64::from(secs)),
        Some(Err(_)) => return refuse("invalid_request", "`max_age` must be a number of seconds."),
    };
    let login_hint = parameters.get("login_hint").filter(|hint| hint.len() <= LOGIN_HINT_BYTES_MAX);
    Ok(ValidRequest {
        client_id: parameters.get("client_id").unwrap_or(&client.id).to_owned(),
        redirect_uri: redirect_uri.to_owned(),
        response,
        scopes,
        challenge: challenge.to_owned(),
        nonce,
        prompt,
        max_age_secs,
        login_hint: login_hint.map(str::to_owned),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn prompts_are_known_and_do_not_contradict_each_other() {
        let prompt = |none, login, consent| Some(Prompt { none, login, consent });
        for (text, expected) in [
            ("", prompt(false, false, false)),
            ("none", prompt(true, false, false)),
            ("login consent", prompt(false, true, true)),
            ("select_account", prompt(false, true, false)),
            ("none login", None),
            ("create", None),
        ] {
            assert_eq!(Prompt::parse(text), expected, "{text}");
        }
    }
}
