// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A rate of a room at the channel manager.
 */
public final class ChannelListingRate {
    @JsonProperty("external_id") private String externalId;

    @JsonProperty("guest_count") private Integer guestCount;

    @JsonProperty("name") private String name;

    /**
     * Its id within the room.
     */
    public String externalId() {
        return externalId;
    }

    /** Sets {@link #externalId()}. */
    public ChannelListingRate externalId(String externalId) {
        this.externalId = externalId;
        return this;
    }

    /**
     * Its price is for up to so many guests. Absent: for as many as the room sleeps.
     */
    public Integer guestCount() {
        return guestCount;
    }

    /** Sets {@link #guestCount()}. */
    public ChannelListingRate guestCount(int guestCount) {
        this.guestCount = guestCount;
        return this;
    }

    /**
     * Its name there.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public ChannelListingRate name(String name) {
        this.name = name;
        return this;
    }
}
