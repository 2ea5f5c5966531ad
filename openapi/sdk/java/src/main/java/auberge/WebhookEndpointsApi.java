// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class WebhookEndpointsApi {
    private final Transport transport;

    WebhookEndpointsApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * List webhook endpoints.
     *
     * Your own, oldest first.
     *
     * Scope: {@code reservations:read} or {@code payments:read} or {@code invoices:read} or {@code hotel:read} or {@code rates:read} or
     * {@code rooms:read} or {@code stays:read} or {@code profile} or {@code cluster:manage} or {@code hotel:write} or {@code rates:write}
     * or
     * {@code rooms:write} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code books:read} or {@code
     * channel:write} or
     * {@code connections:write} or {@code exports:read} or {@code hotel:manage}.
     */
    public WebhookEndpointPage list() {
        return list(null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public WebhookEndpointPage list(ListWebhookEndpointsParams params) {
        return list(params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public WebhookEndpointPage list(ListWebhookEndpointsParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/webhook-endpoints", List.of(), params, null, false), options, WebhookEndpointPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<WebhookEndpoint> listAll(ListWebhookEndpointsParams params) {
        return new Listing<>(
                transport, new Call("GET", "/v1/webhook-endpoints", List.of(), params, null, false), WebhookEndpoint.class, false);
    }

    /**
     * Create a webhook endpoint.
     *
     * Events that happen from now on are posted to the URL, as in {@code GET /v1/events}, with a header
     * {@code Auberge-Signature: t=SECONDS,v1=HEX}: the HMAC-SHA256 of {@code SECONDS.BODY} under the {@code secret} of the response.
     * Check it, and that the time is recent. Any response with a status of 2xx within 10 seconds accepts the event.
     * Otherwise the event is posted again, after growing pauses, for three days; later events of the same object
     * wait. Events can come more than once: ignore ids that you have processed. For OAuth clients only, with a token
     * of their own.
     *
     * Scope: {@code reservations:read} or {@code payments:read} or {@code invoices:read} or {@code hotel:read} or {@code rates:read} or
     * {@code rooms:read} or {@code stays:read} or {@code profile} or {@code cluster:manage} or {@code hotel:write} or {@code rates:write}
     * or
     * {@code rooms:write} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code books:read} or {@code
     * channel:write} or
     * {@code connections:write} or {@code exports:read} or {@code hotel:manage}.
     */
    public WebhookEndpoint create(WebhookEndpointCreate body) {
        return create(body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public WebhookEndpoint create(WebhookEndpointCreate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/webhook-endpoints", List.of(), null, body, true), options, WebhookEndpoint.class);
    }

    /**
     * Delete a webhook endpoint.
     *
     * With its deliveries. The events stay in the feed.
     *
     * Scope: {@code reservations:read} or {@code payments:read} or {@code invoices:read} or {@code hotel:read} or {@code rates:read} or
     * {@code rooms:read} or {@code stays:read} or {@code profile} or {@code cluster:manage} or {@code hotel:write} or {@code rates:write}
     * or
     * {@code rooms:write} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code books:read} or {@code
     * channel:write} or
     * {@code connections:write} or {@code exports:read} or {@code hotel:manage}.
     */
    public void delete(String endpointId) {
        delete(endpointId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void delete(String endpointId, RequestOptions options) {
        transport.sendForBytes(new Call("DELETE", "/v1/webhook-endpoints/{endpoint_id}", List.of(endpointId), null, null, false), options);
    }

    /**
     * Get a webhook endpoint.
     *
     * Without its secret, which is only in the responses that create or rotate it.
     *
     * Scope: {@code reservations:read} or {@code payments:read} or {@code invoices:read} or {@code hotel:read} or {@code rates:read} or
     * {@code rooms:read} or {@code stays:read} or {@code profile} or {@code cluster:manage} or {@code hotel:write} or {@code rates:write}
     * or
     * {@code rooms:write} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code books:read} or {@code
     * channel:write} or
     * {@code connections:write} or {@code exports:read} or {@code hotel:manage}.
     */
    public WebhookEndpoint get(String endpointId) {
        return get(endpointId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public WebhookEndpoint get(String endpointId, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/webhook-endpoints/{endpoint_id}", List.of(endpointId), null, null, false), options,
                WebhookEndpoint.class);
    }

    /**
     * List deliveries to a webhook endpoint.
     *
     * Those of the newest events first, with their attempts, for 30 days.
     *
     * Scope: {@code reservations:read} or {@code payments:read} or {@code invoices:read} or {@code hotel:read} or {@code rates:read} or
     * {@code rooms:read} or {@code stays:read} or {@code profile} or {@code cluster:manage} or {@code hotel:write} or {@code rates:write}
     * or
     * {@code rooms:write} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code books:read} or {@code
     * channel:write} or
     * {@code connections:write} or {@code exports:read} or {@code hotel:manage}.
     */
    public WebhookDeliveryPage listDeliveries(String endpointId) {
        return listDeliveries(endpointId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public WebhookDeliveryPage listDeliveries(String endpointId, ListWebhookDeliveriesParams params) {
        return listDeliveries(endpointId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public WebhookDeliveryPage listDeliveries(String endpointId, ListWebhookDeliveriesParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/webhook-endpoints/{endpoint_id}/deliveries", List.of(endpointId), params, null, false),
                options, WebhookDeliveryPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<WebhookDelivery> listDeliveriesAll(String endpointId, ListWebhookDeliveriesParams params) {
        return new Listing<>(transport,
                new Call("GET", "/v1/webhook-endpoints/{endpoint_id}/deliveries", List.of(endpointId), params, null, false),
                WebhookDelivery.class, false);
    }

    /**
     * Deliver an event again.
     *
     * For any event that you may see and that is in the feed, also if it was delivered before or the endpoint's
     * filter excludes it. The id of a delivery is that of its event.
     *
     * Scope: {@code reservations:read} or {@code payments:read} or {@code invoices:read} or {@code hotel:read} or {@code rates:read} or
     * {@code rooms:read} or {@code stays:read} or {@code profile} or {@code cluster:manage} or {@code hotel:write} or {@code rates:write}
     * or
     * {@code rooms:write} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code books:read} or {@code
     * channel:write} or
     * {@code connections:write} or {@code exports:read} or {@code hotel:manage}.
     */
    public WebhookDelivery replayDelivery(String endpointId, String eventId) {
        return replayDelivery(endpointId, eventId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public WebhookDelivery replayDelivery(String endpointId, String eventId, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/webhook-endpoints/{endpoint_id}/deliveries/{event_id}/replay",
                                      List.of(endpointId, eventId), null, null, true),
                options, WebhookDelivery.class);
    }

    /**
     * Rotate the secret of a webhook endpoint.
     *
     * The response contains the new secret. For a day, deliveries are signed with both secrets (two {@code v1} in the
     * header), so that you can change your installations one after another.
     *
     * Scope: {@code reservations:read} or {@code payments:read} or {@code invoices:read} or {@code hotel:read} or {@code rates:read} or
     * {@code rooms:read} or {@code stays:read} or {@code profile} or {@code cluster:manage} or {@code hotel:write} or {@code rates:write}
     * or
     * {@code rooms:write} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code books:read} or {@code
     * channel:write} or
     * {@code connections:write} or {@code exports:read} or {@code hotel:manage}.
     */
    public WebhookEndpoint rotateSecret(String endpointId) {
        return rotateSecret(endpointId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public WebhookEndpoint rotateSecret(String endpointId, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/webhook-endpoints/{endpoint_id}/rotate-secret", List.of(endpointId), null, null, true),
                options, WebhookEndpoint.class);
    }

    /**
     * Test a webhook endpoint.
     *
     * Delivers an event of the type {@code webhook_endpoint.test}. The response has the delivery, whose attempts are in
     * `GET /v1/webhook-endpoints/{endpoint_id}/deliveries{@code .
     *
     * Scope: }reservations:read{@code  or }payments:read{@code  or }invoices:read{@code  or }hotel:read{@code  or }rates:read{@code  or
     * }rooms:read{@code  or }stays:read{@code  or }profile{@code  or }cluster:manage{@code  or }hotel:write{@code  or }rates:write{@code or
     * }rooms:write{@code  or }desk:write{@code  or }billing:write{@code  or }refunds:write{@code  or }books:read{@code  or
     * }channel:write{@code  or }connections:write{@code  or }exports:read{@code  or }hotel:manage`.
     */
    public WebhookDelivery test(String endpointId) {
        return test(endpointId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public WebhookDelivery test(String endpointId, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/webhook-endpoints/{endpoint_id}/test", List.of(endpointId), null, null, true), options,
                WebhookDelivery.class);
    }

    /**
     * Change a webhook endpoint.
     *
     * Also enables and disables it. No event is lost while it is disabled, if it is enabled again within 30 days.
     *
     * Scope: {@code reservations:read} or {@code payments:read} or {@code invoices:read} or {@code hotel:read} or {@code rates:read} or
     * {@code rooms:read} or {@code stays:read} or {@code profile} or {@code cluster:manage} or {@code hotel:write} or {@code rates:write}
     * or
     * {@code rooms:write} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code books:read} or {@code
     * channel:write} or
     * {@code connections:write} or {@code exports:read} or {@code hotel:manage}.
     */
    public WebhookEndpoint update(String endpointId, WebhookEndpointUpdate body) {
        return update(endpointId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public WebhookEndpoint update(String endpointId, WebhookEndpointUpdate body, RequestOptions options) {
        return transport.send(new Call("PATCH", "/v1/webhook-endpoints/{endpoint_id}", List.of(endpointId), null, body, false), options,
                WebhookEndpoint.class);
    }
}
