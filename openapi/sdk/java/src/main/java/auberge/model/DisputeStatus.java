// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * The status of a dispute.
 */
public enum DisputeStatus {
    NEEDS_RESPONSE("needs_response"),
    UNDER_REVIEW("under_review"),
    WON("won"),
    LOST("lost"),
    CLOSED("closed"),
    /** A value that this version of the package does not know. */
    @JsonEnumDefaultValue UNKNOWN("unknown");

    private final String value;

    DisputeStatus(String value) {
        this.value = value;
    }

    /** Returns the value as it is sent. */
    @JsonValue
    @Override
    public String toString() {
        return value;
    }
}
