// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Who pays.
 */
public final class Payer {
    @JsonProperty("company_id") private String companyId;

    @JsonProperty("kind") private PayerKind kind;

    @JsonProperty("stay_id") private String stayId;

    /**
     * Of a {@code company}.
     */
    public String companyId() {
        return companyId;
    }

    /** Sets {@link #companyId()}. */
    public Payer companyId(String companyId) {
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
    public Payer kind(PayerKind kind) {
        this.kind = kind;
        return this;
    }

    /**
     * Of a {@code guest}: the stay.
     */
    public String stayId() {
        return stayId;
    }

    /** Sets {@link #stayId()}. */
    public Payer stayId(String stayId) {
        this.stayId = stayId;
        return this;
    }
}
