//! Management of OAuth clients, for operators and `auberge client`.

use ::token::random_secret;
use api_types::{Body, Schema, Update, scope};
use contracts::auth::{
    ClientKind, ClientProfile, CreateClient, GetClient, GrantType, InvalidRedirect, ListClients, Refusal,
    RevokeClient, RotateClientSecret, UpdateClient, client_secret_hash,
};
use edge::{
    ApiError, Cursor, Cursors, IfMatch, Instant, Json, Limit, NoContent, Page, Problem, ProblemType, Secret,
    Unchecked, WithETag, problem_types,
};
use group::{Client, Failure};
use input::{Code, Faults, Input, List, Text};
use language::Locale;
use poem_openapi::{Object, OpenApi, param};
use protocol::Timestamp;
use wording::Worded;

use super::Tag;
use crate::limits::{HOTELS_MAX, NAME_CHARS_MAX, REDIRECTS_MAX};
use crate::{scopes, uri};

/// How long the previous secret stays valid after a rotation unless the request says otherwise: a day (in seconds).
const OVERLAP_SECS: u32 = 86_400;

edge::problems! {
    /// A revoked client cannot be changed.
    CLIENT_REVOKED = "client-revoked", "The client is revoked", 409;
    /// A public client has no secret that could be rotated.
    NO_SECRET = "no-client-secret", "The client has no secret", 409;
    /// A client must not revoke the client that its token was issued to.
    OWN_CLIENT = "own-client", "A client cannot revoke itself", 409;
    /// Without a client that can operate the cluster, nobody could.
    LAST_OPERATOR = "last-operator", "This is the last client that can operate the cluster", 409;
    /// The only active signing key must not be withdrawn.
    LAST_KEY = "last-key", "This is the only active signing key", 409;
}

/// The problem types of this API.
pub static PROBLEMS: &[&ProblemType] = ALL;

pub(super) struct Clients {
    pub client: Client,
    pub cursors: Cursors,
}

/// A client to create.
#[derive(Input)]
#[input(name = "OAuthClientCreate", check = Self::check_values)]
pub struct ClientInput {
    /// The name on the consent page.
    #[input(Text<1, NAME_CHARS_MAX>)]
    pub name: String,
    /// All scopes that the client can have, separated by spaces.
    #[input(Text<1, 500>)]
    pub scope: String,
    /// The default is `confidential`.
    #[input(default = ClientKind::Confidential, fixed)]
    pub kind: ClientKind,
    /// Grant types that the client can use. A new client by default has `client_credentials` without redirect URIs, and
    /// `authorization_code` and `refresh_token` with redirect URIs.
    #[input(List<GrantType, 1, 4>, sparse)]
    pub grant_types: Vec<GrantType>,
    /// Redirect URIs, compared exactly.
    #[input(List<Text<0, 500>, 0, REDIRECTS_MAX>, sparse)]
    pub redirect_uris: Vec<String>,
    /// Hotels (`htl_…`) at which the client's scopes apply, or only `*` for all hotels. Without any, a hotel's scopes allow nothing,
    /// and `reservations:read` and `payments:read` cover the client's own bookings only. Staff who sign in to it keep their roles at
    /// these hotels only.
    #[input(List<Text<0, 30>, 0, HOTELS_MAX>, name = "hotel_ids", sparse)]
    pub hotels: Vec<String>,
}

impl ClientInput {
    /// The state machine checks these again, for its other callers, but stops at the first fault.
    fn check_values(&self, faults: &mut Faults) {
        let are_known = self.scope.split_ascii_whitespace().all(|name| contracts::scope::ALL.contains(&name));
        faults.require("scope", are_known, Code::new("unknown-scope"));
        for (index, redirect) in self.redirect_uris.iter().enumerate() {
            if let Err(why) = uri::check(redirect) {
                faults.require(&format!("redirect_uris/{index}"), false, redirect_code(why));
            }
        }
        contracts::users::check_hotel_ids(&self.hotels, faults);
    }
}

fn redirect_code(why: InvalidRedirect) -> Code {
    match why {
        InvalidRedirect::Length { bytes_max } => Code::new("redirect-length").with("max", bytes_max),
        InvalidRedirect::Characters => Code::new("redirect-characters"),
        InvalidRedirect::Relative => Code::new("url-not-absolute"),
        InvalidRedirect::Host => Code::new("redirect-host"),
        InvalidRedirect::Http => Code::new("redirect-not-https"),
        InvalidRedirect::Scheme => Code::new("redirect-scheme"),
    }
}

