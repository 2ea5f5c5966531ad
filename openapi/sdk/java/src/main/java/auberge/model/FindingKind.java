// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * The kind of difference.
 */
public enum FindingKind {
    PAYMENT_LOST("payment_lost"),
    RESERVATION_DIFFERS("reservation_differs"),
    PAYMENT_MISSING("payment_missing"),
    CHARGED_TWICE("charged_twice"),
    BOOKING_LOST("booking_lost"),
    CANCELLATION_LOST("cancellation_lost"),
    CHANGE_LOST("change_lost"),
    /** A value that this version of the package does not know. */
    @JsonEnumDefaultValue UNKNOWN("unknown");

    private final String value;

    FindingKind(String value) {
        this.value = value;
    }

    /** Returns the value as it is sent. */
    @JsonValue
    @Override
    public String toString() {
        return value;
    }
}
