// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Optional;

/**
 * Changes. Absent members are unchanged.
 */
public final class InvoiceAddressUpdate {
    @JsonProperty("address") private String address;

    @JsonProperty("name") private String name;

    @JsonProperty("vat_id") private Optional<String> vatId;

    /**
     * Street, city and country, on one line or several.
     */
    public InvoiceAddressUpdate address(String address) {
        this.address = address;
        return this;
    }

    /**
     * The company or person.
     */
    public InvoiceAddressUpdate name(String name) {
        this.name = name;
        return this;
    }

    /**
     * The VAT identification number.
     */
    public InvoiceAddressUpdate vatId(String vatId) {
        this.vatId = Optional.ofNullable(vatId);
        return this;
    }
}
