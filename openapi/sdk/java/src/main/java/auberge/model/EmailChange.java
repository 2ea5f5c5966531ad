// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A new email address.
 */
public final class EmailChange {
    @JsonProperty("email") private String email;

    @JsonProperty("password") private String password;

    /**
     * The new email address
     */
    public String email() {
        return email;
    }

    /** Sets {@link #email()}. */
    public EmailChange email(String email) {
        this.email = email;
        return this;
    }

    /**
     * The current password
     */
    public String password() {
        return password;
    }

    /** Sets {@link #password()}. */
    public EmailChange password(String password) {
        this.password = password;
        return this;
    }
}
