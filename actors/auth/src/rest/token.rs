//! `/oauth/token`, `/oauth/revoke`, `/oauth/introspect`, `/oauth/device_authorization`.

use std::sync::Arc;

use ::token::{AUDIENCE, random_bytes, random_secret};
use contracts::auth::{
    AuthorizationPending, BearerToken, DevicePollReply, ExchangeCode, GetClient, GrantType,
    IntrospectAccessToken, IntrospectRefreshToken, Introspection, IssueClientToken, IssueIdToken,
    IssueSessionToken, IssuedToken, PollDeviceAuthorization, RefreshSession, RevokeAccessToken,
    RevokeRefreshToken, SessionGrant, StartDeviceAuthorization, TokenExchangeReply, code_hash, device_hash,
    refresh_hash,
};
use contracts::scope;
use data_encoding::BASE64URL_NOPAD;
use edge::{ClientAddress, Form, NoStore};
use group::Call;
use poem::Request;
use poem_openapi::{Object, OpenApi};
use sha2::{Digest, Sha256};

use super::client_authentication::{ClientRequest, ClientSecret};
use super::code::SignInFacts;
use super::error::OAuthError;
use super::form::{self, required};
use super::responses::{DeviceAuthorizationResponse, IntrospectionResponse, Revoked, TokenResponse};
use super::{Context, Tag, code, device};
use crate::credentials::fresh_token_id;

/// The grant type of devices (RFC 8628 §3.4).
pub(super) const DEVICE_GRANT: &str = "urn:ietf:params:oauth:grant-type:device_code";

pub(super) struct Tokens {
    pub context: Arc<Context>,
}

/// An access token request (RFC 6749 §4.1.3).
#[derive(Debug, Object, edge::WriteJson)]
#[oai(rename = "TokenCreate")]
#[allow(dead_code)]
struct TokenRequest {
    /// `authorization_code`, `refresh_token`, `client_credentials` or `urn:ietf:params:oauth:grant-type:device_code`
    grant_type: String,
    /// The client's id, unless it is in the Authorization header
    client_id: Option<String>,
    /// The client's secret, unless it is in the Authorization header
    client_secret: Option<String>,
    /// authorization_code: the code
    code: Option<String>,
    /// authorization_code: the same as in the authorization request
    redirect_uri: Option<String>,
    /// authorization_code: the code verifier (RFC 7636)
    code_verifier: Option<String>,
    /// refresh_token: the refresh token, which can be used once
    refresh_token: Option<String>,
    /// device_code: the device code
    device_code: Option<String>,
    /// client_credentials, refresh_token: a subset of the scopes, separated by spaces
    scope: Option<String>,
    /// The URL of this server, or one below it, if the client names the resource that it wants to use (RFC 8707)
    resource: Option<String>,
}

/// A token to revoke or introspect.
#[derive(Debug, Object, edge::WriteJson)]
#[allow(dead_code)]
struct TokenReference {
    /// An access token or a refresh token
    token: String,
    /// `access_token` or `refresh_token`. Ignored, because the token itself shows its type.
    token_type_hint: Option<String>,
    /// The client's id, unless it is in the Authorization header
    client_id: Option<String>,
    /// The client's secret, unless it is in the Authorization header
    client_secret: Option<String>,
}

/// A device authorization request (RFC 8628 §3.1).
#[derive(Debug, Object, edge::WriteJson)]
#[oai(rename = "DeviceAuthorizationCreate")]
#[allow(dead_code)]
struct DeviceRequest {
    /// The client's id, unless it is in the Authorization header
    client_id: Option<String>,
    /// The client's secret, unless it is in the Authorization header
    client_secret: Option<String>,
    /// Scopes, separated by spaces
    scope: Option<String>,
}

