// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The people in a hotel on one night.
 */
public final class HeadCounts {
    @JsonProperty("stays") private List<HeadCount> stays;

    /**
     * One for each stay, whether or not its guests have arrived.
     */
    public List<HeadCount> stays() {
        return stays;
    }

    /** Sets {@link #stays()}. */
    public HeadCounts stays(List<HeadCount> stays) {
        this.stays = stays;
        return this;
    }
}
