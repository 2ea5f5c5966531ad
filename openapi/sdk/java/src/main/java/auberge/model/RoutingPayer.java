// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Who pays new charges. A {@code guest} is the guest of each charge's stay.
 */
public final class RoutingPayer {
    @JsonProperty("company_id") private String companyId;

    @JsonProperty("kind") private PayerKind kind;

    /**
     * Of a {@code company}.
     */
    public String companyId() {
        return companyId;
    }

    /** Sets {@link #companyId()}. */
    public RoutingPayer companyId(String companyId) {
        this.companyId = companyId;
        return this;
    }

    /**
     * The lines of a {@code company} go to its account, and are no part of the reservation's balance.
     */
    public PayerKind kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public RoutingPayer kind(PayerKind kind) {
        this.kind = kind;
        return this;
    }
}
