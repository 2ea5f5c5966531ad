//! `/oauth/register`: apps register themselves (RFC 7591), so that people can connect an assistant without an operator.
//!
//! Nothing is stored for a registration: the client id contains it (RFC 7591, A.5.2). Anybody may register, so that an id which
//! was not issued here but is valid does no harm. The client is stored when the first user allows it, under a short id that
//! follows from the registration. Apps with the same name and redirect URIs are one client.

use contracts::auth::{ClientKind, ClientProfile, CreateClient, GetClient, GrantType, InvalidField, Refusal};
use contracts::scope;
use data_encoding::BASE64URL_NOPAD;
use edge::ClientAddress;
use group::{Call, Failure};
use poem::http::{StatusCode, header};
use poem::{FromRequest, IntoResponse, Request, RequestBody, Response};
use poem_openapi::registry::{MetaRequest, MetaResponses, Registry};
use poem_openapi::types::Type;
use poem_openapi::{ApiExtractor, ApiResponse, ExtractParamOptions, Object, OpenApi};
use protocol::{Timestamp, codec};
use serde::Deserialize;

use super::error::OAuthError;
use super::{Context, Tag};
use crate::apply::create_client;

/// The scopes of registered apps: booking and paying.
const SCOPES: [&str; 4] = scope::OF_BOOKINGS;

/// The beginning of ids that contain a registration. Ids of other clients have no dot.
const PREFIX: &str = "dyn.";

/// The beginning of their stored ids, which operators cannot give to other clients: theirs are `cli_…`.
const STORED_PREFIX: &str = "dyn-";

/// The longest registration, in bytes: its id is a parameter of URLs.
const BYTES_MAX: usize = 3000;

pub(super) struct Register;

/// An app that registers itself (RFC 7591 §2). Other members are ignored.
#[derive(Debug, Object, edge::WriteJson, Deserialize)]
#[oai(rename = "ClientRegistrationCreate")]
struct Metadata {
    /// The name, which users see before they allow access.
    #[oai(validator(max_length = 100))]
    client_name: Option<String>,
    /// Where users return to: `https`, or `http` with a loopback address. Other schemes are left out.
    #[oai(validator(max_items = 10, max_length = 500))]
    #[serde(default)]
    redirect_uris: Vec<String>,
}

/// A registered app (RFC 7591 §3.2.1).
#[derive(Debug, Object, edge::WriteJson)]
#[oai(rename = "ClientRegistration")]
struct RegisteredClient {
    /// The client's id.
    client_id: String,
    /// The name, which users see before they allow access.
    client_name: String,
    /// Where users may return to.
    redirect_uris: Vec<String>,
    /// `authorization_code` and `refresh_token`
    grant_types: Vec<String>,
    /// `code`
    response_types: Vec<String>,
    /// `none`: the client has no secret and uses PKCE.
    token_endpoint_auth_method: String,
    /// All scopes that the client can have, separated by spaces.
    scope: String,
}

/// A registration, as client ids contain it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Registration {
    name: String,
    redirect_uris: Vec<String>,
}

impl Registration {
    fn new(metadata: Metadata) -> Result<Self, OAuthError> {
        let name = metadata.client_name.map(|name| name.trim().to_owned()).filter(|name| !name.is_empty());
        let name = name.unwrap_or_else(|| "An app without a name".to_owned());
        let mut redirect_uris = metadata.redirect_uris;
        // Cursor also names a scheme of its own. The response has the URIs that remain (RFC 7591 §3.2.1).
        if redirect_uris.iter().any(|uri| is_web(uri)) {
            redirect_uris.retain(|uri| is_web(uri));
        }
        let registration = Self { name, redirect_uris };
        registration.check()?;
        Ok(registration)
    }

    /// The valid registration that a client id contains.
    pub fn from_client_id(client_id: &str) -> Option<Self> {
        let content = BASE64URL_NOPAD.decode(client_id.strip_prefix(PREFIX)?.as_bytes()).ok()?;
        let (name, redirect_uris) = serde_json::from_slice(&content).ok()?;
        let registration = Self { name, redirect_uris };
        registration.check().is_ok().then_some(registration)
    }

