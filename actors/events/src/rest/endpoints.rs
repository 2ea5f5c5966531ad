//! Webhook endpoints and their deliveries.

use api_types::{Creation, Update};
use contracts::events::{
    self, CreateEndpoint, DeleteEndpoint, Endpoint, EndpointChange, GetEndpoint, ListDeliveries,
    ListEndpoints, RotateSecret, SendTest, UpdateEndpoint,
};
use domain::{EndpointId, EventId};
use edge::{
    Accepted, ApiError, Created, Cursor, Expected, Json, Limit, NoContent, NoStore, Page, SignedIn,
    Unchecked, WithETag,
};
use input::{Code, Faults, Input};
use outbound::UrlError;
use poem_openapi::OpenApi;
use poem_openapi::param::{Path, Query};

use super::webhook_types::{
    WebhookDelivery, WebhookDeliveryStatus, WebhookEndpoint, WebhookEndpointStatus, WebhookEndpointUpdate,
};
use super::{EVENT_READERS, Shared, Tag};
use crate::webhook::{AddressRule, Keys, check_url};

/// The operations.
pub(super) struct Api {
    pub shared: Shared,
    pub keys: Keys,
    pub rule: AddressRule,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Events")]
impl Api {
    /// Create a webhook endpoint
    ///
    /// Events that happen from now on are posted to the URL, as in `GET /v1/events`, with a header
    /// `Auberge-Signature: t=SECONDS,v1=HEX`: the HMAC-SHA256 of `SECONDS.BODY` under the `secret` of the response. Check it, and
    /// that the time is recent. Any response with a status of 2xx within 10 seconds accepts the event. Otherwise the event is
    /// posted again, after growing pauses, for three days; later events of the same object wait. Events can come more than once:
    /// ignore ids that you have processed. For OAuth clients only, with a token of their own.
    #[oai(path = "/webhook-endpoints", method = "post", operation_id = "createWebhookEndpoint")]
    async fn create(
        &self,
        #[oai(scope = "EVENT_READERS")] caller: SignedIn,
        endpoint: Unchecked<Creation<CreateEndpoint>>,
    ) -> Result<Created<WebhookEndpoint>, ApiError> {
        let mut faults = Faults::default();
        let new: CreateEndpoint = input::read_record(&endpoint.0, &mut faults);
        self.check_address(&new.url, &mut faults);
        let new = faults.or(new).map_err(api_types::invalid)?;
        let request = CreateEndpoint { key_generation: self.keys.generation(), ..new };
        let created = self.shared.call(&caller.call(), request).await?;
        let location = format!("/v1/webhook-endpoints/{}", created.id);
        Ok(Created::new(location, created.version.into(), self.with_secret(*created)))
    }

    /// List webhook endpoints
    ///
    /// Your own, oldest first.
    #[oai(path = "/webhook-endpoints", method = "get", operation_id = "listWebhookEndpoints")]
    async fn list(
        &self,
        #[oai(scope = "EVENT_READERS")] caller: SignedIn,
        limit: Query<Limit>,
        cursor: Query<Option<Cursor>>,
    ) -> Result<Json<Page<WebhookEndpoint>>, ApiError> {
        let list = "listWebhookEndpoints";
        let after = self.shared.cursors.decode(&list, cursor.0)?;
        let request = ListEndpoints { after, limit: limit.0.get() as u16 + 1 };
        let endpoints = self.shared.call(&caller.call(), request).await?;
        let page = self.shared.cursors.page(endpoints, limit.0, &list, |last: &Endpoint| last.id);
        Ok(Json(page.map(WebhookEndpoint::from)))
    }

    /// Get a webhook endpoint
    ///
    /// Without its secret, which is only in the responses that create or rotate it.
    #[oai(path = "/webhook-endpoints/:endpoint_id", method = "get", operation_id = "getWebhookEndpoint")]
    async fn get(
        &self,
        #[oai(scope = "EVENT_READERS")] caller: SignedIn,
        /// The endpoint's id
        #[oai(validator(max_length = 64))]
        endpoint_id: Path<String>,
    ) -> Result<WithETag<WebhookEndpoint>, ApiError> {
        let endpoint = api_types::id_in_path(&endpoint_id.0)?;
        let stored = self.shared.call(&caller.call(), GetEndpoint { endpoint }).await?;
        Ok(WithETag::new(stored.version.into(), (*stored).into()))
    }

