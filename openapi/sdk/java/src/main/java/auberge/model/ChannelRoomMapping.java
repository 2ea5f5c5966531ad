// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The room type of a room at the channel manager.
 */
public final class ChannelRoomMapping {
    @JsonProperty("external_id") private String externalId;

    @JsonProperty("rates") private List<ChannelRateMapping> rates;

    @JsonProperty("room_type_id") private String roomTypeId;

    /**
     * The room at the channel manager.
     */
    public String externalId() {
        return externalId;
    }

    /** Sets {@link #externalId()}. */
    public ChannelRoomMapping externalId(String externalId) {
        this.externalId = externalId;
        return this;
    }

    /**
     * Each rate at most once. The room's other rates are closed.
     */
    public List<ChannelRateMapping> rates() {
        return rates;
    }

    /** Sets {@link #rates()}. */
    public ChannelRoomMapping rates(List<ChannelRateMapping> rates) {
        this.rates = rates;
        return this;
    }

    /**
     * The room type.
     */
    public String roomTypeId() {
        return roomTypeId;
    }

    /** Sets {@link #roomTypeId()}. */
    public ChannelRoomMapping roomTypeId(String roomTypeId) {
        this.roomTypeId = roomTypeId;
        return this;
    }
}
