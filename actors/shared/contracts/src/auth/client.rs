//! OAuth clients.

use input::Input;
use protocol::{Access, Request, Route, Timestamp, codec};
use serde::{Deserialize, Serialize};

use crate::scope;

const OPERATORS: Access = Access::scopes(&[scope::CLUSTER_MANAGE]);
const READERS: Access = Access::scopes(&[scope::CLUSTER_MANAGE, scope::CLUSTER_READ]);

/// The client type (RFC 6749 §2.1).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Input)]
#[input(name = "OAuthClientKind")]
pub enum ClientKind {
    /// Cannot keep a secret. It uses PKCE.
    Public,
    /// Has a secret.
    Confidential,
}

/// How a client can obtain tokens.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, Input)]
pub enum GrantType {
    /// RFC 6749 §4.1, with PKCE.
    AuthorizationCode,
    /// RFC 6749 §6. Requires a grant type with a user.
    RefreshToken,
    /// RFC 6749 §4.4.
    ClientCredentials,
    /// RFC 8628.
    #[input(name = "urn:ietf:params:oauth:grant-type:device_code")]
    DeviceCode,
}

/// The public properties of a client.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClientProfile {
    /// `cli_…`, or a fixed id.
    pub id: String,
    /// The name on the consent page.
    pub name: String,
    pub kind: ClientKind,
    pub redirect_uris: Vec<String>,
    /// All scopes that the client can have, sorted.
    pub scopes: Vec<String>,
    /// Sorted.
    pub grant_types: Vec<GrantType>,
    /// Hotels (`htl_…`) that tokens of the client itself may manage, or only [`ALL_HOTELS`](crate::ALL_HOTELS).
    pub hotels: Vec<String>,
    pub created_at: Timestamp,
    pub revoked_at: Option<Timestamp>,
    /// Until when the previous secret stays valid, after a rotation.
    pub overlap_until: Option<Timestamp>,
    /// The user who has created it or taken it over, if that is known.
    pub created_by: Option<domain::UserId>,
}

impl ClientProfile {
    /// A hash of the properties that can change: it tells whether a client was changed since it was read.
    pub fn version(&self) -> u64 {
        let properties = (&self.name, &self.redirect_uris, &self.scopes, &self.grant_types, &self.hotels);
        let state = (self.revoked_at, self.overlap_until);
        codec::hash128(&[b"client", &codec::encode(&properties), &codec::encode(&state)]) as u64
    }
}

/// The authentication of a client (RFC 6749 §2.3).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClientAuthentication {
    pub client_id: String,
    /// [`client_secret_hash`](super::client_secret_hash) of the secret, if the client sent one.
    pub secret_hash: Option<[u8; 32]>,
}

impl ClientAuthentication {
    /// The Booking UI, which is authenticated by its service token.
    pub fn ui() -> Self {
        Self { client_id: super::UI_CLIENT.to_owned(), secret_hash: None }
    }
}

/// Creates a client.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = ClientProfile, route = Route::SINGLE, access = OPERATORS.sensitive().or_services(&["auth", "node"]))]
pub struct CreateClient {
    /// A fixed id for clients that are created during bootstrap, otherwise `None`. A repeated creation with the same id
    /// and content returns the existing client.
    pub id: Option<String>,
    /// The name on the consent page.
    pub name: String,
    pub kind: ClientKind,
    /// [`client_secret_hash`](super::client_secret_hash) of a confidential client's secret.
    pub secret_hash: Option<[u8; 32]>,
    /// Compared exactly.
    pub redirect_uris: Vec<String>,
    /// All scopes that the client can have.
    pub scopes: Vec<String>,
    pub grant_types: Vec<GrantType>,
    /// Hotels (`htl_…`) that tokens of the client itself may manage, or only [`ALL_HOTELS`](crate::ALL_HOTELS). Without
    /// any, the scope `hotel:manage` applies to no hotel.
    pub hotels: Vec<String>,
}

/// Changes the registration of a client. Absent properties stay as they are. Sessions of the client lose scopes that it no
/// longer has. If it loses scopes or hotels, its access tokens are revoked.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = ClientProfile, route = Route::SINGLE, access = OPERATORS.sensitive())]
pub struct UpdateClient {
    pub client_id: String,
    pub name: Option<String>,
    /// Compared exactly.
    pub redirect_uris: Option<Vec<String>>,
    /// All scopes that the client can have.
    pub scopes: Option<Vec<String>>,
    pub grant_types: Option<Vec<GrantType>>,
    /// As in [`CreateClient`].
    pub hotels: Option<Vec<String>>,
    /// The [`ClientProfile::version`] that the client must have.
    pub expected_version: Option<u64>,
}

/// Replaces the secret of a confidential client.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = ClientProfile, route = Route::SINGLE, access = OPERATORS.sensitive().or_services(&["node"]))]
pub struct RotateClientSecret {
    pub client_id: String,
    /// [`client_secret_hash`](super::client_secret_hash) of the new secret.
    pub secret_hash: [u8; 32],
    /// How long the previous secret stays valid, in seconds; at most 30 days.
    pub overlap_secs: u32,
    /// Refused if the client has another version.
    #[serde(default)]
    pub expect: Option<u64>,
}

/// Revokes a client and its tokens. Refused for the client of the caller, and for the last one that can operate the cluster.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = ClientProfile, route = Route::SINGLE, access = OPERATORS)]
pub struct RevokeClient {
    pub client_id: String,
    /// Refused if the client has another version.
    #[serde(default)]
    pub expect: Option<u64>,
}

/// Reads one client.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = ClientProfile, route = Route::SINGLE, access = READERS.or_services(&["auth", "ui"]))]
pub struct GetClient {
    pub client_id: String,
}

/// Lists clients by id.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = ClientPage, route = Route::SINGLE, access = READERS)]
pub struct ListClients {
    /// Only ids that sort after this one.
    pub after: Option<String>,
    /// The largest number of clients, 1 to 100.
    pub limit: u32,
}

/// The reply to [`ListClients`].
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct ClientPage {
    pub clients: Vec<ClientProfile>,
    /// Whether there are clients after the last of these.
    pub more: bool,
}

/// Lists the clients that may read or manage the cluster, for nodes: with it they verify operators while `auth` is not available.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = Vec<OperatorClient>, route = Route::SINGLE, access = Access::services(&["node"]))]
pub struct ListOperators;

/// A client that may read or manage the cluster.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, derive_more::Debug)]
#[debug("OperatorClient({id})")]
pub struct OperatorClient {
    pub id: String,
    /// All scopes that the client can have, sorted.
    pub scopes: Vec<String>,
    /// [`client_secret_hash`](super::client_secret_hash) of its valid secrets, each with the time when it becomes invalid.
    pub secret_hashes: Vec<([u8; 32], Option<Timestamp>)>,
}
