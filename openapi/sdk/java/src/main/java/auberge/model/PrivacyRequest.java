// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The person whose data is meant: either {@code email} or {@code guest_id}.
 */
public final class PrivacyRequest {
    @JsonProperty("email") private String email;

    @JsonProperty("guest_id") private String guestId;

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
     * The guest's record at one property. It reaches the reservations that the guest has made there, and the guest's
     * rooms in those of others, but no account
     */
    public String guestId() {
        return guestId;
    }

    /** Sets {@link #guestId()}. */
    public PrivacyRequest guestId(String guestId) {
        this.guestId = guestId;
        return this;
    }
}
