//! Webhook endpoints of OAuth clients.

use domain::{EndpointId, HotelId};
use input::{Input, Text};
use protocol::{Access, Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

use super::{EventType, Filter, READERS};
use crate::users::AccountEmail;

/// A webhook endpoint. It has no secret: the keys of its signatures are derived from its id and the number of the key.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, derive_more::Debug)]
// URLs can contain secrets, and mail addresses are personal data.
#[debug("Endpoint({id})")]
pub struct Endpoint {
    pub id: EndpointId,
    /// Grows with each change: the entity tag.
    pub version: u32,
    pub url: String,
    /// Is notified when the endpoint is disabled because it fails.
    pub email: String,
    pub description: Option<String>,
    pub filter: Filter,
    pub status: EndpointStatus,
    /// The number of the key that signs deliveries, from 1.
    pub key: u32,
    /// The previous key signs as well until then.
    pub previous_key_until: Option<Timestamp>,
    pub created_at: Timestamp,
    pub updated_at: Timestamp,
    /// The generation of the cluster key from which its key is derived. A rotation of the cluster key does not change it.
    pub key_generation: u32,
    /// The same for the previous key.
    pub previous_key_generation: u32,
}

impl Endpoint {
    pub fn is_enabled(&self) -> bool {
        self.status == EndpointStatus::Enabled
    }
}

/// Whether an endpoint gets events.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum EndpointStatus {
    Enabled,
    /// Events wait until it is enabled, as long as they are in the feed.
    Disabled(DisabledBy),
}

/// Why an endpoint is disabled.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum DisabledBy {
    Owner,
    /// No delivery has succeeded for three days.
    Failures,
}

/// A webhook endpoint to create.
///
/// It belongs to the calling OAuth client. The API has checked the address of the URL.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, Request, Input, derive_more::Debug)]
#[request(reply = Box<Endpoint>, route = Route::SINGLE, access = READERS.sensitive())]
#[input(name = "WebhookEndpointCreate")]
// See `Endpoint`.
#[debug("CreateEndpoint")]
pub struct CreateEndpoint {
    /// The URL that events are posted to: `https`, at a public address.
    #[input(Text<1, 2_048>)]
    pub url: String,
    /// Is notified when the endpoint is disabled because it fails.
    #[input(AccountEmail)]
    pub email: String,
    /// Your own description.
    #[input(Option<Text<0, 200>>)]
    pub description: Option<String>,
    #[input(flatten)]
    pub filter: Filter,
    /// See [`Endpoint::key_generation`].
    #[input(skip)]
    pub key_generation: u32,
}

/// Changes an endpoint.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Box<Endpoint>, route = Route::SINGLE, access = READERS.sensitive())]
pub struct UpdateEndpoint {
    pub endpoint: EndpointId,
    /// The version that the caller has read.
    pub expect: Option<u32>,
    pub change: EndpointChange,
}

/// The changes of [`UpdateEndpoint`]; `None` leaves a value as it is.
#[derive(Clone, PartialEq, Eq, Default, Serialize, Deserialize, derive_more::Debug)]
// See `Endpoint`.
#[debug("EndpointChange")]
pub struct EndpointChange {
    pub url: Option<String>,
    pub email: Option<String>,
    pub description: Option<Option<String>>,
    pub types: Option<Vec<EventType>>,
    pub hotel: Option<Option<HotelId>>,
    pub enabled: Option<bool>,
}

/// Deletes an endpoint with its deliveries.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = READERS)]
pub struct DeleteEndpoint {
    pub endpoint: EndpointId,
    /// The version that the caller has read.
    pub expect: Option<u32>,
}

/// Replaces the key of an endpoint's signatures. Both keys sign for a day.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Box<Endpoint>, route = Route::SINGLE, access = READERS.sensitive())]
pub struct RotateSecret {
    pub endpoint: EndpointId,
    /// See [`Endpoint::key_generation`].
    pub key_generation: u32,
    /// Refused if the endpoint has another version.
    #[serde(default)]
    pub expect: Option<u32>,
}

/// From `auth`: an OAuth client has lost rights. Its endpoints receive only the events that it may still see.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = Access::services(&["auth"]))]
pub struct EndAccess {
    pub client_id: String,
    /// `None` if the client was revoked: its endpoints are deleted.
    pub left: Option<super::Viewer>,
}

/// Reads one of the caller's endpoints.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Box<Endpoint>, route = Route::SINGLE, access = READERS)]
pub struct GetEndpoint {
    pub endpoint: EndpointId,
}

/// Lists the caller's endpoints, oldest first.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<Endpoint>, route = Route::SINGLE, access = READERS)]
pub struct ListEndpoints {
    /// Only endpoints after this one.
    pub after: Option<EndpointId>,
    /// The most endpoints.
    pub limit: u16,
}
