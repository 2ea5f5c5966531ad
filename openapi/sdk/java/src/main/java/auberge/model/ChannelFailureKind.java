// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * The cause of a failure. {@code code_refused}, {@code unauthorized} and {@code missing_scopes} need a new invite code.
 */
public enum ChannelFailureKind {
    CODE_REFUSED("code_refused"),
    UNAUTHORIZED("unauthorized"),
    MISSING_SCOPES("missing_scopes"),
    UNREACHABLE("unreachable"),
    OUT_OF_CREDITS("out_of_credits"),
    REJECTED("rejected"),
    MAPPING_OUTDATED("mapping_outdated"),
    INTERNAL("internal"),
    /** A value that this version of the package does not know. */
    @JsonEnumDefaultValue UNKNOWN("unknown");

    private final String value;

    ChannelFailureKind(String value) {
        this.value = value;
    }

    /** Returns the value as it is sent. */
    @JsonValue
    @Override
    public String toString() {
        return value;
    }
}
