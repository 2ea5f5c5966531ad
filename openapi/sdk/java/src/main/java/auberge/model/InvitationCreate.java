// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * An invitation to send.
 */
public final class InvitationCreate {
    @JsonProperty("email") private String email;

    @JsonProperty("role") private StaffRole role;

    /**
     * The email address
     */
    public String email() {
        return email;
    }

    /** Sets {@link #email()}. */
    public InvitationCreate email(String email) {
        this.email = email;
        return this;
    }

    /**
     * The role that it gives
     */
    public StaffRole role() {
        return role;
    }

    /** Sets {@link #role()}. */
    public InvitationCreate role(StaffRole role) {
        this.role = role;
        return this;
    }
}
