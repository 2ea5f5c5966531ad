// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The details that the guest register has of each person besides the names, and how long it keeps them. A detail
 * that is asked for is required, and one that is not asked for is not stored.
 */
public final class RegisterSettings {
    @JsonProperty("asks_address") private Boolean asksAddress;

    @JsonProperty("asks_birth_date") private Boolean asksBirthDate;

    @JsonProperty("asks_document") private Boolean asksDocument;

    @JsonProperty("asks_nationality") private Boolean asksNationality;

    @JsonProperty("outlives_erasure") private Boolean outlivesErasure;

    @JsonProperty("retention_months") private Integer retentionMonths;

    /**
     * Whether it asks for the home address.
     */
    public Boolean asksAddress() {
        return asksAddress;
    }

    /** Sets {@link #asksAddress()}. */
    public RegisterSettings asksAddress(boolean asksAddress) {
        this.asksAddress = asksAddress;
        return this;
    }

    /**
     * Whether it asks for the date of birth.
     */
    public Boolean asksBirthDate() {
        return asksBirthDate;
    }

    /** Sets {@link #asksBirthDate()}. */
    public RegisterSettings asksBirthDate(boolean asksBirthDate) {
        this.asksBirthDate = asksBirthDate;
        return this;
    }

    /**
     * Whether it asks for an identity document: of each adult, or without dates of birth, of the first person in a
     * room.
     */
    public Boolean asksDocument() {
        return asksDocument;
    }

    /** Sets {@link #asksDocument()}. */
    public RegisterSettings asksDocument(boolean asksDocument) {
        this.asksDocument = asksDocument;
        return this;
    }

    /**
     * Whether it asks for the nationality.
     */
    public Boolean asksNationality() {
        return asksNationality;
    }

    /** Sets {@link #asksNationality()}. */
    public RegisterSettings asksNationality(boolean asksNationality) {
        this.asksNationality = asksNationality;
        return this;
    }

    /**
     * Whether entries stay for these months even if the guest's data is erased on request.
     */
    public Boolean outlivesErasure() {
        return outlivesErasure;
    }

    /** Sets {@link #outlivesErasure()}. */
    public RegisterSettings outlivesErasure(boolean outlivesErasure) {
        this.outlivesErasure = outlivesErasure;
        return this;
    }

    /**
     * Entries are removed so many months after the departure. A change also applies to existing ones, within a day.
     */
    public Integer retentionMonths() {
        return retentionMonths;
    }

    /** Sets {@link #retentionMonths()}. */
    public RegisterSettings retentionMonths(int retentionMonths) {
        this.retentionMonths = retentionMonths;
        return this;
    }
}
