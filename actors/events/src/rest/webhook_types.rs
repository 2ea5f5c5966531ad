//! Webhook endpoints and deliveries in JSON.

use api_types::Schema;
use contracts::events::{self, CreateEndpoint, Endpoint};
use edge::Instant;
use input::Input;
use poem_openapi::{Enum, Object};

/// Whether an endpoint gets events.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Input)]
pub enum WebhookEndpointStatus {
    /// Events are delivered.
    Enabled,
    /// Events wait until the endpoint is enabled again, for at most 30 days.
    Disabled,
}

/// A webhook endpoint.
#[derive(Debug, Clone, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
pub struct WebhookEndpoint {
    /// `whe_…`
    pub id: String,
    /// The URL that events are posted to.
    pub url: String,
    /// Is notified when the endpoint is disabled because it fails.
    pub email: String,
    /// Your own description.
    pub description: Option<String>,
    /// The types of events that are delivered; empty for all.
    pub event_types: Vec<String>,
    /// Only events of this hotel are delivered; absent for all.
    pub hotel_id: Option<String>,
    /// Whether it gets events.
    pub status: Schema<WebhookEndpointStatus>,
    /// Why it is disabled: `owner`, or `failures` if no delivery succeeded for three days.
    pub disabled_by: Option<String>,
    /// The secret of the signatures, `whsec_…`. Only when the endpoint is created or its secret is rotated.
    pub secret: Option<String>,
    /// Until when deliveries are also signed with the previous secret.
    pub previous_secret_expires_at: Option<Instant>,
    /// When it was created.
    pub created_at: Instant,
    /// When it was last changed.
    pub updated_at: Instant,
}

/// Changes of a webhook endpoint. Each member can be absent.
#[derive(Input)]
#[input(name = "WebhookEndpoint")]
pub struct WebhookEndpointUpdate {
    #[input(flatten)]
    pub details: CreateEndpoint,
    /// `enabled` delivers all events since the endpoint was disabled, then the new ones.
    pub status: WebhookEndpointStatus,
}

/// The status of a delivery.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "snake_case", remote = "events::DeliveryStatus")]
pub enum WebhookDeliveryStatus {
    /// To be attempted, first or again.
    Pending,
    /// The endpoint has accepted the event.
    Succeeded,
    /// All attempts failed, for three days.
    Failed,
}

/// The delivery of an event to a webhook endpoint.
#[derive(Debug, Clone, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
pub struct WebhookDelivery {
    /// The id of the event, which is also that of the delivery.
    pub id: String,
    /// The type of the event.
    pub event_type: String,
    /// The status.
    pub status: WebhookDeliveryStatus,
    /// The number of attempts so far.
    pub attempt_count: u32,
    /// The latest attempts, at most 20.
    pub attempts: Vec<WebhookAttempt>,
    /// When it is attempted again; absent if it has ended, or waits for an earlier event of the same object.
    pub next_attempt_at: Option<Instant>,
}

/// An attempt at a delivery.
#[derive(Debug, Clone, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
pub struct WebhookAttempt {
    /// When it began.
    pub at: Instant,
    /// How long it took, in milliseconds.
    pub duration_ms: u32,
    /// The HTTP status of the response.
    pub status_code: Option<u16>,
    /// Why it failed: `status` (another one than 2xx), `timeout`, `unknown_host`, `forbidden_address` (not a public one) or
    /// `connection`. Absent if it succeeded.
    pub error: Option<String>,
}

impl From<Endpoint> for WebhookEndpoint {
    fn from(endpoint: Endpoint) -> Self {
        let (status, disabled_by) = match endpoint.status {
            events::EndpointStatus::Enabled => (WebhookEndpointStatus::Enabled, None),
            events::EndpointStatus::Disabled(events::DisabledBy::Owner) => {
                (WebhookEndpointStatus::Disabled, Some("owner"))
            }
            events::EndpointStatus::Disabled(events::DisabledBy::Failures) => {
                (WebhookEndpointStatus::Disabled, Some("failures"))
            }
        };
        Self {
            id: endpoint.id.to_string(),
            url: endpoint.url,
            email: endpoint.email,
            description: endpoint.description,
            event_types: endpoint.filter.types.iter().map(|kind| kind.as_str().to_owned()).collect(),
            hotel_id: endpoint.filter.hotel.map(|hotel| hotel.to_string()),
            status: status.into(),
            disabled_by: disabled_by.map(str::to_owned),
            secret: None,
            previous_secret_expires_at: endpoint.previous_key_until.map(Into::into),
            created_at: endpoint.created_at.into(),
            updated_at: endpoint.updated_at.into(),
        }
    }
}

impl From<events::Delivery> for WebhookDelivery {
    fn from(delivery: events::Delivery) -> Self {
        let attempt = |attempt: &events::Attempt| WebhookAttempt {
            at: attempt.at.into(),
            duration_ms: attempt.duration_ms,
            status_code: attempt.status,
            error: attempt.error.map(|error| error.into_str().to_owned()),
        };
        Self {
            id: delivery.event.to_string(),
            event_type: delivery.kind.as_str().to_owned(),
            status: delivery.status.into(),
            attempt_count: delivery.attempted,
            attempts: delivery.attempts.iter().map(attempt).collect(),
            next_attempt_at: delivery.next_attempt_at.map(Into::into),
        }
    }
}
