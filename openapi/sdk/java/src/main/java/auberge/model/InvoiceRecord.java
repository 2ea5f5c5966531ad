// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * An invoice or a credit note in an export.
 */
public final class InvoiceRecord {
    @JsonProperty("number") private String number;

    @JsonProperty("original") private String original;

    /**
     * Its number.
     */
    public String number() {
        return number;
    }

    /** Sets {@link #number()}. */
    public InvoiceRecord number(String number) {
        this.number = number;
        return this;
    }

    /**
     * The bytes from which its hash, PDF and XML are made, in Base64.
     */
    public String original() {
        return original;
    }

    /** Sets {@link #original()}. */
    public InvoiceRecord original(String original) {
        this.original = original;
        return this;
    }
}
