// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * The subject of a line.
 */
public enum FolioLineKind {
    ROOM_NIGHT("room_night"),
    EXTRA("extra"),
    TAX("tax"),
    FEE("fee"),
    DISCOUNT("discount"),
    PAYMENT("payment"),
    REFUND("refund"),
    INCIDENTAL("incidental"),
    PAID_ELSEWHERE("paid_elsewhere"),
    CHARGEBACK("chargeback"),
    WRITE_OFF("write_off"),
    SHARE("share"),
    /** A value that this version of the package does not know. */
    @JsonEnumDefaultValue UNKNOWN("unknown");

    private final String value;

    FolioLineKind(String value) {
        this.value = value;
    }

    /** Returns the value as it is sent. */
    @JsonValue
    @Override
    public String toString() {
        return value;
    }
}
