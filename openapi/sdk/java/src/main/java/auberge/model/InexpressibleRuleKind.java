// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * Discounts for the length of the stay, prices of children, taxes that are added in percent or for each person,
 * or compulsory charges.
 */
public enum InexpressibleRuleKind {
    STAY_DISCOUNTS("stay_discounts"),
    CHILD_AMOUNTS("child_amounts"),
    ADDED_TAXES("added_taxes"),
    TOURIST_TAXES("tourist_taxes"),
    COMPULSORY_CHARGES("compulsory_charges"),
    /** A value that this version of the package does not know. */
    @JsonEnumDefaultValue UNKNOWN("unknown");

    private final String value;

    InexpressibleRuleKind(String value) {
        this.value = value;
    }

    /** Returns the value as it is sent. */
    @JsonValue
    @Override
    public String toString() {
        return value;
    }
}