/// A client.
#[derive(Debug, Clone, Object, edge::WriteJson)]
#[oai(rename = "OAuthClient", skip_serializing_if_is_none)]
pub struct ClientBody {
    /// The client's id.
    pub client_id: String,
    /// The name on the consent page.
    pub name: String,
    /// The client type.
    pub kind: Schema<ClientKind>,
    /// All scopes that the client can have, separated by spaces.
    pub scope: String,
    /// Grant types that the client can use.
    pub grant_types: Vec<Schema<GrantType>>,
    /// Redirect URIs, compared exactly.
    pub redirect_uris: Vec<String>,
    /// Hotels (`htl_…`) at which the client's scopes apply, or only `*` for all hotels.
    pub hotel_ids: Vec<String>,
    /// When the client was created.
    pub created_at: Instant,
    /// When the client was revoked.
    pub revoked_at: Option<Instant>,
    /// Until when the previous secret is valid, after a rotation.
    pub previous_secret_expires_at: Option<Instant>,
    /// The user who has created it or taken it over. A hotel's client is revoked when this user no longer manages the hotel.
    #[oai(skip_serializing_if_is_none)]
    creator_id: Option<String>,
}

/// A rotation of a client's secret.
#[derive(input::Input)]
#[input(name = "OAuthClientRotateSecret")]
pub struct SecretRotation {
    /// How long the previous secret stays valid, in seconds. Use 0 if it may be known to others.
    #[input(input::Int<0, { crate::limits::SECRET_OVERLAP_SECS_MAX as i64 }>, default = OVERLAP_SECS)]
    pub overlap_seconds: u32,
}

/// A created client.
#[derive(Debug, Clone, Object, edge::WriteJson)]
#[oai(rename = "OAuthClientCredentials", skip_serializing_if_is_none)]
pub struct MadeClient {
    /// The client's id.
    pub client_id: String,
    /// The client's secret, which cannot be read again. Absent for public clients.
    pub client_secret: Option<String>,
    /// The client.
    pub client: ClientBody,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Clients")]
impl Clients {
    /// Create a client
    ///
    /// The response contains the secret, which cannot be read again. If you create a client twice, revoke one of them.
    #[oai(path = "/clients", method = "post", operation_id = "createClient")]
    async fn create(
        &self,
        #[oai(scope = "scope::CLUSTER_MANAGE")] caller: edge::SignedIn,
        body: Body<ClientInput>,
    ) -> Result<Secret<MadeClient>, ApiError> {
        let ClientInput { name, scope, kind, grant_types, redirect_uris, hotels } = body.0;
        let secret = (kind == ClientKind::Confidential).then(|| random_secret("sec_"));
        let grant_types = match (grant_types.is_empty(), redirect_uris.is_empty()) {
            (true, true) => vec![GrantType::ClientCredentials],
            (true, false) => vec![GrantType::AuthorizationCode, GrantType::RefreshToken],
            (false, _) => grant_types,
        };
        let secret_hash = secret.as_deref().map(client_secret_hash);
        let scopes = scopes::parse(&scope);
        let request =
            CreateClient { id: None, name, kind, secret_hash, redirect_uris, scopes, grant_types, hotels };
        let client = self.client.call(&caller.call(), request).await.map_err(failed)?;
        Ok(with_secret(client, secret))
    }

    /// List clients
    ///
    /// Sorted by id, including revoked clients.
    #[oai(path = "/clients", method = "get", operation_id = "listClients")]
    async fn list(
        &self,
        #[oai(scope = "scope::CLUSTER_READ")] caller: edge::SignedIn,
        /// Only if created or revoked at or after this instant
        updated_since: param::Query<Option<Instant>>,
        limit: param::Query<Limit>,
        cursor: param::Query<Option<Cursor>>,
    ) -> Result<Json<Page<ClientBody>>, ApiError> {
        let updated_since = updated_since.0.map(Timestamp::from);
        let list = ("listClients", updated_since);
        let cursors = self.cursors.of(&caller);
        let after: Option<String> = cursors.decode(&list, cursor.0)?;
        let call = &caller.call();
        let read = |after: Option<String>| async move {
            let page = self.client.call(call, ListClients { after, limit: Limit::MAX.into() }).await;
            page.map(|page| (page.clients, page.more)).map_err(failed)
        };
        let matches = |client: &ClientProfile| {
            updated_since
                .is_none_or(|since| client.created_at.max(client.revoked_at.unwrap_or_default()) >= since)
        };
        let id = |client: &ClientProfile| client.id.clone();
        let (items, next) = edge::read_matching(limit.0.get(), after, id, matches, read).await?;
        let next_cursor = next.map(|next| cursors.encode(&list, &next));
        Ok(Json(Page::new(items.into_iter().map(ClientBody::from).collect(), next_cursor)))
    }

