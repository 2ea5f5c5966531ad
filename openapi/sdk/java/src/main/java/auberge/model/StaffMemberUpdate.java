// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The new role of a member of staff.
 */
public final class StaffMemberUpdate {
    @JsonProperty("role") private StaffRole role;

    /**
     * The role of a member of staff at a hotel.
     */
    public StaffMemberUpdate role(StaffRole role) {
        this.role = role;
        return this;
    }
}
