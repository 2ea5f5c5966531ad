// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Optional;

/**
 * A change to one room.
 */
public final class StayUpdate {
    @JsonProperty("guest_name") private Optional<String> guestName;

    @JsonProperty("id") private String id;

    /**
     * Who sleeps there; null removes the name.
     */
    public StayUpdate guestName(String guestName) {
        this.guestName = Optional.ofNullable(guestName);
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
