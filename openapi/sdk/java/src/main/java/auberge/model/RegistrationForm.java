// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The people in one room.
 */
public final class RegistrationForm {
    @JsonProperty("people") private List<RegisteredPerson> people;

    /**
     * At most as many as the room is booked for. The first signs the form.
     */
    public List<RegisteredPerson> people() {
        return people;
    }

    /** Sets {@link #people()}. */
    public RegistrationForm people(List<RegisteredPerson> people) {
        this.people = people;
        return this;
    }
}
