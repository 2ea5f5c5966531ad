// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * The kind of a payer: the person who has booked, the guest of a room, or a company.
 */
public enum PayerKind {
    BOOKER("booker"),
    GUEST("guest"),
    COMPANY("company"),
    /** A value that this version of the package does not know. */
    @JsonEnumDefaultValue UNKNOWN("unknown");

    private final String value;

    PayerKind(String value) {
        this.value = value;
    }

    /** Returns the value as it is sent. */
    @JsonValue
    @Override
    public String toString() {
        return value;
    }
}
