//! Metadata of the server (RFC 8414, OpenID Connect Discovery) and public keys.

use std::sync::Arc;

use ::token::{AUDIENCE, IdTokenPublicKey};
use contracts::auth::{ListIdTokenKeys, ListKeys, PublishedKey};
use contracts::scope;
use edge::{ApiError, Instant, Json};
use language::Language;
use poem::http::header;
use poem::{IntoResponse, Request, Response};
use poem_openapi::registry::{MetaResponses, Registry};
use poem_openapi::{ApiResponse, Object, OpenApi};
use strum::VariantNames;

use super::authorization_response::ResponseMode;
use super::clients::failed;
use super::{Context, Tag, token};

pub(super) struct Discovery {
    pub context: Arc<Context>,
}

/// Metadata of the server (RFC 8414 §2, OpenID Connect Discovery §3).
#[derive(Debug, Clone, Object, edge::WriteJson)]
pub struct ServerMetadata {
    /// The issuer of tokens.
    pub issuer: String,
    /// Where clients redirect users to sign in.
    pub authorization_endpoint: String,
    /// Where clients obtain tokens.
    pub token_endpoint: String,
    /// Where apps register themselves (RFC 7591).
    pub registration_endpoint: String,
    /// Where clients revoke tokens.
    pub revocation_endpoint: String,
    /// Where clients introspect tokens.
    pub introspection_endpoint: String,
    /// Where devices start a device authorization.
    pub device_authorization_endpoint: String,
    /// The public keys that verify access tokens, which are PASETO v4.public.
    pub paserk_keys_uri: String,
    /// The public keys that verify ID tokens.
    pub jwks_uri: String,
    /// Where clients get claims about the user.
    pub userinfo_endpoint: String,
    /// The documentation of this API.
    pub service_documentation: String,
    /// `code`
    pub response_types_supported: Vec<String>,
    /// `query` and `form_post`
    pub response_modes_supported: Vec<String>,
    /// Supported grant types.
    pub grant_types_supported: Vec<String>,
    /// `S256`
    pub code_challenge_methods_supported: Vec<String>,
    /// Supported methods of client authentication.
    pub token_endpoint_auth_methods_supported: Vec<String>,
    /// Supported methods of client authentication for revocation.
    pub revocation_endpoint_auth_methods_supported: Vec<String>,
    /// Supported methods of client authentication for introspection, which public clients cannot use.
    pub introspection_endpoint_auth_methods_supported: Vec<String>,
    /// All scopes.
    pub scopes_supported: Vec<String>,
    /// Authorization responses contain the issuer (RFC 9207).
    pub authorization_response_iss_parameter_supported: bool,
    /// `public`: all clients see the same `sub`.
    pub subject_types_supported: Vec<String>,
    /// `RS256`
    pub id_token_signing_alg_values_supported: Vec<String>,
    /// The claims of ID tokens and of the UserInfo endpoint.
    pub claims_supported: Vec<String>,
    /// The values of `prompt`.
    pub prompt_values_supported: Vec<String>,
    /// The languages of the pages.
    pub ui_locales_supported: Vec<String>,
    /// The parameter `claims` is ignored.
    pub claims_parameter_supported: bool,
    /// The parameter `request` is refused.
    pub request_parameter_supported: bool,
    /// The parameter `request_uri` is refused.
    pub request_uri_parameter_supported: bool,
}

/// A public key that verifies access tokens: a JSON Web Key (RFC 8037) with members that PASETO needs.
#[derive(Debug, Clone, Object, edge::WriteJson)]
pub struct PublicKey {
    /// The key's id, which is in the footer of tokens: `k4.pid.…`.
    pub kid: String,
    /// `OKP`
    pub kty: String,
    /// `Ed25519`
    pub crv: String,
    /// The key in base64url.
    pub x: String,
    /// `sig`
    #[oai(rename = "use")]
    pub key_use: String,
    /// The same as `kid`.
    pub id: String,
    /// The key as PASERK: `k4.public.…`.
    pub key: String,
    /// When the key starts to sign.
    pub active_from: Instant,
    /// When the key stopped to sign.
    #[oai(skip_serializing_if_is_none)]
    pub retired_at: Option<Instant>,
}

