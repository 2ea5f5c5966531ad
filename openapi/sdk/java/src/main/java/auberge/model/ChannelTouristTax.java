// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * Who collects the tourist tax of a portal's reservation.
 */
public enum ChannelTouristTax {
    AS_CONFIGURED("as_configured"),
    IN_TOTAL("in_total"),
    AT_HOTEL("at_hotel"),
    REMITTED_BY_CHANNEL("remitted_by_channel"),
    /** A value that this version of the package does not know. */
    @JsonEnumDefaultValue UNKNOWN("unknown");

    private final String value;

    ChannelTouristTax(String value) {
        this.value = value;
    }

    /** Returns the value as it is sent. */
    @JsonValue
    @Override
    public String toString() {
        return value;
    }
}