    /// Get a client
    ///
    /// Without its secret, which is stored as a hash only.
    #[oai(path = "/clients/:client_id", method = "get", operation_id = "getClient")]
    async fn get(
        &self,
        #[oai(scope = "scope::CLUSTER_READ")] caller: edge::SignedIn,
        /// The client's id
        client_id: param::Path<String>,
    ) -> Result<WithETag<ClientBody>, ApiError> {
        let client = self.client.call(&caller.call(), GetClient { client_id: client_id.0 }).await;
        client.map(with_version).map_err(failed)
    }

    /// Change a client
    ///
    /// Users need not consent again. If the client loses scopes or hotels, its access tokens are revoked, and its sessions, webhooks
    /// and invitations lose them too. Lists are replaced as a whole. The client type cannot be changed: create another client.
    #[oai(path = "/clients/:client_id", method = "patch", operation_id = "updateClient")]
    async fn update(
        &self,
        #[oai(scope = "scope::CLUSTER_MANAGE")] caller: edge::SignedIn,
        #[oai(name = "If-Match")] if_match: param::Header<Option<IfMatch>>,
        /// The client's id
        client_id: param::Path<String>,
        change: Unchecked<Update<ClientInput>, true>,
    ) -> Result<WithETag<ClientBody>, ApiError> {
        let new = api_types::changes(&change)?;
        let request = UpdateClient {
            client_id: client_id.0,
            name: change.sent("name", new.name),
            redirect_uris: change.sent("redirect_uris", new.redirect_uris),
            scopes: change.sent("scope", scopes::parse(&new.scope)),
            grant_types: change.sent("grant_types", new.grant_types),
            hotels: change.sent("hotel_ids", new.hotels),
            expected_version: edge::expected_version(if_match.0.as_ref())?,
        };
        self.client.call(&caller.call(), request).await.map(with_version).map_err(failed)
    }

    /// Rotate a client's secret
    ///
    /// The response contains the new secret, which cannot be read again. The previous secret stays valid for a while, so that
    /// the client's installations can be changed one after another. Tokens that were issued before stay valid until they
    /// expire, for at most 10 minutes.
    #[oai(path = "/clients/:client_id/secret", method = "post", operation_id = "rotateClientSecret")]
    async fn rotate(
        &self,
        #[oai(scope = "scope::CLUSTER_MANAGE")] caller: edge::SignedIn,
        #[oai(name = "If-Match")] if_match: param::Header<Option<IfMatch>>,
        /// The client's id
        client_id: param::Path<String>,
        body: api_types::OptionalBody<SecretRotation>,
    ) -> Result<Secret<MadeClient>, ApiError> {
        let expect = edge::expected_version(if_match.0.as_ref())?;
        let secret = random_secret("sec_");
        let request = RotateClientSecret {
            client_id: client_id.0,
            secret_hash: client_secret_hash(&secret),
            overlap_secs: body.0.overlap_seconds,
            expect,
        };
        let client = self.client.call(&caller.call(), request).await.map_err(failed)?;
        Ok(with_secret(client, Some(secret)))
    }

