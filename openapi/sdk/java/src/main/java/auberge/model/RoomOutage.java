// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * A period in which a room is out of order.
 */
public final class RoomOutage {
    @JsonProperty("by") private String by;

    @JsonProperty("from") private LocalDate from;

    @JsonProperty("reason") private String reason;

    @JsonProperty("to") private LocalDate to;

    /**
     * The user or client that entered it.
     */
    public String by() {
        return by;
    }

    /** Sets {@link #by()}. */
    public RoomOutage by(String by) {
        this.by = by;
        return this;
    }

    /**
     * The first night.
     */
    public LocalDate from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public RoomOutage from(LocalDate from) {
        this.from = from;
        return this;
    }

    /**
     * Why, for colleagues.
     */
    public String reason() {
        return reason;
    }

    /** Sets {@link #reason()}. */
    public RoomOutage reason(String reason) {
        this.reason = reason;
        return this;
    }

    /**
     * The last night, included.
     */
    public LocalDate to() {
        return to;
    }

    /** Sets {@link #to()}. */
    public RoomOutage to(LocalDate to) {
        this.to = to;
        return this;
    }
}
