// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * A period in which a room is out of order, without its reason.
 */
public final class EventOutage {
    @JsonProperty("from") private LocalDate from;

    @JsonProperty("to") private LocalDate to;

    /**
     * The first night.
     */
    public LocalDate from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public EventOutage from(LocalDate from) {
        this.from = from;
        return this;
    }

    /**
     * The last night, included.
     */
    public LocalDate to() {
        return to;
    }

    /** Sets {@link #to()}. */
    public EventOutage to(LocalDate to) {
        this.to = to;
        return this;
    }
}