#[OpenApi(prefix_path = "/oauth", tag = "Tag::OAuth")]
impl Tokens {
    /// Create a token
    ///
    /// RFC 6749 §3.2. Clients authenticate with `Authorization: Basic` or in the form. Public clients use PKCE.
    #[oai(path = "/token", method = "post", operation_id = "createToken")]
    async fn token(
        &self,
        request: &Request,
        _client: ClientSecret,
        form: Form<TokenRequest>,
    ) -> Result<NoStore<TokenResponse>, OAuthError> {
        let client = ClientRequest::new(&self.context, request, form.checked()?)?;
        client.count_failure(client.issue().await).await.map(NoStore)
    }

    /// Revoke a token
    ///
    /// RFC 7009. Revoking a refresh token ends its session.
    #[oai(path = "/revoke", method = "post", operation_id = "revokeToken")]
    async fn revoke(
        &self,
        request: &Request,
        _client: ClientSecret,
        form: Form<TokenReference>,
    ) -> Result<Revoked, OAuthError> {
        let client = ClientRequest::new(&self.context, request, form.checked()?)?;
        client.count_failure(client.revoke().await).await.map(|()| Revoked)
    }

    /// Introspect a token
    ///
    /// RFC 7662. For confidential clients. A client sees the tokens that were issued to it; a client that may read the cluster
    /// (`cluster:read`) sees those of all clients. Other tokens are reported as inactive.
    #[oai(path = "/introspect", method = "post", operation_id = "introspectToken")]
    async fn introspect(
        &self,
        request: &Request,
        _client: ClientSecret,
        form: Form<TokenReference>,
    ) -> Result<NoStore<IntrospectionResponse>, OAuthError> {
        let client = ClientRequest::new(&self.context, request, form.checked()?)?;
        // Introspection requires client authentication (RFC 7662 §2.1).
        if client.authentication.secret_hash.is_none() {
            return Err(OAuthError::invalid_client());
        }
        client.count_failure(client.introspect().await).await.map(NoStore)
    }

    /// Start a device authorization
    ///
    /// RFC 8628, for devices without a browser. Show the user code, and poll `/oauth/token` with the device code.
    #[oai(path = "/device_authorization", method = "post", operation_id = "createDeviceAuthorization")]
    async fn device(
        &self,
        request: &Request,
        _client: ClientSecret,
        form: Form<DeviceRequest>,
    ) -> Result<NoStore<DeviceAuthorizationResponse>, OAuthError> {
        let client = ClientRequest::new(&self.context, request, form.checked()?)?;
        // Anyone can start one for a public client, so that starts are limited, not only failures.
        self.context.attempts.device_start(ClientAddress::of(request)).await?;
        client.count_failure(client.start_device().await).await.map(NoStore)
    }
}

