// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * The bank of a server: its {@code sandbox}, Stripe in {@code test} or {@code live} mode, or {@code none} if guests pay at the hotel.
 */
public enum PaymentsPaymentMode {
    SANDBOX("sandbox"),
    TEST("test"),
    LIVE("live"),
    NONE("none"),
    /** A value that this version of the package does not know. */
    @JsonEnumDefaultValue UNKNOWN("unknown");

    private final String value;

    PaymentsPaymentMode(String value) {
        this.value = value;
    }

    /** Returns the value as it is sent. */
    @JsonValue
    @Override
    public String toString() {
        return value;
    }
}
