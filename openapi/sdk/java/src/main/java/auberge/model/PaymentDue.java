// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * The payment that is due when booking: the total, a deposit, a saved card as guarantee, or nothing.
 */
public enum PaymentDue {
    NOW("now"),
    DEPOSIT("deposit"),
    GUARANTEE("guarantee"),
    AT_HOTEL("at_hotel"),
    /** A value that this version of the package does not know. */
    @JsonEnumDefaultValue UNKNOWN("unknown");

    private final String value;

    PaymentDue(String value) {
        this.value = value;
    }

    /** Returns the value as it is sent. */
    @JsonValue
    @Override
    public String toString() {
        return value;
    }
}
