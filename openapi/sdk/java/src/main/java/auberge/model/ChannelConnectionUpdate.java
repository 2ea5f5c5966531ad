// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Changes. Absent members are unchanged.
 */
public final class ChannelConnectionUpdate {
    @JsonProperty("active") private Boolean active;

    @JsonProperty("mapping") private ChannelMappingUpdate mapping;

    /**
     * Whether the connection is on. While it is off, the channel manager keeps selling with its last values.
     */
    public ChannelConnectionUpdate active(boolean active) {
        this.active = active;
        return this;
    }

    /**
     * The listing and its rooms. The listing changes only while the connection is off.
     */
    public ChannelConnectionUpdate mapping(ChannelMappingUpdate mapping) {
        this.mapping = mapping;
        return this;
    }
}
