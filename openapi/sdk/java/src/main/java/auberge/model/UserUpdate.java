// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Changes. Absent members are unchanged.
 */
public final class UserUpdate {
    @JsonProperty("email") private EmailUpdate email;

    @JsonProperty("language") private String language;

    @JsonProperty("name") private String name;

    @JsonProperty("password") private PasswordUpdate password;

    /**
     * A new email address, with the current password. A link is mailed to it; the address changes when the link is
     * opened
     */
    public UserUpdate email(EmailUpdate email) {
        this.email = email;
        return this;
    }

    /**
     * The language of mails to you, a tag of BCP 47 such as {@code ja}
     */
    public UserUpdate language(String language) {
        this.language = language;
        return this;
    }

    /**
     * A new name
     */
    public UserUpdate name(String name) {
        this.name = name;
        return this;
    }

    /**
     * A new password, with the current one
     */
    public UserUpdate password(PasswordUpdate password) {
        this.password = password;
        return this;
    }
}