    /// Change a webhook endpoint
    ///
    /// Also enables and disables it. No event is lost while it is disabled, if it is enabled again within 30 days.
    #[oai(path = "/webhook-endpoints/:endpoint_id", method = "patch", operation_id = "updateWebhookEndpoint")]
    async fn update(
        &self,
        #[oai(scope = "EVENT_READERS")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        /// The endpoint's id
        #[oai(validator(max_length = 64))]
        endpoint_id: Path<String>,
        change: Unchecked<Update<WebhookEndpointUpdate>, true>,
    ) -> Result<WithETag<WebhookEndpoint>, ApiError> {
        let endpoint = api_types::id_in_path(&endpoint_id.0)?;
        let mut read = <WebhookEndpointUpdate as Input>::blank();
        let mut faults = Faults::default();
        input::patch(&mut read, &change.0, &mut faults);
        if let Some(url) = change.sent("url", &read.details.url) {
            self.check_address(url, &mut faults);
        }
        let WebhookEndpointUpdate { details: new, status } = faults.or(read).map_err(api_types::invalid)?;
        let change = EndpointChange {
            url: change.sent("url", new.url),
            email: change.sent("email", new.email),
            description: change.sent("description", new.description),
            types: change.sent("event_types", new.filter.types),
            hotel: change.sent("hotel_id", new.filter.hotel),
            enabled: change.sent("status", status == WebhookEndpointStatus::Enabled),
        };
        let changed = self.shared.call(&caller.call(), UpdateEndpoint { endpoint, expect, change }).await?;
        Ok(WithETag::new(changed.version.into(), (*changed).into()))
    }

