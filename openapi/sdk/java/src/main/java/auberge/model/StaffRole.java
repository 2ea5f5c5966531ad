// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * The role of a member of staff at a hotel.
 */
public enum StaffRole {
    MANAGER("manager"),
    RECEPTIONIST("receptionist"),
    REVENUE_MANAGER("revenue_manager"),
    HOUSEKEEPER("housekeeper"),
    /** A value that this version of the package does not know. */
    @JsonEnumDefaultValue UNKNOWN("unknown");

    private final String value;

    StaffRole(String value) {
        this.value = value;
    }

    /** Returns the value as it is sent. */
    @JsonValue
    @Override
    public String toString() {
        return value;
    }
}
