// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The person whose data is meant: either {@code email} or {@code guest_id}.
 */
public final class PrivacyRequest {
    @JsonProperty("all") private Boolean all;

    @JsonProperty("email") private String email;

    @JsonProperty("guest_id") private String guestId;

    @JsonProperty("name") private String name;

    /**
     * With {@code email}: all people who use the address
     */
    public Boolean all() {
        return all;
    }

    /** Sets {@link #all()}. */
    public PrivacyRequest all(boolean all) {
        this.all = all;
        return this;
    }

    /**
     * The email address, regardless of case
     */
    public String email() {
        return email;
    }

    /** Sets {@link #email()}. */
    public PrivacyRequest email(String email) {
        this.email = email;
        return this;
    }

    /**
     * The guest's record at one hotel. It reaches the reservations that the guest has made there, and the guest's
     * rooms in those of others, but no account. Or the id of a person in the guest register, from {@code listGuests} with
     * {@code in_register}
     */
    public String guestId() {
        return guestId;
    }

    /** Sets {@link #guestId()}. */
    public PrivacyRequest guestId(String guestId) {
        this.guestId = guestId;
        return this;
    }

    /**
     * With {@code email}: only the person with this name, among several who use the address. It reaches no account
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public PrivacyRequest name(String name) {
        this.name = name;
        return this;
    }
}