    /// Delete a webhook endpoint
    ///
    /// With its deliveries. The events stay in the feed.
    #[oai(
        path = "/webhook-endpoints/:endpoint_id",
        method = "delete",
        operation_id = "deleteWebhookEndpoint"
    )]
    async fn delete(
        &self,
        #[oai(scope = "EVENT_READERS")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        /// The endpoint's id
        #[oai(validator(max_length = 64))]
        endpoint_id: Path<String>,
    ) -> Result<NoContent, ApiError> {
        let endpoint = api_types::id_in_path(&endpoint_id.0)?;
        self.shared.call(&caller.call(), DeleteEndpoint { endpoint, expect }).await?;
        Ok(NoContent)
    }

    /// Rotate the secret of a webhook endpoint
    ///
    /// The response contains the new secret. For a day, deliveries are signed with both secrets (two `v1` in the header), so that
    /// you can change your installations one after another.
    #[oai(
        path = "/webhook-endpoints/:endpoint_id/rotate-secret",
        method = "post",
        operation_id = "rotateWebhookEndpointSecret"
    )]
    async fn rotate_secret(
        &self,
        #[oai(scope = "EVENT_READERS")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        /// The endpoint's id
        #[oai(validator(max_length = 64))]
        endpoint_id: Path<String>,
    ) -> Result<NoStore<WebhookEndpoint>, ApiError> {
        let endpoint = api_types::id_in_path(&endpoint_id.0)?;
        let request = RotateSecret { endpoint, key_generation: self.keys.generation(), expect };
        let rotated = self.shared.call(&caller.call(), request).await?;
        Ok(NoStore(self.with_secret(*rotated)))
    }

    /// Test a webhook endpoint
    ///
    /// Delivers an event of the type `webhook_endpoint.test`. The response has the delivery, whose attempts are in
    /// `GET /v1/webhook-endpoints/{endpoint_id}/deliveries`.
    #[oai(
        path = "/webhook-endpoints/:endpoint_id/test",
        method = "post",
        operation_id = "testWebhookEndpoint"
    )]
    async fn test(
        &self,
        #[oai(scope = "EVENT_READERS")] caller: SignedIn,
        /// The endpoint's id
        #[oai(validator(max_length = 64))]
        endpoint_id: Path<String>,
    ) -> Result<Accepted<WebhookDelivery>, ApiError> {
        let endpoint: EndpointId = api_types::id_in_path(&endpoint_id.0)?;
        let delivery = self.shared.call(&caller.call(), SendTest { endpoint }).await?;
        Ok(accepted(endpoint, delivery))
    }

    /// List deliveries to a webhook endpoint
    ///
    /// Those of the newest events first, with their attempts, for 30 days.
    #[oai(
        path = "/webhook-endpoints/:endpoint_id/deliveries",
        method = "get",
        operation_id = "listWebhookDeliveries"
    )]
    async fn deliveries(
        &self,
        #[oai(scope = "EVENT_READERS")] caller: SignedIn,
        /// The endpoint's id
        #[oai(validator(max_length = 64))]
        endpoint_id: Path<String>,
        /// Only with this status.
        status: Query<Option<WebhookDeliveryStatus>>,
        limit: Query<Limit>,
        cursor: Query<Option<Cursor>>,
    ) -> Result<Json<Page<WebhookDelivery>>, ApiError> {
        let endpoint = api_types::id_in_path(&endpoint_id.0)?;
        let status = status.0.map(events::DeliveryStatus::from);
        let list = ("listWebhookDeliveries", endpoint, status);
        let before: Option<EventId> = self.shared.cursors.decode(&list, cursor.0)?;
        let request = ListDeliveries { endpoint, before, limit: limit.0.get() as u16, status };
        let page = self.shared.call(&caller.call(), request).await?;
        let next_cursor = page.next.map(|next| self.shared.cursors.encode(&list, &next));
        Ok(Json(Page::new(page.deliveries, next_cursor).map(WebhookDelivery::from)))
    }

    /// Deliver an event again
    ///
    /// For any event that you may see and that is in the feed, also if it was delivered before or the endpoint's filter excludes
    /// it. The id of a delivery is that of its event.
    #[oai(
        path = "/webhook-endpoints/:endpoint_id/deliveries/:event_id/replay",
        method = "post",
        operation_id = "replayWebhookDelivery"
    )]
    async fn replay(
        &self,
        #[oai(scope = "EVENT_READERS")] caller: SignedIn,
        /// The endpoint's id
        #[oai(validator(max_length = 64))]
        endpoint_id: Path<String>,
        /// The event's id
        #[oai(validator(max_length = 64))]
        event_id: Path<String>,
    ) -> Result<Accepted<WebhookDelivery>, ApiError> {
        let endpoint = api_types::id_in_path(&endpoint_id.0)?;
        let event = api_types::id_in_path(&event_id.0)?;
        let delivery = self.shared.call(&caller.call(), events::Redeliver { endpoint, event }).await?;
        Ok(accepted(endpoint, delivery))
    }
}

impl Api {
    /// The allowed addresses are a setting of the server, so the type of the input cannot check them.
    fn check_address(&self, url: &str, faults: &mut Faults) {
        let code = match check_url(url, self.rule) {
            Ok(_) => return,
            Err(UrlError::Malformed) => Code::new("url-not-absolute"),
            Err(UrlError::Scheme) => Code::new("url-not-https"),
            Err(UrlError::Credentials) => Code::new("url-with-credentials"),
            Err(UrlError::Fragment) => Code::new("url-with-fragment"),
            Err(UrlError::Private) => Code::new("url-not-public"),
        };
        faults.require("url", false, code);
    }

    /// The secret is derived, so a repeated request gets it again.
    fn with_secret(&self, endpoint: Endpoint) -> WebhookEndpoint {
        let secret = self.keys.secret(endpoint.id, endpoint.key, endpoint.key_generation);
        WebhookEndpoint { secret: Some(secret), ..endpoint.into() }
    }
}

fn accepted(endpoint: EndpointId, delivery: events::Delivery) -> Accepted<WebhookDelivery> {
    let location = format!("/v1/webhook-endpoints/{endpoint}/deliveries");
    Accepted { location, value: delivery.into() }
}
