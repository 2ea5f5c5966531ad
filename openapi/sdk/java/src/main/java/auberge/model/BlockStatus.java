// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * Only a {@code definite} block takes rooms off sale. A {@code cancelled} one takes no bookings.
 */
public enum BlockStatus {
    TENTATIVE("tentative"),
    DEFINITE("definite"),
    CANCELLED("cancelled"),
    /** A value that this version of the package does not know. */
    @JsonEnumDefaultValue UNKNOWN("unknown");

    private final String value;

    BlockStatus(String value) {
        this.value = value;
    }

    /** Returns the value as it is sent. */
    @JsonValue
    @Override
    public String toString() {
        return value;
    }
}
