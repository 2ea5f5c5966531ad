// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * The dates of a reservation that a filter applies to.
 */
public enum BookingDateType {
    ARRIVAL("arrival"),
    STAY("stay"),
    BOOKING("booking"),
    /** A value that this version of the package does not know. */
    @JsonEnumDefaultValue UNKNOWN("unknown");

    private final String value;

    BookingDateType(String value) {
        this.value = value;
    }

    /** Returns the value as it is sent. */
    @JsonValue
    @Override
    public String toString() {
        return value;
    }
}
