// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * The kind of a warning.
 */
public enum ReservationWarningCode {
    NO_ROOM("no_room"),
    ROOM_OCCUPIED("room_occupied"),
    ROOM_DIRTY("room_dirty"),
    OPEN_BALANCE("open_balance"),
    OVERBOOKED("overbooked"),
    OLD_REVISION("old_revision"),
    NOT_APPLIED("not_applied"),
    /** A value that this version of the package does not know. */
    @JsonEnumDefaultValue UNKNOWN("unknown");

    private final String value;

    ReservationWarningCode(String value) {
        this.value = value;
    }

    /** Returns the value as it is sent. */
    @JsonValue
    @Override
    public String toString() {
        return value;
    }
}
