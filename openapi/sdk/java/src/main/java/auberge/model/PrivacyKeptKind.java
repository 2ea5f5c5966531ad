// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * The kind of data that an erasure leaves.
 */
public enum PrivacyKeptKind {
    DOCUMENTS("documents"),
    REGISTER("register"),
    OTHER_BOOKING("other_booking"),
    COMPANY("company"),
    GUEST_RECORD("guest_record"),
    REFERENCES("references"),
    AMOUNTS("amounts"),
    BACKUPS("backups"),
    /** A value that this version of the package does not know. */
    @JsonEnumDefaultValue UNKNOWN("unknown");

    private final String value;

    PrivacyKeptKind(String value) {
        this.value = value;
    }

    /** Returns the value as it is sent. */
    @JsonValue
    @Override
    public String toString() {
        return value;
    }
}
