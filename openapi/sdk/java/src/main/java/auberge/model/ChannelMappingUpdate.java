// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Changes. Absent members are unchanged.
 */
public final class ChannelMappingUpdate {
    @JsonProperty("external_id") private String externalId;

    @JsonProperty("room_mappings") private List<ChannelRoomMapping> roomMappings;

    /**
     * One of the connection's {@code listings}.
     */
    public ChannelMappingUpdate externalId(String externalId) {
        this.externalId = externalId;
        return this;
    }

    /**
     * Each room at most once. Rooms with the same room type share its free rooms, and the first ones are offered
     * first.
     */
    public ChannelMappingUpdate roomMappings(List<ChannelRoomMapping> roomMappings) {
        this.roomMappings = roomMappings;
        return this;
    }
}
