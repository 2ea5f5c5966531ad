// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Changes. Absent members are unchanged.
 */
public final class RegisterSettingsUpdate {
    @JsonProperty("asks_address") private Boolean asksAddress;

    @JsonProperty("asks_birth_date") private Boolean asksBirthDate;

    @JsonProperty("asks_birth_place") private Boolean asksBirthPlace;

    @JsonProperty("asks_document") private Boolean asksDocument;

    @JsonProperty("asks_issue_place") private Boolean asksIssuePlace;

    @JsonProperty("asks_nationality") private Boolean asksNationality;

    @JsonProperty("asks_second_family_name") private Boolean asksSecondFamilyName;

    @JsonProperty("asks_sex") private Boolean asksSex;

    @JsonProperty("asks_support_number") private Boolean asksSupportNumber;

    @JsonProperty("first_document_only") private Boolean firstDocumentOnly;

    @JsonProperty("outlives_erasure") private Boolean outlivesErasure;

    @JsonProperty("retention_months") private Integer retentionMonths;

    /**
     * Whether it asks for the home address.
     */
    public RegisterSettingsUpdate asksAddress(boolean asksAddress) {
        this.asksAddress = asksAddress;
        return this;
    }

    /**
     * Whether it asks for the date of birth.
     */
    public RegisterSettingsUpdate asksBirthDate(boolean asksBirthDate) {
        this.asksBirthDate = asksBirthDate;
        return this;
    }

    /**
     * Whether it asks for the place of birth.
     */
    public RegisterSettingsUpdate asksBirthPlace(boolean asksBirthPlace) {
        this.asksBirthPlace = asksBirthPlace;
        return this;
    }

    /**
     * Whether it asks for an identity document: of each adult, or without dates of birth, of the first person in a
     * room.
     */
    public RegisterSettingsUpdate asksDocument(boolean asksDocument) {
        this.asksDocument = asksDocument;
        return this;
    }

    /**
     * Whether it asks where a document was issued.
     */
    public RegisterSettingsUpdate asksIssuePlace(boolean asksIssuePlace) {
        this.asksIssuePlace = asksIssuePlace;
        return this;
    }

    /**
     * Whether it asks for the nationality.
     */
    public RegisterSettingsUpdate asksNationality(boolean asksNationality) {
        this.asksNationality = asksNationality;
        return this;
    }

    /**
     * Whether it asks for a second family name, as in Spain. It is never required, because many people have none.
     */
    public RegisterSettingsUpdate asksSecondFamilyName(boolean asksSecondFamilyName) {
        this.asksSecondFamilyName = asksSecondFamilyName;
        return this;
    }

    /**
     * Whether it asks for the sex.
     */
    public RegisterSettingsUpdate asksSex(boolean asksSex) {
        this.asksSex = asksSex;
        return this;
    }

    /**
     * Whether it asks for a document's support number. It is required only for Spanish identity cards and residence
     * permits.
     */
    public RegisterSettingsUpdate asksSupportNumber(boolean asksSupportNumber) {
        this.asksSupportNumber = asksSupportNumber;
        return this;
    }

    /**
     * Whether only the first person in a room needs a document, as the head of a party in Italy.
     */
    public RegisterSettingsUpdate firstDocumentOnly(boolean firstDocumentOnly) {
        this.firstDocumentOnly = firstDocumentOnly;
        return this;
    }

    /**
     * Whether entries stay for these months even if the guest's data is erased on request.
     */
    public RegisterSettingsUpdate outlivesErasure(boolean outlivesErasure) {
        this.outlivesErasure = outlivesErasure;
        return this;
    }

    /**
     * Entries are removed so many months after the departure. A change also applies to existing ones, within a day.
     */
    public RegisterSettingsUpdate retentionMonths(int retentionMonths) {
        this.retentionMonths = retentionMonths;
        return this;
    }
}
