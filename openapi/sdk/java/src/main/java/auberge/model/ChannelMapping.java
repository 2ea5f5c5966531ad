// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The room types and rate plans that a listing at the channel manager sells.
 */
public final class ChannelMapping {
    @JsonProperty("external_id") private String externalId;

    @JsonProperty("room_mappings") private List<ChannelRoomMapping> roomMappings;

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
    public List<ChannelRoomMapping> roomMappings() {
        return roomMappings;
    }

    /** Sets {@link #roomMappings()}. */
    public ChannelMapping roomMappings(List<ChannelRoomMapping> roomMappings) {
        this.roomMappings = roomMappings;
        return this;
    }
}
