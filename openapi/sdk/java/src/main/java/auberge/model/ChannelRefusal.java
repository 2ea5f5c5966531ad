// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * A value that the channel manager does not accept. It is written again after growing pauses, and in each
 * comparison.
 */
public enum ChannelRefusal {
    FEWER_ROOMS("fewer_rooms"),
    MORE_ROOMS("more_rooms"),
    RESTRICTIONS("restrictions"),
    OTHER_PRICE("other_price"),
    PRICE_KEPT("price_kept"),
    /** A value that this version of the package does not know. */
    @JsonEnumDefaultValue UNKNOWN("unknown");

    private final String value;

    ChannelRefusal(String value) {
        this.value = value;
    }

    /** Returns the value as it is sent. */
    @JsonValue
    @Override
    public String toString() {
        return value;
    }
}
