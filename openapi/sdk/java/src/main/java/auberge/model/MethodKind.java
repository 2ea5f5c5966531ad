// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * The account of a method's money: a {@code clearing} account of its own, the {@code cash} book, or the liability for gift
 * vouchers ({@code voucher}).
 */
public enum MethodKind {
    CLEARING("clearing"),
    CASH("cash"),
    VOUCHER("voucher"),
    /** A value that this version of the package does not know. */
    @JsonEnumDefaultValue UNKNOWN("unknown");

    private final String value;

    MethodKind(String value) {
        this.value = value;
    }

    /** Returns the value as it is sent. */
    @JsonValue
    @Override
    public String toString() {
        return value;
    }
}
