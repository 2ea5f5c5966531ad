// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A passport or a similar document.
 */
public final class IdentityDocument {
    @JsonProperty("country") private String country;

    @JsonProperty("issue_place") private String issuePlace;

    @JsonProperty("kind") private IdentityDocumentKind kind;

    @JsonProperty("number") private String number;

    @JsonProperty("support_number") private String supportNumber;

    /**
     * The country that has issued it (ISO 3166-1 alpha-2).
     */
    public String country() {
        return country;
    }

    /** Sets {@link #country()}. */
    public IdentityDocument country(String country) {
        this.country = country;
        return this;
    }

    /**
     * The place where it was issued.
     */
    public String issuePlace() {
        return issuePlace;
    }

    /** Sets {@link #issuePlace()}. */
    public IdentityDocument issuePlace(String issuePlace) {
        this.issuePlace = issuePlace;
        return this;
    }

    /**
     * The kind of an identity document.
     */
    public IdentityDocumentKind kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public IdentityDocument kind(IdentityDocumentKind kind) {
        this.kind = kind;
        return this;
    }

    /**
     * Its number. Without {@code desk:write} or {@code exports:read} at the hotel, or without a recent sign-in, it is read as
     * {@code ***} and at most its last three characters. Sending that back keeps the stored number.
     */
    public String number() {
        return number;
    }

    /** Sets {@link #number()}. */
    public IdentityDocument number(String number) {
        this.number = number;
        return this;
    }

    /**
     * The serial number of a Spanish card (número de soporte). It is masked like {@code number}.
     */
    public String supportNumber() {
        return supportNumber;
    }

    /** Sets {@link #supportNumber()}. */
    public IdentityDocument supportNumber(String supportNumber) {
        this.supportNumber = supportNumber;
        return this;
    }
}
