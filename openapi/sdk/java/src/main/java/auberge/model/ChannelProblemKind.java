// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * The kind of a problem of a message.
 */
public enum ChannelProblemKind {
    UNMAPPED_ROOM("unmapped_room"),
    CURRENCY("currency"),
    CLASH("clash"),
    RESEMBLES_IMPORT("resembles_import"),
    REQUESTED("requested"),
    NOT_UNDERSTOOD("not_understood"),
    INVALID("invalid"),
    /** A value that this version of the package does not know. */
    @JsonEnumDefaultValue UNKNOWN("unknown");

    private final String value;

    ChannelProblemKind(String value) {
        this.value = value;
    }

    /** Returns the value as it is sent. */
    @JsonValue
    @Override
    public String toString() {
        return value;
    }
}
