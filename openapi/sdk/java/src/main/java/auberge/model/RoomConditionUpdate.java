// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A room's new condition.
 */
public final class RoomConditionUpdate {
    @JsonProperty("condition") private RoomCondition condition;

    /**
     * The housekeeping state of a room.
     */
    public RoomConditionUpdate condition(RoomCondition condition) {
        this.condition = condition;
        return this;
    }
}
