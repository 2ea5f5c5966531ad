// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The proof of a guest's email address.
 */
public final class ReservationConfirm {
    @JsonProperty("email_code") private String emailCode;

    /**
     * The six digits that the guest was mailed.
     */
    public String emailCode() {
        return emailCode;
    }

    /** Sets {@link #emailCode()}. */
    public ReservationConfirm emailCode(String emailCode) {
        this.emailCode = emailCode;
        return this;
    }
}
