// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * An invitation to the staff of a hotel.
 */
public final class Invitation {
    @JsonProperty("email") private String email;

    @JsonProperty("expires_at") private Instant expiresAt;

    @JsonProperty("role") private StaffRole role;

    /**
     * The email address
     */
    public String email() {
        return email;
    }

    /** Sets {@link #email()}. */
    public Invitation email(String email) {
        this.email = email;
        return this;
    }

    /**
     * When the invitation expires
     */
    public Instant expiresAt() {
        return expiresAt;
    }

    /** Sets {@link #expiresAt()}. */
    public Invitation expiresAt(Instant expiresAt) {
        this.expiresAt = expiresAt;
        return this;
    }

    /**
     * The role that it gives
     */
    public StaffRole role() {
        return role;
    }

    /** Sets {@link #role()}. */
    public Invitation role(StaffRole role) {
        this.role = role;
        return this;
    }
}
