// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The room types and rate plans that a property at the channel manager sells.
 */
public final class ChannelMapping {
    @JsonProperty("external_id") private String externalId;

    @JsonProperty("rooms") private List<ChannelRoomMapping> rooms;

    /**
     * One of the connection's {@code listings}.
     */
    public String externalId() {
        return externalId;
    }

    /** Sets {@link #externalId()}. */
    public ChannelMapping externalId(String externalId) {
        this.externalId = externalId;
        return this;
    }

    /**
     * Each room at most once. Rooms with the same room type share its free rooms, and the first ones are offered
     * first.
     */
    public List<ChannelRoomMapping> rooms() {
        return rooms;
    }

    /** Sets {@link #rooms()}. */
    public ChannelMapping rooms(List<ChannelRoomMapping> rooms) {
        this.rooms = rooms;
        return this;
    }
}
