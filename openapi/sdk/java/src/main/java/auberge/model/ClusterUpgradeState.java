// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * The state of an upgrade.
 */
public enum ClusterUpgradeState {
    NONE("none"),
    SETTING_BARRIERS("setting_barriers"),
    WAITING_FOR_RESTARTS("waiting_for_restarts"),
    MIGRATING("migrating"),
    FAILED("failed"),
    /** A value that this version of the package does not know. */
    @JsonEnumDefaultValue UNKNOWN("unknown");

    private final String value;

    ClusterUpgradeState(String value) {
        this.value = value;
    }

    /** Returns the value as it is sent. */
    @JsonValue
    @Override
    public String toString() {
        return value;
    }
}
