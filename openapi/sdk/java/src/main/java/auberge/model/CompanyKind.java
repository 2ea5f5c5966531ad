// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * The kind of a company. It is a label: all kinds have the same terms. A {@code portal} is made with its first
 * booking.
 */
public enum CompanyKind {
    COMPANY("company"),
    AGENT("agent"),
    TOUR_OPERATOR("tour_operator"),
    PORTAL("portal"),
    /** A value that this version of the package does not know. */
    @JsonEnumDefaultValue UNKNOWN("unknown");

    private final String value;

    CompanyKind(String value) {
        this.value = value;
    }

    /** Returns the value as it is sent. */
    @JsonValue
    @Override
    public String toString() {
        return value;
    }
}
