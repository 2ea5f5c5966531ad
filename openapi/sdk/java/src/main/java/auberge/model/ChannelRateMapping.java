// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The rate plan of a rate at the channel manager. It is priced for that rate's number of guests, so a rate plan
 * with prices by occupancy is mapped to several.
 */
public final class ChannelRateMapping {
    @JsonProperty("external_id") private String externalId;

    @JsonProperty("rate_plan_id") private String ratePlanId;

    /**
     * The rate at the channel manager.
     */
    public String externalId() {
        return externalId;
    }

    /** Sets {@link #externalId()}. */
    public ChannelRateMapping externalId(String externalId) {
        this.externalId = externalId;
        return this;
    }

    /**
     * A rate plan of the room type.
     */
    public String ratePlanId() {
        return ratePlanId;
    }

    /** Sets {@link #ratePlanId()}. */
    public ChannelRateMapping ratePlanId(String ratePlanId) {
        this.ratePlanId = ratePlanId;
        return this;
    }
}
