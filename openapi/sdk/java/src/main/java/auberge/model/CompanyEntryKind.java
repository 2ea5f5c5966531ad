// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * The kind of an entry. A {@code refund} pays out credit. A {@code credit_note} cancels an invoice, a {@code reversal} a payment,
 * a {@code refund_reversal} a refund, a {@code write_off_reversal} a write-off, and a {@code settlement_reversal} a settlement.
 */
public enum CompanyEntryKind {
    INVOICE("invoice"),
    CREDIT_NOTE("credit_note"),
    PAYMENT("payment"),
    REVERSAL("reversal"),
    REFUND("refund"),
    REFUND_REVERSAL("refund_reversal"),
    WRITE_OFF("write_off"),
    WRITE_OFF_REVERSAL("write_off_reversal"),
    SETTLEMENT("settlement"),
    SETTLEMENT_REVERSAL("settlement_reversal"),
    /** A value that this version of the package does not know. */
    @JsonEnumDefaultValue UNKNOWN("unknown");

    private final String value;

    CompanyEntryKind(String value) {
        this.value = value;
    }

    /** Returns the value as it is sent. */
    @JsonValue
    @Override
    public String toString() {
        return value;
    }
}
