// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Who receives the invoice. Receipts show it too.
 */
public final class InvoiceAddress {
    @JsonProperty("address") private String address;

    @JsonProperty("name") private String name;

    @JsonProperty("vat_id") private String vatId;

    /**
     * Street, city and country, on one line or several.
     */
    public String address() {
        return address;
    }

    /** Sets {@link #address()}. */
    public InvoiceAddress address(String address) {
        this.address = address;
        return this;
    }

    /**
     * The company or person.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public InvoiceAddress name(String name) {
        this.name = name;
        return this;
    }

    /**
     * The VAT identification number.
     */
    public String vatId() {
        return vatId;
    }

    /** Sets {@link #vatId()}. */
    public InvoiceAddress vatId(String vatId) {
        this.vatId = vatId;
        return this;
    }
}
