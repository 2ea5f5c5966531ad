// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * A room type at the channel manager.
 */
public final class ChannelListingRoom {
    @JsonProperty("external_id") private String externalId;

    @JsonProperty("name") private String name;

    @JsonProperty("rates") private List<ChannelListingRate> rates;

    /**
     * Its id there.
     */
    public String externalId() {
        return externalId;
    }

    /** Sets {@link #externalId()}. */
    public ChannelListingRoom externalId(String externalId) {
        this.externalId = externalId;
        return this;
    }

    /**
     * Its name there.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public ChannelListingRoom name(String name) {
        this.name = name;
        return this;
    }

    /**
     * The rates that can be mapped: at Beds24, the daily price rules that are not linked to another.
     */
    public List<ChannelListingRate> rates() {
        return rates;
    }

    /** Sets {@link #rates()}. */
    public ChannelListingRoom rates(List<ChannelListingRate> rates) {
        this.rates = rates;
        return this;
    }
}
