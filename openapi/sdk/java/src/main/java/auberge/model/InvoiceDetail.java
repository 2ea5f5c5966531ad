// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * A detail that an invoice needs: the hotel's {@code vat_id}, the address of its buyer, or the hotel's {@code taxes} or
 * {@code without_vat}.
 */
public enum InvoiceDetail {
    HOTEL_VAT_ID("hotel_vat_id"),
    BUYER_ADDRESS("buyer_address"),
    HOTEL_TAXES("hotel_taxes"),
    /** A value that this version of the package does not know. */
    @JsonEnumDefaultValue UNKNOWN("unknown");

    private final String value;

    InvoiceDetail(String value) {
        this.value = value;
    }

    /** Returns the value as it is sent. */
    @JsonValue
    @Override
    public String toString() {
        return value;
    }
}
