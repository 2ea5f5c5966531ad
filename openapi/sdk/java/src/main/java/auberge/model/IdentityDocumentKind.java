// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * The kind of an identity document.
 */
public enum IdentityDocumentKind {
    PASSPORT("passport"),
    ID_CARD("id_card"),
    RESIDENCE_PERMIT("residence_permit"),
    DRIVING_LICENCE("driving_licence"),
    OTHER("other"),
    /** A value that this version of the package does not know. */
    @JsonEnumDefaultValue UNKNOWN("unknown");

    private final String value;

    IdentityDocumentKind(String value) {
        this.value = value;
    }

    /** Returns the value as it is sent. */
    @JsonValue
    @Override
    public String toString() {
        return value;
    }
}
