// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * The subject of a charge in an export.
 */
public enum RecordChargeKind {
    ITEM("item"),
    EXTRA("extra"),
    DISCOUNT("discount"),
    CHANGE_FEE("change_fee"),
    CANCELLATION_FEE("cancellation_fee"),
    NO_SHOW_FEE("no_show_fee"),
    EARLY_DEPARTURE_FEE("early_departure_fee"),
    TAX_WAIVER("tax_waiver"),
    WRITE_OFF("write_off"),
    /** A value that this version of the package does not know. */
    @JsonEnumDefaultValue UNKNOWN("unknown");

    private final String value;

    RecordChargeKind(String value) {
        this.value = value;
    }

    /** Returns the value as it is sent. */
    @JsonValue
    @Override
    public String toString() {
        return value;
    }
}
