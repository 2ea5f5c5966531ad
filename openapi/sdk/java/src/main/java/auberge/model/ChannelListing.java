// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * A hotel at the channel manager.
 */
public final class ChannelListing {
    @JsonProperty("currency") private String currency;

    @JsonProperty("external_id") private String externalId;

    @JsonProperty("external_rooms") private List<ChannelListingRoom> externalRooms;

    @JsonProperty("name") private String name;

    /**
     * Unless it is the hotel's currency, no price is sent.
     */
    public String currency() {
        return currency;
    }

    /** Sets {@link #currency()}. */
    public ChannelListing currency(String currency) {
        this.currency = currency;
        return this;
    }

    /**
     * Its id there.
     */
    public String externalId() {
        return externalId;
    }

    /** Sets {@link #externalId()}. */
    public ChannelListing externalId(String externalId) {
        this.externalId = externalId;
        return this;
    }

    /**
     * Its room types.
     */
    public List<ChannelListingRoom> externalRooms() {
        return externalRooms;
    }

    /** Sets {@link #externalRooms()}. */
    public ChannelListing externalRooms(List<ChannelListingRoom> externalRooms) {
        this.externalRooms = externalRooms;
        return this;
    }

    /**
     * Its name there.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public ChannelListing name(String name) {
        this.name = name;
        return this;
    }
}
