// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * A table of a report.
 */
public enum ReportTable {
    OVERVIEW("overview"),
    ROOM_TYPES("room_types"),
    SOURCES("sources"),
    TAXES("taxes"),
    TOURIST_TAXES("tourist_taxes"),
    PAYMENTS("payments"),
    COUNTRIES("countries"),
    DAYS("days"),
    /** A value that this version of the package does not know. */
    @JsonEnumDefaultValue UNKNOWN("unknown");

    private final String value;

    ReportTable(String value) {
        this.value = value;
    }

    /** Returns the value as it is sent. */
    @JsonValue
    @Override
    public String toString() {
        return value;
    }
}
