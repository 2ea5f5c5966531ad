//! Deliveries of events to webhook endpoints. A delivery has the id of its event.

use domain::{EndpointId, EventId};
use protocol::{Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

use super::{EventType, READERS, SELF};

/// The delivery of an event to an endpoint.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Delivery {
    pub event: EventId,
    pub kind: EventType,
    pub status: DeliveryStatus,
    /// The latest attempts, in the order of time.
    pub attempts: Vec<Attempt>,
    /// The number of all attempts.
    pub attempted: u32,
    /// `None` if it has ended, or waits for an earlier event of its object.
    pub next_attempt_at: Option<Timestamp>,
    /// When it was requested, first or again: attempts end three days later.
    pub requested_at: Timestamp,
}

/// The status of a delivery.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum DeliveryStatus {
    /// To be attempted, first or again.
    Pending,
    Succeeded,
    /// All attempts failed, for three days.
    Failed,
}

/// An attempt at a delivery.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Attempt {
    pub at: Timestamp,
    pub duration_ms: u32,
    /// The HTTP status of the response.
    pub status: Option<u16>,
    /// `None` if the attempt succeeded.
    pub error: Option<AttemptError>,
}

/// Why an attempt failed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, strum::IntoStaticStr)]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum AttemptError {
    /// The response has another status than 2xx.
    Status,
    /// There was no response in time.
    Timeout,
    /// The name of the host was not found.
    UnknownHost,
    /// The host has an address that is not public.
    ForbiddenAddress,
    /// The TCP or TLS connection was not established, or broke.
    Connection,
}

/// Sends a test event to one of the caller's endpoints.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Delivery, route = Route::SINGLE, access = READERS)]
pub struct SendTest {
    pub endpoint: EndpointId,
}

/// Delivers an event again, or one that was not delivered because of the endpoint's filter.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Delivery, route = Route::SINGLE, access = READERS)]
pub struct Redeliver {
    pub endpoint: EndpointId,
    pub event: EventId,
}

/// Lists the deliveries to one of the caller's endpoints, newest event first.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = DeliveryPage, route = Route::SINGLE, access = READERS, heavy)]
pub struct ListDeliveries {
    pub endpoint: EndpointId,
    /// Only deliveries of events before this one.
    pub before: Option<EventId>,
    /// The most deliveries.
    pub limit: u16,
    pub status: Option<DeliveryStatus>,
}

/// The reply to [`ListDeliveries`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeliveryPage {
    pub deliveries: Vec<Delivery>,
    /// The `before` of the next page, if there is one.
    pub next: Option<EventId>,
}

/// From the service's effects: the result of a round of deliveries to an endpoint.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = SELF)]
pub struct Delivered {
    pub endpoint: EndpointId,
    /// Events up to this one are in `events`, were there before, or are not for the endpoint.
    pub until: EventId,
    pub progress: Progress,
    /// In the order of the feed for each object.
    pub events: Vec<DeliveredEvent>,
}

/// How far an endpoint is with the feed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Progress {
    /// There was no later event.
    CaughtUp,
    /// There are later events.
    Behind,
    /// Too many deliveries are pending: later events wait for them.
    Full,
}

/// An event of [`Delivered`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeliveredEvent {
    pub event: EventId,
    pub kind: EventType,
    /// See [`super::EventObject::order_key`].
    pub object: u128,
    /// `None`: it waits for an earlier event of its object, or for the next round.
    pub attempt: Option<Attempt>,
}
