// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The name that a hotel keeps for a colleague.
 */
public final class StaffName {
    @JsonProperty("name") private String name;

    @JsonProperty("user_id") private String userId;

    /**
     * The name
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public StaffName name(String name) {
        this.name = name;
        return this;
    }

    /**
     * The user, as in the member {@code by} of postings
     */
    public String userId() {
        return userId;
    }

    /** Sets {@link #userId()}. */
    public StaffName userId(String userId) {
        this.userId = userId;
        return this;
    }
}
