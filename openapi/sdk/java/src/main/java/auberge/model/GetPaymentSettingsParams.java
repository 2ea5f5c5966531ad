// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Query parameters.
 */
public final class GetPaymentSettingsParams {
    @JsonProperty("hotel_id") private String hotelId;

    /**
     * The hotel that is paid, which may have a Stripe account of its own. Without it, the key is the server's.
     */
    public String hotelId() {
        return hotelId;
    }

    /** Sets {@link #hotelId()}. */
    public GetPaymentSettingsParams hotelId(String hotelId) {
        this.hotelId = hotelId;
        return this;
    }
}