    fn check(&self) -> Result<(), OAuthError> {
        create_client::check(&self.to_create()).map_err(|why| match why {
            InvalidField::Redirect { .. }
            | InvalidField::TooManyRedirects { .. }
            | InvalidField::NoRedirects => {
                OAuthError::new("invalid_redirect_uri", format!("`redirect_uris`: {why}."))
            }
            _ => OAuthError::new("invalid_client_metadata", format!("`client_name`: {why}.")),
        })?;
        // Any app on a device can have a scheme of its own, and nobody has checked who this one is.
        if !self.redirect_uris.iter().all(|uri| is_web(uri)) {
            let why = "`redirect_uris`: must use https, or http with a loopback address.";
            return Err(OAuthError::new("invalid_redirect_uri", why));
        }
        if self.client_id().len() > BYTES_MAX {
            let why = "Together, the name and the redirect URIs are too long.";
            return Err(OAuthError::new("invalid_client_metadata", why));
        }
        Ok(())
    }

    fn client_id(&self) -> String {
        let content = serde_json::to_vec(&(&self.name, &self.redirect_uris)).expect("texts are JSON");
        format!("{PREFIX}{}", BASE64URL_NOPAD.encode(&content))
    }

    /// The id under which the client is stored. It sorts after those of other clients.
    fn stored_id(&self) -> String {
        let hash = codec::hash128(&[b"registered client", self.client_id().as_bytes()]);
        format!("{STORED_PREFIX}{hash:032x}")
    }

    fn to_create(&self) -> CreateClient {
        CreateClient {
            id: Some(self.stored_id()),
            name: self.name.clone(),
            kind: ClientKind::Public,
            secret_hash: None,
            redirect_uris: self.redirect_uris.clone(),
            scopes: SCOPES.map(str::to_owned).into(),
            grant_types: vec![GrantType::AuthorizationCode, GrantType::RefreshToken],
            hotels: Vec::new(),
        }
    }

    /// As if the client were stored.
    fn profile(&self) -> ClientProfile {
        let CreateClient { name, kind, redirect_uris, scopes, grant_types, hotels, .. } = self.to_create();
        ClientProfile {
            id: self.stored_id(),
            name,
            kind,
            redirect_uris,
            scopes: crate::scopes::sorted(scopes),
            grant_types,
            hotels,
            created_at: Timestamp(0),
            revoked_at: None,
            overlap_until: None,
            created_by: None,
        }
    }
}

fn is_web(uri: &str) -> bool {
    uri.starts_with("https:") || uri.starts_with("http:")
}

/// The id under which a client is stored, by the id that it sends.
pub(super) fn stored_id(client_id: String) -> String {
    Registration::from_client_id(&client_id).map_or(client_id, |registration| registration.stored_id())
}

/// Whether a stored client registered itself.
pub(super) fn is_registered_by_itself(stored_id: &str) -> bool {
    stored_id.starts_with(STORED_PREFIX)
}

impl Context {
    /// The client with this id, whether or not a registered one is stored already.
    ///
    /// # Errors
    /// When the client is unknown, or `auth` is unavailable.
    pub(super) async fn find_client(
        &self,
        call: &Call,
        client_id: &str,
    ) -> Result<ClientProfile, Failure<Refusal>> {
        let registration = Registration::from_client_id(client_id);
        let id = registration.as_ref().map_or_else(|| client_id.to_owned(), Registration::stored_id);
        match (self.client.call(call, GetClient { client_id: id }).await, registration) {
            (Err(Failure::Refused(Refusal::NoSuchClient)), Some(registration)) => Ok(registration.profile()),
            (stored, _) => stored,
        }
    }

    /// Stores a registered client that a user has allowed, unless it is stored.
    ///
    /// # Errors
    /// When too many were stored for this address, or `auth` is unavailable.
    pub(super) async fn store_client(
        &self,
        request: &Request,
        call: &Call,
        client_id: &str,
    ) -> Result<(), OAuthError> {
        let Some(registration) = Registration::from_client_id(client_id) else { return Ok(()) };
        match self.client.call(call, GetClient { client_id: registration.stored_id() }).await {
            Err(Failure::Refused(Refusal::NoSuchClient)) => {}
            stored => return Ok(stored.map(drop)?),
        }
        self.attempts.registration(ClientAddress::of(request)).await?;
        match self.client.call(call, registration.to_create()).await {
            // Another request has stored it, or an operator has changed it since.
            Ok(_) | Err(Failure::Refused(Refusal::ClientExists)) => Ok(()),
            Err(failure) => Err(failure.into()),
        }
    }
}

