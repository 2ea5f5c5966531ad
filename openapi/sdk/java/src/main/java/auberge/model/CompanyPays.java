// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * The charges that a company pays: {@code all}; the {@code room} with its fees, its compulsory charges and the taxes in its
 * price; or {@code nothing}.
 */
public enum CompanyPays {
    ALL("all"),
    ROOM("room"),
    NOTHING("nothing"),
    /** A value that this version of the package does not know. */
    @JsonEnumDefaultValue UNKNOWN("unknown");

    private final String value;

    CompanyPays(String value) {
        this.value = value;
    }

    /** Returns the value as it is sent. */
    @JsonValue
    @Override
    public String toString() {
        return value;
    }
}