/// How to verify access tokens, and the public keys for it, oldest first.
#[derive(Debug, Clone, Object, edge::WriteJson)]
#[oai(rename = "PublicKeyList")]
pub struct PublicKeys {
    /// All trusted keys.
    #[oai(rename = "public_keys")]
    pub keys: Vec<PublicKey>,
    /// The version and purpose of PASETO: `v4.public`.
    pub token_format: String,
    /// The implicit assertion with which tokens are signed: `access token`.
    pub implicit_assertion: String,
    /// The claim `iss` of all tokens.
    pub issuer: String,
    /// The claim `aud` of all tokens.
    pub audience: String,
}

/// A public key that verifies ID tokens (RFC 7517).
#[derive(Debug, Clone, Object, edge::WriteJson)]
pub struct JsonWebKey {
    /// The key's id, which is in the header of tokens.
    pub kid: String,
    /// `RSA`
    pub kty: String,
    /// `RS256`
    pub alg: String,
    /// `sig`
    #[oai(rename = "use")]
    pub key_use: String,
    /// The modulus.
    pub n: String,
    /// The exponent.
    pub e: String,
}

/// The public keys that verify ID tokens (RFC 7517 §5).
#[derive(Debug, Clone, Object, edge::WriteJson)]
pub struct JsonWebKeySet {
    /// All trusted keys, oldest first.
    pub keys: Vec<JsonWebKey>,
}

/// A public JSON response that can be cached for 30 seconds. New keys are published 60 seconds before they sign.
#[derive(Debug, Clone)]
pub struct Cacheable<T>(pub T);

impl<T: edge::WriteJson> IntoResponse for Cacheable<T> {
    fn into_response(self) -> Response {
        let mut response = Json(self.0).into_response();
        response
            .headers_mut()
            .insert(header::CACHE_CONTROL, header::HeaderValue::from_static("public, max-age=30"));
        response
    }
}

impl<T: edge::WriteJson> ApiResponse for Cacheable<T> {
    fn meta() -> MetaResponses {
        edge::response_meta("OK (can be cached for 30 seconds)", 200, "application/json", T::schema_ref())
    }

    fn register(registry: &mut Registry) {
        T::register(registry);
    }
}

#[OpenApi(tag = "Tag::OAuth")]
impl Discovery {
    /// Get the server metadata
    ///
    /// RFC 8414.
    #[oai(
        path = "/.well-known/oauth-authorization-server",
        method = "get",
        operation_id = "getOAuthMetadata"
    )]
    async fn metadata(&self) -> Cacheable<ServerMetadata> {
        Cacheable(self.server_metadata())
    }

    /// Get the OpenID provider metadata
    ///
    /// OpenID Connect Discovery. The same document as the server metadata.
    #[oai(
        path = "/.well-known/openid-configuration",
        method = "get",
        operation_id = "getOpenIdConfiguration"
    )]
    async fn openid_configuration(&self) -> Cacheable<ServerMetadata> {
        Cacheable(self.server_metadata())
    }

    /// List the public keys of access tokens
    ///
    /// A JSON Web Key Set whose keys verify access tokens (PASETO v4.public, implicit assertion `access token`). New keys are
    /// listed a minute before they sign.
    #[oai(path = "/oauth/keys", method = "get", operation_id = "listPublicKeys")]
    async fn keys(&self, request: &Request) -> Result<Cacheable<PublicKeys>, ApiError> {
        let call = edge::Caller::with_token(request, None).call();
        let keys = self.context.client.call(&call, ListKeys).await.map_err(failed)?;
        Ok(Cacheable(PublicKeys {
            keys: keys.into_iter().map(PublicKey::from).collect(),
            token_format: "v4.public".to_owned(),
            implicit_assertion: "access token".to_owned(),
            issuer: self.context.public_url.clone(),
            audience: AUDIENCE.to_owned(),
        }))
    }

    /// List the public keys of ID tokens
    ///
    /// A JSON Web Key Set (RFC 7517).
    #[oai(path = "/oauth/jwks", method = "get", operation_id = "listJsonWebKeys")]
    async fn json_web_keys(&self, request: &Request) -> Result<Cacheable<JsonWebKeySet>, ApiError> {
        let call = edge::Caller::with_token(request, None).call();
        let keys = self.context.client.call(&call, ListIdTokenKeys).await.map_err(failed)?;
        Ok(Cacheable(JsonWebKeySet { keys: keys.into_iter().filter_map(json_web_key).collect() }))
    }
}

