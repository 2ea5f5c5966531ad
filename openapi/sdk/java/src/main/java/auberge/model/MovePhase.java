// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * The phase of a move. The last three are final.
 */
public enum MovePhase {
    ADDING("adding"),
    CATCHING_UP("catching_up"),
    SWITCHING("switching"),
    REMOVING("removing"),
    DONE("done"),
    FAILED("failed"),
    CANCELLED("cancelled"),
    /** A value that this version of the package does not know. */
    @JsonEnumDefaultValue UNKNOWN("unknown");

    private final String value;

    MovePhase(String value) {
        this.value = value;
    }

    /** Returns the value as it is sent. */
    @JsonValue
    @Override
    public String toString() {
        return value;
    }
}
