// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * An offer to book together with others.
 */
public final class StayCreate {
    @JsonProperty("guest_name") private String guestName;

    @JsonProperty("offer") private String offer;

    /**
     * Who sleeps in its room, or in the first of its rooms.
     */
    public String guestName() {
        return guestName;
    }

    /** Sets {@link #guestName()}. */
    public StayCreate guestName(String guestName) {
        this.guestName = guestName;
        return this;
    }

    /**
     * The sealed offer.
     */
    public String offer() {
        return offer;
    }

    /** Sets {@link #offer()}. */
    public StayCreate offer(String offer) {
        this.offer = offer;
        return this;
    }
}
