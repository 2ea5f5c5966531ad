// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The staff of a hotel.
 */
public final class Staff {
    @JsonProperty("invitations") private List<Invitation> invitations;

    @JsonProperty("members") private List<StaffMember> members;

    @JsonProperty("names") private List<StaffName> names;

    /**
     * Invitations that are not accepted yet
     */
    public List<Invitation> invitations() {
        return invitations;
    }

    /** Sets {@link #invitations()}. */
    public Staff invitations(List<Invitation> invitations) {
        this.invitations = invitations;
        return this;
    }

    /**
     * By name, without administrators and the staff of all hotels
     */
    public List<StaffMember> members() {
        return members;
    }

    /** Sets {@link #members()}. */
    public Staff members(List<StaffMember> members) {
        this.members = members;
        return this;
    }

    /**
     * The names of the authors of postings, also of those who have left
     */
    public List<StaffName> names() {
        return names;
    }

    /** Sets {@link #names()}. */
    public Staff names(List<StaffName> names) {
        this.names = names;
        return this;
    }
}
