// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * The kind of a record in an export. A {@code reservation} can be an open option.
 */
public enum OriginalRecordKind {
    BOOKS("books"),
    COMPANY("company"),
    GUEST("guest"),
    BLOCK("block"),
    RESERVATION("reservation"),
    ACCOUNT_ENTRY("account_entry"),
    CASH_ENTRY("cash_entry"),
    SALE("sale"),
    /** A value that this version of the package does not know. */
    @JsonEnumDefaultValue UNKNOWN("unknown");

    private final String value;

    OriginalRecordKind(String value) {
        this.value = value;
    }

    /** Returns the value as it is sent. */
    @JsonValue
    @Override
    public String toString() {
        return value;
    }
}
