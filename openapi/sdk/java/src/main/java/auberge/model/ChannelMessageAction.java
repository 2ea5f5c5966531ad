// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * A way to resolve a message.
 */
public enum ChannelMessageAction {
    DISMISS("dismiss"),
    KEEP_DESK("keep_desk"),
    TAKE_CHANNEL("take_channel"),
    SAME_BOOKING("same_booking"),
    OTHER_BOOKING("other_booking"),
    /** A value that this version of the package does not know. */
    @JsonEnumDefaultValue UNKNOWN("unknown");

    private final String value;

    ChannelMessageAction(String value) {
        this.value = value;
    }

    /** Returns the value as it is sent. */
    @JsonValue
    @Override
    public String toString() {
        return value;
    }
}