    /// Revoke a client
    ///
    /// This cannot be undone. The client's tokens become invalid within seconds. Refused for the client that the token of the
    /// request was issued to, and for the last client that can operate the cluster.
    #[oai(path = "/clients/:client_id", method = "delete", operation_id = "revokeClient")]
    async fn revoke(
        &self,
        #[oai(scope = "scope::CLUSTER_MANAGE")] caller: edge::SignedIn,
        #[oai(name = "If-Match")] if_match: param::Header<Option<IfMatch>>,
        /// The client's id
        client_id: param::Path<String>,
    ) -> Result<NoContent, ApiError> {
        let expect = edge::expected_version(if_match.0.as_ref())?;
        let revoked = self.client.call(&caller.call(), RevokeClient { client_id: client_id.0, expect }).await;
        revoked.map(|_| NoContent).map_err(failed)
    }
}

pub(super) fn with_secret(client: ClientProfile, client_secret: Option<String>) -> Secret<MadeClient> {
    Secret(MadeClient { client_id: client.id.clone(), client_secret, client: client.into() })
}

fn with_version(client: ClientProfile) -> WithETag<ClientBody> {
    WithETag::new(client.version(), client.into())
}

impl From<ClientProfile> for ClientBody {
    fn from(profile: ClientProfile) -> Self {
        Self {
            client_id: profile.id,
            name: profile.name,
            kind: profile.kind.into(),
            scope: profile.scopes.join(" "),
            grant_types: profile.grant_types.into_iter().map(Schema::from).collect(),
            redirect_uris: profile.redirect_uris,
            hotel_ids: profile.hotels,
            creator_id: profile.created_by.map(|user| user.to_string()),
            created_at: profile.created_at.into(),
            revoked_at: profile.revoked_at.map(Into::into),
            previous_secret_expires_at: profile.overlap_until.map(Into::into),
        }
    }
}

pub(super) fn failed(failure: Failure<Refusal>) -> ApiError {
    edge::api_error(failure, problem)
}

/// The problem for a refusal, for operations outside OAuth.
pub(super) fn problem(refusal: Refusal) -> Problem {
    match refusal {
        Refusal::Invalid(why) => {
            let field = why.field();
            let field = if field.starts_with("scopes") { "scope" } else { &field };
            Problem::new(&problem_types::INVALID).field(format!("/{field}"), "invalid", why.to_string())
        }
        Refusal::NoSuchClient => Problem::new(&problem_types::NOT_FOUND).detail("The client does not exist."),
        Refusal::ClientExists => {
            Problem::new(&problem_types::CONFLICT).detail("A client with this id already exists.")
        }
        Refusal::InvalidClient
        | Refusal::InvalidGrant(_)
        | Refusal::UnauthorizedClient
        | Refusal::InvalidScope
        | Refusal::InvalidRedirect
        | Refusal::AccessDenied
        | Refusal::ExpiredToken
        | Refusal::NoSuchSession
        | Refusal::NoSuchDevice
        | Refusal::NoSuchService => {
            Problem::new(&problem_types::BAD_REQUEST).detail("The request was refused.")
        }
        Refusal::ClientChanged => {
            Problem::new(&problem_types::PRECONDITION_FAILED).detail("The client has been changed.")
        }
        Refusal::NotAUser => {
            Problem::new(&problem_types::FORBIDDEN).detail("Sign in as a user: clients have no sessions.")
        }
        Refusal::NoSuchKey => Problem::new(&problem_types::NOT_FOUND).detail("The key does not exist."),
        Refusal::LastKey => Problem::new(&LAST_KEY)
            .detail("Rotate keys first, and wait a minute for the new key to become active."),
        Refusal::ClientRevoked => {
            Problem::new(&CLIENT_REVOKED).detail("A revocation cannot be undone. Create another client.")
        }
        Refusal::NoSecret => {
            Problem::new(&NO_SECRET).detail("The client is public: it uses PKCE in place of a secret.")
        }
        Refusal::OwnClient => Problem::new(&OWN_CLIENT)
            .detail("Your token was issued to this client. Revoke it with the token of another client."),
        Refusal::LastOperator => Problem::new(&LAST_OPERATOR).detail(
            "Create another client with the scope cluster:manage and the grant type client_credentials first.",
        ),
        Refusal::NotYourHotel | Refusal::MissingScope { .. } => {
            Problem::new(&problem_types::FORBIDDEN).detail(refusal.words(Locale::DEFAULT))
        }
        Refusal::TooManyClients => Problem::new(&problem_types::CONFLICT).detail(refusal.words(Locale::DEFAULT)),
        Refusal::TooManyAttempts(secs) => Problem::new(&problem_types::RATE_LIMITED).retry_after(secs),
        Refusal::NoKey => Problem::new(&problem_types::UNAVAILABLE).retry_after(1),
    }
}