#[OpenApi(prefix_path = "/oauth", tag = "Tag::OAuth")]
impl Register {
    /// Register an app
    ///
    /// RFC 7591, for assistants and other apps that people connect by themselves. The app is a public client that can book and pay
    /// for the users who allow it. Partners get a client from the operator.
    #[oai(path = "/register", method = "post", operation_id = "registerClient")]
    async fn register(&self, metadata: Body) -> Result<Registered, OAuthError> {
        let registration = Registration::new(metadata.0?)?;
        let names = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect();
        Ok(Registered(RegisteredClient {
            client_id: registration.client_id(),
            client_name: registration.name,
            redirect_uris: registration.redirect_uris,
            grant_types: names(&["authorization_code", "refresh_token"]),
            response_types: names(&["code"]),
            token_endpoint_auth_method: "none".to_owned(),
            scope: SCOPES.join(" "),
        }))
    }
}

/// The JSON body. Unlike other bodies it may have unknown members, and errors are OAuth errors.
struct Body(Result<Metadata, OAuthError>);

impl<'a> ApiExtractor<'a> for Body {
    edge::request_body!(Metadata);

    fn request_meta() -> Option<MetaRequest> {
        Some(edge::request_meta("application/json", Metadata::schema_ref()))
    }

    async fn from_request(
        request: &'a Request,
        body: &mut RequestBody,
        _options: ExtractParamOptions<()>,
    ) -> poem::Result<Self> {
        let bytes = <Vec<u8> as FromRequest>::from_request(request, body).await?;
        let metadata = serde_json::from_slice(&bytes).map_err(|_| {
            let why = "The body must be a JSON object with `redirect_uris`, a list of URIs.";
            OAuthError::new("invalid_client_metadata", why)
        });
        Ok(Self(metadata))
    }
}

/// 201 with the registered client.
struct Registered(RegisteredClient);

impl IntoResponse for Registered {
    fn into_response(self) -> Response {
        let body = edge::json_bytes(&self.0);
        Response::builder()
            .status(StatusCode::CREATED)
            .content_type("application/json")
            .header(header::CACHE_CONTROL, "no-store")
            .body(body)
    }
}

impl ApiResponse for Registered {
    fn meta() -> MetaResponses {
        edge::response_meta("The app is registered", 201, "application/json", RegisteredClient::schema_ref())
    }

    fn register(registry: &mut Registry) {
        RegisteredClient::register(registry);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn registration(name: Option<&str>, redirect_uris: &[&str]) -> Result<Registration, OAuthError> {
        let redirect_uris = redirect_uris.iter().map(|uri| (*uri).to_owned()).collect();
        Registration::new(Metadata { client_name: name.map(str::to_owned), redirect_uris })
    }

    #[test]
    fn a_client_id_contains_the_registration() {
        let one =
            registration(Some(" Planner "), &["https://app.example/cb", "http://127.0.0.1/cb"]).unwrap();
        assert_eq!(one.name, "Planner");
        assert_eq!(Registration::from_client_id(&one.client_id()), Some(one.clone()));
        assert_eq!(stored_id(one.client_id()), one.profile().id);
        assert_eq!(stored_id("cli_1".to_owned()), "cli_1");
        let other = registration(Some("Planner"), &["https://app.example/cb"]).unwrap();
        assert_ne!(one.stored_id(), other.stored_id());
        assert!(other.stored_id().as_str() > "cli_ffff", "operators' clients come first");
    }

    #[test]
    fn only_https_and_loopback_redirect_uris_are_registered() {
        let long = "x".repeat(101);
        let many = ["https://app.example/cb"; 11];
        let wide: Vec<String> =
            (0..8).map(|at| format!("https://app.example/{at}{}", "a".repeat(470))).collect();
        let wide: Vec<&str> = wide.iter().map(String::as_str).collect();
        for (name, uris, error) in [
            (None, &["http://localhost:3000/cb"][..], None),
            (None, &[], Some("invalid_redirect_uri")),
            (None, &["http://app.example/cb"], Some("invalid_redirect_uri")),
            (None, &["com.example.app:/cb"], Some("invalid_redirect_uri")),
            (None, &["javascript:alert(1)"], Some("invalid_redirect_uri")),
            (None, &many, Some("invalid_redirect_uri")),
            (None, &wide, Some("invalid_client_metadata")),
            (Some(long.as_str()), &["https://app.example/cb"], Some("invalid_client_metadata")),
            (Some("a\u{7}b"), &["https://app.example/cb"], Some("invalid_client_metadata")),
        ] {
            let found = registration(name, uris).err().map(|error| error.error);
            assert_eq!(found, error, "{name:?} {uris:?}");
        }
        // A forged id is checked like a registration.
        let forged = Registration { name: "x".into(), redirect_uris: vec!["com.example.app:/cb".into()] };
        assert_eq!(Registration::from_client_id(&forged.client_id()), None);
    }
}
