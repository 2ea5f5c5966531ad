// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * An amount of a reservation from a portal or a former system: the {@code fee} for the portal's rooms that were given
 * up, the amount that it has {@code collected}, its {@code commission}, the money that was {@code paid} at the channel manager or
 * {@code paid_before} in a former system, or the part of that which the hotel has paid back.
 */
public enum ExternalAmountKind {
    FEE("fee"),
    COLLECTED("collected"),
    COMMISSION("commission"),
    PAID_BEFORE("paid_before"),
    PAID_BACK_IN_CASH("paid_back_in_cash"),
    PAID_BACK_BY_TRANSFER("paid_back_by_transfer"),
    PAID("paid"),
    /** A value that this version of the package does not know. */
    @JsonEnumDefaultValue UNKNOWN("unknown");

    private final String value;

    ExternalAmountKind(String value) {
        this.value = value;
    }

    /** Returns the value as it is sent. */
    @JsonValue
    @Override
    public String toString() {
        return value;
    }
}
