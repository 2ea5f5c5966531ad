// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * A person in the guest register. The hotel's {@code guest_register} decides which details are required; the others
 * are not stored.
 */
public final class RegisteredPerson {
    @JsonProperty("birth_place") private String birthPlace;

    @JsonProperty("born_on") private LocalDate bornOn;

    @JsonProperty("family_name") private String familyName;

    @JsonProperty("given_name") private String givenName;

    @JsonProperty("home") private PostalAddress home;

    @JsonProperty("identity_document") private IdentityDocument identityDocument;

    @JsonProperty("nationality") private String nationality;

    @JsonProperty("second_family_name") private String secondFamilyName;

    @JsonProperty("sex") private Sex sex;

    /**
     * The town of birth, with its province or its country.
     */
    public String birthPlace() {
        return birthPlace;
    }

    /** Sets {@link #birthPlace()}. */
    public RegisteredPerson birthPlace(String birthPlace) {
        this.birthPlace = birthPlace;
        return this;
    }

    /**
     * The date of birth.
     */
    public LocalDate bornOn() {
        return bornOn;
    }

    /** Sets {@link #bornOn()}. */
    public RegisteredPerson bornOn(LocalDate bornOn) {
        this.bornOn = bornOn;
        return this;
    }

    /**
     * All family names, or the first if there is a {@code second_family_name}.
     */
    public String familyName() {
        return familyName;
    }

    /** Sets {@link #familyName()}. */
    public RegisteredPerson familyName(String familyName) {
        this.familyName = familyName;
        return this;
    }

    /**
     * All given names. Empty for a person with one name, which is the {@code family_name}.
     */
    public String givenName() {
        return givenName;
    }

    /** Sets {@link #givenName()}. */
    public RegisteredPerson givenName(String givenName) {
        this.givenName = givenName;
        return this;
    }

    /**
     * The home address. Absent: that of the first person.
     */
    public PostalAddress home() {
        return home;
    }

    /** Sets {@link #home()}. */
    public RegisteredPerson home(PostalAddress home) {
        this.home = home;
        return this;
    }

    /**
     * A passport or a similar document.
     */
    public IdentityDocument identityDocument() {
        return identityDocument;
    }

    /** Sets {@link #identityDocument()}. */
    public RegisteredPerson identityDocument(IdentityDocument identityDocument) {
        this.identityDocument = identityDocument;
        return this;
    }

    /**
     * The country of the nationality, as a code of ISO 3166-1 alpha-2.
     */
    public String nationality() {
        return nationality;
    }

    /** Sets {@link #nationality()}. */
    public RegisteredPerson nationality(String nationality) {
        this.nationality = nationality;
        return this;
    }

    /**
     * The second family name, as in Spain.
     */
    public String secondFamilyName() {
        return secondFamilyName;
    }

    /** Sets {@link #secondFamilyName()}. */
    public RegisteredPerson secondFamilyName(String secondFamilyName) {
        this.secondFamilyName = secondFamilyName;
        return this;
    }

    /**
     * A person's sex, as in their document. Passports show {@code unspecified} as X.
     */
    public Sex sex() {
        return sex;
    }

    /** Sets {@link #sex()}. */
    public RegisteredPerson sex(Sex sex) {
        this.sex = sex;
        return this;
    }
}