impl ClientRequest<'_> {
    async fn issue(&self) -> Result<TokenResponse, OAuthError> {
        let form = &self.form;
        if !form::is_our_resource(form, &self.context.public_url) {
            return Err(OAuthError::new("invalid_target", form::OTHER_RESOURCE));
        }
        let call = self.context.call(self.request).await?;
        let refresh_token = random_secret("rt_");
        let client = self.authentication.clone();
        let refresh_hash = refresh_hash(&refresh_token);
        let mut signed_in = None;
        let grant = match required(form, "grant_type")? {
            "client_credentials" => {
                let request =
                    IssueClientToken { client, scopes: form::scopes(form), token_id: fresh_token_id() };
                let issued = self.context.client.call(&call, request).await?;
                return Ok(token_response(issued, None));
            }
            "authorization_code" => {
                let request = ExchangeCode {
                    client,
                    code_hash: code_hash(required(form, "code")?),
                    redirect_uri: form.get("redirect_uri").unwrap_or_default().to_owned(),
                    challenge: challenge_of(required(form, "code_verifier")?)?,
                    refresh_hash,
                };
                let granted = granted(self.context.client.call(&call, request).await?)?;
                signed_in = Some(code::facts(required(form, "code")?));
                granted
            }
            "refresh_token" => {
                let request = RefreshSession {
                    client,
                    old_hash: contracts::auth::refresh_hash(required(form, "refresh_token")?),
                    new_hash: refresh_hash,
                    scopes: form.get("scope").map(|_| form::scopes(form)),
                };
                granted(self.context.client.call(&call, request).await?)?
            }
            DEVICE_GRANT => {
                let device_hash = device_hash(required(form, "device_code")?);
                let request = PollDeviceAuthorization { client, device_hash, refresh_hash };
                match self.context.client.call(&call, request).await? {
                    DevicePollReply::Granted(grant) => {
                        signed_in = Some(None);
                        grant
                    }
                    DevicePollReply::Pending(AuthorizationPending { slow_down: true }) => {
                        return Err(OAuthError::new("slow_down", "Poll less often."));
                    }
                    DevicePollReply::Pending(AuthorizationPending { slow_down: false }) => {
                        let description = "The user has not decided yet.";
                        return Err(OAuthError::new("authorization_pending", description));
                    }
                }
            }
            _ => return Err(OAuthError::new("unsupported_grant_type", "The grant type is not supported.")),
        };
        self.session_tokens(&call, grant, refresh_token, signed_in).await
    }

    /// The tokens of a session. `signed_in` when the session is new, with the details of the sign-in.
    async fn session_tokens(
        &self,
        call: &Call,
        grant: SessionGrant,
        refresh_token: String,
        signed_in: Option<Option<SignInFacts>>,
    ) -> Result<TokenResponse, OAuthError> {
        let client = self.context.client.call(call, GetClient { client_id: grant.client_id }).await?;
        let is_openid = grant.scopes.iter().any(|scope| scope == scope::OPENID);
        let session = grant.session.clone();
        let scopes = Some(grant.scopes);
        let request = IssueSessionToken { session: grant.session, scopes, token_id: fresh_token_id() };
        let issued = self.context.client.call(call, request).await?;
        // A client without the refresh token grant gets no refresh token. Its session expires.
        let can_refresh = client.grant_types.contains(&GrantType::RefreshToken);
        let id_token = match signed_in.filter(|_| is_openid) {
            None => None,
            Some(facts) => {
                let (nonce, signed_in_at) =
                    facts.map_or((None, None), |facts| (facts.nonce, Some(facts.signed_in_at)));
                let access_token = issued.token.clone();
                let request = IssueIdToken { session, nonce, signed_in_at, access_token };
                Some(self.context.client.call(call, request).await?.0.0)
            }
        };
        let response = token_response(issued, can_refresh.then_some(refresh_token));
        Ok(TokenResponse { id_token, ..response })
    }

    async fn revoke(&self) -> Result<(), OAuthError> {
        let token = required(&self.form, "token")?;
        let call = self.context.call(self.request).await?;
        let client = self.authentication.clone();
        if !token.starts_with("v4.") {
            let request = RevokeRefreshToken { client, refresh_hash: refresh_hash(token) };
            return Ok(self.context.client.call(&call, request).await?);
        }
        let request = IntrospectAccessToken { client: client.clone(), token: BearerToken(token.to_owned()) };
        let claims = self.context.client.call(&call, request).await?;
        // An invalid token needs no revocation (RFC 7009 §2.2).
        let Some(Introspection { token_id: Some(token_id), client_id, expires_at, .. }) = claims else {
            return Ok(());
        };
        let request = RevokeAccessToken { client, issued_to: client_id, token_id, expires_at };
        Ok(self.context.client.call(&call, request).await?)
    }

    async fn introspect(&self) -> Result<IntrospectionResponse, OAuthError> {
        let token = required(&self.form, "token")?;
        let client = self.authentication.clone();
        let call = self.context.call(self.request).await?;
        let claims = if token.starts_with("v4.") {
            let request = IntrospectAccessToken { client, token: BearerToken(token.to_owned()) };
            self.context.client.call(&call, request).await?
        } else {
            let request = IntrospectRefreshToken { client, refresh_hash: refresh_hash(token) };
            self.context.client.call(&call, request).await?
        };
        let Some(claims) = claims else { return Ok(IntrospectionResponse::default()) };
        // Tokens of others are for the operator's own API servers only (RFC 7662 §4).
        if claims.client_id != self.authentication.client_id && !self.reads_cluster(&call).await? {
            return Ok(IntrospectionResponse::default());
        }
        let token_type = if claims.refresh { "refresh_token" } else { "Bearer" };
        Ok(IntrospectionResponse {
            active: true,
            scope: Some(claims.scopes.join(" ")),
            client_id: Some(claims.client_id),
            sub: Some(claims.subject),
            token_type: Some(token_type.to_owned()),
            exp: Some(claims.expires_at.seconds()),
            iat: Some(claims.issued_at.seconds()),
            jti: claims.token_id,
            iss: Some(self.context.public_url.clone()),
            aud: Some(AUDIENCE.to_owned()),
            obo: claims.on_behalf_of,
        })
    }

    async fn reads_cluster(&self, call: &Call) -> Result<bool, OAuthError> {
        let client_id = self.authentication.client_id.clone();
        let client = self.context.client.call(call, GetClient { client_id }).await?;
        Ok(scope::grants(&client.scopes, scope::CLUSTER_READ))
    }

    async fn start_device(&self) -> Result<DeviceAuthorizationResponse, OAuthError> {
        let device_code = random_secret("dc_");
        let user_code = device::generate_user_code(&random_bytes());
        let request = StartDeviceAuthorization {
            client: self.authentication.clone(),
            scopes: form::scopes(&self.form),
            device_hash: device_hash(&device_code),
            user_code_tag: self.context.user_codes.tag(&[&device::normalize(&user_code)]),
        };
        let call = self.context.call(self.request).await?;
        let started = self.context.client.call(&call, request).await?;
        let verification_uri = format!("{}/oauth/device", self.context.public_url);
        Ok(DeviceAuthorizationResponse {
            device_code,
            verification_uri_complete: format!("{verification_uri}?user_code={user_code}"),
            user_code,
            verification_uri,
            expires_in: crate::limits::DEVICE_SECS,
            interval: started.interval_secs,
        })
    }
}

