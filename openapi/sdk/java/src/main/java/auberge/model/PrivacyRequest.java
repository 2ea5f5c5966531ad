// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The person whose data is meant.
 */
public final class PrivacyRequest {
    @JsonProperty("email") private String email;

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
}
