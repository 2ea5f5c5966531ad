// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * The status of a stay. It is {@code expected} from the hold on, and {@code cancelled} if it was cancelled alone or with its
 * reservation, or its hold has expired.
 */
public enum StayStatus {
    EXPECTED("expected"),
    IN_HOUSE("in_house"),
    DEPARTED("departed"),
    CANCELLED("cancelled"),
    NO_SHOW("no_show"),
    /** A value that this version of the package does not know. */
    @JsonEnumDefaultValue UNKNOWN("unknown");

    private final String value;

    StayStatus(String value) {
        this.value = value;
    }

    /** Returns the value as it is sent. */
    @JsonValue
    @Override
    public String toString() {
        return value;
    }
}