fn granted(reply: TokenExchangeReply) -> Result<SessionGrant, OAuthError> {
    match reply {
        TokenExchangeReply::Granted(grant) => Ok(grant),
        TokenExchangeReply::Reused => {
            Err(OAuthError::invalid_grant("The grant was already used. The session has ended."))
        }
    }
}

fn token_response(issued: IssuedToken, refresh_token: Option<String>) -> TokenResponse {
    TokenResponse {
        access_token: issued.token.0,
        token_type: "Bearer".to_owned(),
        expires_in: crate::ACCESS_TOKEN_SECS,
        refresh_token,
        scope: issued.scopes.join(" "),
        id_token: None,
    }
}

/// The S256 code challenge of a code verifier (RFC 7636 §4.2).
pub(super) fn challenge_of(verifier: &str) -> Result<String, OAuthError> {
    let unreserved = |byte: u8| byte.is_ascii_alphanumeric() || b"-._~".contains(&byte);
    if !(43..=128).contains(&verifier.len()) || !verifier.bytes().all(unreserved) {
        return Err(OAuthError::invalid_grant(
            "The code verifier must have 43 to 128 characters of A-Z a-z 0-9 - . _ ~",
        ));
    }
    Ok(BASE64URL_NOPAD.encode(&Sha256::digest(verifier.as_bytes())))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_challenge_matches_rfc_7636_appendix_b() {
        let challenge = challenge_of("dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk");
        assert_eq!(challenge.unwrap(), "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM");
        let short = "a".repeat(42);
        let long = "a".repeat(129);
        let odd = format!("{}+", "a".repeat(43));
        for bad in ["", &short, &long, &odd] {
            assert_eq!(challenge_of(bad).unwrap_err().error, "invalid_grant", "{bad}");
        }
    }
}
