// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * The kind of an entry that staff makes: {@code cash_in} is the opening float or other cash from the safe, {@code cash_out}
 * goes to the safe or the bank, a {@code payout} is an expense, and a {@code tip_payout} gives tips to staff. A {@code count}
 * states the cash in the drawer.
 */
public enum ManualCashKind {
    CASH_IN("cash_in"),
    CASH_OUT("cash_out"),
    PAYOUT("payout"),
    TIP_PAYOUT("tip_payout"),
    COUNT("count"),
    /** A value that this version of the package does not know. */
    @JsonEnumDefaultValue UNKNOWN("unknown");

    private final String value;

    ManualCashKind(String value) {
        this.value = value;
    }

    /** Returns the value as it is sent. */
    @JsonValue
    @Override
    public String toString() {
        return value;
    }
}
