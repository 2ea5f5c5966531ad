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
     * Opaque: pass it on unchanged. Its content is no part of the API, and can change with any release.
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