impl Discovery {
    fn server_metadata(&self) -> ServerMetadata {
        let at = |path: &str| format!("{}{path}", self.context.public_url);
        let list = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect::<Vec<_>>();
        let methods = list(&["client_secret_basic", "client_secret_post", "none"]);
        ServerMetadata {
            issuer: self.context.public_url.clone(),
            authorization_endpoint: at("/oauth/authorize"),
            token_endpoint: at("/oauth/token"),
            registration_endpoint: at("/oauth/register"),
            revocation_endpoint: at("/oauth/revoke"),
            introspection_endpoint: at("/oauth/introspect"),
            device_authorization_endpoint: at("/oauth/device_authorization"),
            paserk_keys_uri: at("/oauth/keys"),
            jwks_uri: at("/oauth/jwks"),
            userinfo_endpoint: at("/oauth/userinfo"),
            service_documentation: at("/docs"),
            response_types_supported: list(&["code"]),
            response_modes_supported: list(ResponseMode::VARIANTS),
            grant_types_supported: list(&[
                "authorization_code",
                "refresh_token",
                "client_credentials",
                token::DEVICE_GRANT,
            ]),
            code_challenge_methods_supported: list(&["S256"]),
            token_endpoint_auth_methods_supported: methods.clone(),
            revocation_endpoint_auth_methods_supported: methods,
            introspection_endpoint_auth_methods_supported: list(&[
                "client_secret_basic",
                "client_secret_post",
            ]),
            scopes_supported: list(&scope::ALL),
            authorization_response_iss_parameter_supported: true,
            subject_types_supported: list(&["public"]),
            id_token_signing_alg_values_supported: list(&["RS256"]),
            claims_supported: list(&[
                "iss",
                "sub",
                "aud",
                "iat",
                "exp",
                "auth_time",
                "nonce",
                "at_hash",
                "sid",
                "name",
                "email",
                "email_verified",
            ]),
            prompt_values_supported: list(&["none", "login", "consent", "select_account"]),
            ui_locales_supported: list(&Language::ALL.map(Language::code)),
            claims_parameter_supported: false,
            request_parameter_supported: false,
            request_uri_parameter_supported: false,
        }
    }
}

impl From<PublishedKey> for PublicKey {
    fn from(key: PublishedKey) -> Self {
        Self {
            kid: key.id.clone(),
            kty: "OKP".to_owned(),
            crv: "Ed25519".to_owned(),
            // PASERK is this encoding of the key after a prefix.
            x: key.public.trim_start_matches("k4.public.").to_owned(),
            key_use: "sig".to_owned(),
            id: key.id,
            key: key.public,
            active_from: key.active_from.into(),
            retired_at: key.retired_at.map(Into::into),
        }
    }
}

fn json_web_key(key: PublishedKey) -> Option<JsonWebKey> {
    let IdTokenPublicKey { n, e } = serde_json::from_str(&key.public).ok()?;
    let kty = "RSA".to_owned();
    let alg = "RS256".to_owned();
    let key_use = "sig".to_owned();
    Some(JsonWebKey { kid: key.id, kty, alg, key_use, n, e })
}
