// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The open items of one company.
 */
public final class CompanyReceivables {
    @JsonProperty("ages") private OpenAmounts ages;

    @JsonProperty("company_id") private String companyId;

    @JsonProperty("name") private String name;

    /**
     * Its open items by age.
     */
    public OpenAmounts ages() {
        return ages;
    }

    /** Sets {@link #ages()}. */
    public CompanyReceivables ages(OpenAmounts ages) {
        this.ages = ages;
        return this;
    }

    /**
     * The company.
     */
    public String companyId() {
        return companyId;
    }

    /** Sets {@link #companyId()}. */
    public CompanyReceivables companyId(String companyId) {
        this.companyId = companyId;
        return this;
    }

    /**
     * Its name.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public CompanyReceivables name(String name) {
        this.name = name;
        return this;
    }
}
