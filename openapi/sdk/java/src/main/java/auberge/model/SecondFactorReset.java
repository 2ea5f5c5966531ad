// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The account whose two-step verification is turned off.
 */
public final class SecondFactorReset {
    @JsonProperty("email") private String email;

    /**
     * The account's email address
     */
    public String email() {
        return email;
    }

    /** Sets {@link #email()}. */
    public SecondFactorReset email(String email) {
        this.email = email;
        return this;
    }
}
