// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The roles of an account.
 */
public final class UserRolesUpdate {
    @JsonProperty("administrator") private Boolean administrator;

    @JsonProperty("email") private String email;

    @JsonProperty("hotel_ids") private List<String> hotelIds;

    @JsonProperty("role") private StaffRole role;

    /**
     * Whether the user is an administrator
     */
    public UserRolesUpdate administrator(boolean administrator) {
        this.administrator = administrator;
        return this;
    }

    /**
     * The account's email address
     */
    public UserRolesUpdate email(String email) {
        this.email = email;
        return this;
    }

    /**
     * All hotels ({@code htl_…}) of which the user is staff, or only {@code *} for a manager of all hotels
     */
    public UserRolesUpdate hotelIds(List<String> hotelIds) {
        this.hotelIds = hotelIds;
        return this;
    }

    /**
     * The role at these hotels. Without it, the user keeps the present role at each, and a new hotel is refused.
     */
    public UserRolesUpdate role(StaffRole role) {
        this.role = role;
        return this;
    }
}
