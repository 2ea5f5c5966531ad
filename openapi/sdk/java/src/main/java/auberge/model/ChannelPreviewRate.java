// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The price of a rate for one night.
 */
public final class ChannelPreviewRate {
    @JsonProperty("amount") private long amount;

    @JsonProperty("external_id") private String externalId;

    /**
     * In minor units.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public ChannelPreviewRate amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The rate at the channel manager.
     */
    public String externalId() {
        return externalId;
    }

    /** Sets {@link #externalId()}. */
    public ChannelPreviewRate externalId(String externalId) {
        this.externalId = externalId;
        return this;
    }
}
