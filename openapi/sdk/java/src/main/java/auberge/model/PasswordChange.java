// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A new password.
 */
public final class PasswordChange {
    @JsonProperty("new_password") private String newPassword;

    @JsonProperty("password") private String password;

    /**
     * The new password, 10 to 128 characters
     */
    public String newPassword() {
        return newPassword;
    }

    /** Sets {@link #newPassword()}. */
    public PasswordChange newPassword(String newPassword) {
        this.newPassword = newPassword;
        return this;
    }

    /**
     * The current password
     */
    public String password() {
        return password;
    }

    /** Sets {@link #password()}. */
    public PasswordChange password(String password) {
        this.password = password;
        return this;
    }
}
