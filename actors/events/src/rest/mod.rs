//! The REST API: the feed of events, webhook endpoints, and the security log.

mod door_access;
mod endpoints;
mod feed;
mod follower;
mod security_log;
mod stream;
mod webhook_types;

use std::sync::Arc;

use api_types::scope;
use contracts::events::{Events, Refusal};
use edge::{AnyScope, ApiError, Cursors, Problem, problem_types};
use group::{Call, Client, Credentials};
use poem_openapi::{OpenApi, Tags};
use protocol::Variant;

use crate::webhook::{AddressRule, Keys};
use follower::Follower;

/// Each of these scopes shows some events.
const EVENT_READERS: AnyScope = AnyScope(&[
    scope::RESERVATIONS_READ,
    scope::PAYMENTS_READ,
    scope::INVOICES_READ,
    scope::HOTEL_READ,
    scope::RATES_READ,
    scope::ROOMS_READ,
    scope::STAYS_READ,
    scope::PROFILE,
    scope::CLUSTER_MANAGE,
]);

edge::problems! {
    /// Events after the requested position were removed, because they are too old.
    EVENTS_REMOVED = "events-removed", "Events after this position were removed", 410;
    /// Only OAuth clients have webhook endpoints.
    NOT_A_CLIENT = "not-an-oauth-client", "Only OAuth clients have webhook endpoints", 403;
    /// The client has as many webhook endpoints as it can have.
    TOO_MANY_ENDPOINTS = "too-many-webhook-endpoints", "The client has too many webhook endpoints", 409;
    /// A disabled endpoint gets no deliveries.
    ENDPOINT_DISABLED = "webhook-endpoint-disabled", "The webhook endpoint is disabled", 409;
}

#[derive(Tags)]
enum Tag {
    /// The feed of events, and their delivery to webhook endpoints
    Events,
}

/// The dependencies of all operations.
#[derive(Clone)]
struct Shared {
    client: Client,
    cursors: Cursors,
}

/// The API. `credentials` issue the token with which the streams of this node follow the feed; `keys` and `rule` are those of
/// [`crate::EventEffects`].
pub fn api(
    client: Client,
    credentials: Arc<dyn Credentials>,
    cursors: Cursors,
    keys: Keys,
    rule: AddressRule,
) -> impl OpenApi + 'static {
    let follower = Follower::new(client.clone(), credentials);
    let shared = Shared { client, cursors };
    let security_log = security_log::Api { shared: shared.clone() };
    let door_access = door_access::Api { shared: shared.clone() };
    (
        feed::Api::new(shared.clone(), follower),
        endpoints::Api { shared, keys, rule },
        security_log,
        door_access,
    )
}

impl Shared {
    async fn call<M: Variant<Contract = Events>>(
        &self,
        call: &Call,
        request: M,
    ) -> Result<M::Reply, ApiError> {
        self.client.call(call, request).await.map_err(|failure| edge::api_error(failure, problem))
    }
}

/// The problem of a refusal.
fn problem(refusal: Refusal) -> Problem {
    let text = refusal.to_string();
    match refusal {
        Refusal::Removed => Problem::new(&EVENTS_REMOVED)
            .detail("Events are kept for 30 days. Read the objects again, then the feed without a position."),
        Refusal::NoSuchEndpoint | Refusal::NoSuchEvent => {
            Problem::new(&problem_types::NOT_FOUND).detail("There is no resource with this id.")
        }
        Refusal::NotAClient => Problem::new(&NOT_A_CLIENT)
            .detail("Use a token that the client got with the grant client_credentials."),
        Refusal::TooManyEndpoints { .. } => Problem::new(&TOO_MANY_ENDPOINTS).detail(text),
        Refusal::Changed => {
            Problem::new(&problem_types::PRECONDITION_FAILED).detail("Fetch the endpoint again.")
        }
        Refusal::MissingScope { scopes } => Problem::insufficient_scope(&scopes),
        Refusal::Disabled => Problem::new(&ENDPOINT_DISABLED).detail("Enable it first."),
    }
}
