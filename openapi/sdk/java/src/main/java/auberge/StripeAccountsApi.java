// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class StripeAccountsApi {
    private final Transport transport;

    StripeAccountsApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * Get a hotel's Stripe account.
     *
     * With the address of its webhook and the state of its reconciliation. Secrets are never returned.
     *
     * Scope: {@code bank_details:write}.
     */
    public StripeAccounts get(String hotelId) {
        return get(hotelId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public StripeAccounts get(String hotelId, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/stripe-account", List.of(hotelId), null, null, false), options,
                StripeAccounts.class);
    }

    /**
     * Remove a hotel's Stripe account.
     *
     * New card payments go to the server's account again. The keys are kept for the refunds and saved cards of
     * earlier payments.
     *
     * Scope: {@code bank_details:write}.
     */
    public void remove(String hotelId) {
        remove(hotelId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void remove(String hotelId, RequestOptions options) {
        transport.sendForBytes(new Call("DELETE", "/v1/hotels/{hotel_id}/stripe-account", List.of(hotelId), null, null, false), options);
    }

    /**
     * Set a hotel's Stripe account.
     *
     * New card payments of the hotel then go to this account in place of the server's. The keys are tried at Stripe,
     * and must be of the server's mode. New keys of the same account replace the old ones. Then add an endpoint at
     * Stripe with the {@code webhook_url} of the response, and send its {@code webhook_secret} alone.
     *
     * Scope: {@code bank_details:write}.
     */
    public StripeAccounts set(String hotelId, StripeAccountUpdate body) {
        return set(hotelId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public StripeAccounts set(String hotelId, StripeAccountUpdate body, RequestOptions options) {
        return transport.send(new Call("PUT", "/v1/hotels/{hotel_id}/stripe-account", List.of(hotelId), null, body, false), options,
                StripeAccounts.class);
    }
}
