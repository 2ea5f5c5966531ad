// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The company of a reservation.
 */
public final class ReservationCompanyCreate {
    @JsonProperty("company_id") private String companyId;

    @JsonProperty("pays") private CompanyPays pays;

    /**
     * The company.
     */
    public String companyId() {
        return companyId;
    }

    /** Sets {@link #companyId()}. */
    public ReservationCompanyCreate companyId(String companyId) {
        this.companyId = companyId;
        return this;
    }

    /**
     * The charges that go to its account; by default as for its other reservations.
     */
    public CompanyPays pays() {
        return pays;
    }

    /** Sets {@link #pays()}. */
    public ReservationCompanyCreate pays(CompanyPays pays) {
        this.pays = pays;
        return this;
    }
}
