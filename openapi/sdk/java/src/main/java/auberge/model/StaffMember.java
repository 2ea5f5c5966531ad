// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A member of staff.
 */
public final class StaffMember {
    @JsonProperty("email") private String email;

    @JsonProperty("name") private String name;

    @JsonProperty("role") private StaffRole role;

    @JsonProperty("two_step") private boolean twoStep;

    @JsonProperty("user_id") private String userId;

    /**
     * The email address
     */
    public String email() {
        return email;
    }

    /** Sets {@link #email()}. */
    public StaffMember email(String email) {
        this.email = email;
        return this;
    }

    /**
     * The name that the hotel keeps
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public StaffMember name(String name) {
        this.name = name;
        return this;
    }

    /**
     * The role of a member of staff at a hotel.
     */
    public StaffRole role() {
        return role;
    }

    /** Sets {@link #role()}. */
    public StaffMember role(StaffRole role) {
        this.role = role;
        return this;
    }

    /**
     * Whether two-step verification is on
     */
    public boolean twoStep() {
        return twoStep;
    }

    /** Sets {@link #twoStep()}. */
    public StaffMember twoStep(boolean twoStep) {
        this.twoStep = twoStep;
        return this;
    }

    /**
     * The user
     */
    public String userId() {
        return userId;
    }

    /** Sets {@link #userId()}. */
    public StaffMember userId(String userId) {
        this.userId = userId;
        return this;
    }
}
