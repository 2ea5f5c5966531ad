// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * How a payment is made: by {@code card} through the bank, or to the hotel directly.
 */
public enum PaymentMethodCode {
    CARD("card"),
    CASH("cash"),
    CARD_TERMINAL("card_terminal"),
    BANK_TRANSFER("bank_transfer"),
    /** A value that this version of the package does not know. */
    @JsonEnumDefaultValue UNKNOWN("unknown");

    private final String value;

    PaymentMethodCode(String value) {
        this.value = value;
    }

    /** Returns the value as it is sent. */
    @JsonValue
    @Override
    public String toString() {
        return value;
    }
}
