// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A change to one room.
 */
public final class StayUpdate {
    @JsonProperty("guest_name") private String guestName;

    @JsonProperty("id") private String id;

    /**
     * Who sleeps there. Without it, the name is removed.
     */
    public StayUpdate guestName(String guestName) {
        this.guestName = guestName;
        return this;
    }

    /**
     * The id of the stay.
     */
    public StayUpdate id(String id) {
        this.id = id;
        return this;
    }
}
