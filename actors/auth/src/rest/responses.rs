//! Responses of the token, introspection, revocation and device authorization endpoints.

use poem::http::header;
use poem::{IntoResponse, Response};
use poem_openapi::registry::{MetaHeader, MetaResponse, MetaResponses, MetaSchema, MetaSchemaRef, Registry};
use poem_openapi::{ApiResponse, Object};

/// An access token response (RFC 6749 §5.1).
#[derive(Debug, Clone, Object, edge::WriteJson)]
#[oai(rename = "Token", skip_serializing_if_is_none)]
pub struct TokenResponse {
    /// The value for `Authorization: Bearer …`.
    pub access_token: String,
    /// `Bearer`.
    pub token_type: String,
    /// Seconds until the access token expires.
    pub expires_in: i64,
    /// Can be used once to get the next pair of tokens. Absent for the client credentials grant.
    pub refresh_token: Option<String>,
    /// Scopes of the access token, separated by spaces.
    pub scope: String,
    /// Says who signed in, with the scope `openid`: a JSON Web Token (RS256). Absent when tokens are refreshed.
    pub id_token: Option<String>,
}

/// An introspection response (RFC 7662 §2.2). An inactive token has no other properties.
#[derive(Debug, Clone, Object, edge::WriteJson, Default)]
#[oai(rename = "TokenIntrospection", skip_serializing_if_is_none)]
pub struct IntrospectionResponse {
    /// Whether the token is valid now.
    pub active: bool,
    /// Scopes, separated by spaces.
    pub scope: Option<String>,
    /// The client to which the token was issued.
    pub client_id: Option<String>,
    /// The subject.
    pub sub: Option<String>,
    /// `Bearer` or `refresh_token`.
    pub token_type: Option<String>,
    /// Expiry, in seconds since 1970.
    pub exp: Option<i64>,
    /// Time of issue, in seconds since 1970.
    pub iat: Option<i64>,
    /// The token's id.
    pub jti: Option<String>,
    /// The issuer.
    pub iss: Option<String>,
    /// The audience.
    pub aud: Option<String>,
    /// The user or guest on whose behalf a service acts.
    pub obo: Option<String>,
}

/// A device authorization response (RFC 8628 §3.2).
#[derive(Debug, Clone, Object, edge::WriteJson)]
#[oai(rename = "DeviceAuthorization")]
pub struct DeviceAuthorizationResponse {
    /// The device code, with which the device polls.
    pub device_code: String,
    /// The code that the user enters.
    pub user_code: String,
    /// Where the user enters the code.
    pub verification_uri: String,
    /// `verification_uri` with the code as a parameter.
    pub verification_uri_complete: String,
    /// Seconds until both codes expire.
    pub expires_in: i64,
    /// Minimum number of seconds between two polls.
    pub interval: u32,
}

/// An empty response with status 200 (RFC 7009 §2.2).
#[derive(Debug, Clone, Copy)]
pub struct Revoked;

impl IntoResponse for Revoked {
    fn into_response(self) -> Response {
        Response::builder().header(header::CACHE_CONTROL, "no-store").finish()
    }
}

impl ApiResponse for Revoked {
    fn meta() -> MetaResponses {
        let response = status_meta(200, "The token is revoked, or was never valid", Vec::new());
        MetaResponses { responses: vec![response] }
    }

    fn register(_registry: &mut Registry) {}
}

/// Documents a response without a body.
pub(super) fn status_meta(status: u16, description: &'static str, headers: Vec<MetaHeader>) -> MetaResponse {
    MetaResponse { description, status: Some(status), status_range: None, content: Vec::new(), headers }
}

/// Documents a header of a response.
pub(super) fn header_meta(name: &str, description: &str, required: bool, schema: MetaSchema) -> MetaHeader {
    let description = Some(description.to_owned());
    let schema = MetaSchemaRef::Inline(Box::new(schema));
    MetaHeader { name: name.to_owned(), description, required, deprecated: false, schema }
}
