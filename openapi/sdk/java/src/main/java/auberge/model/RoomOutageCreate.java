// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * A period in which a room is out of order.
 */
public final class RoomOutageCreate {
    @JsonProperty("from") private LocalDate from;

    @JsonProperty("reason") private String reason;

    @JsonProperty("to") private LocalDate to;

    /**
     * The first night.
     */
    public LocalDate from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public RoomOutageCreate from(LocalDate from) {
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
    public RoomOutageCreate reason(String reason) {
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
    public RoomOutageCreate to(LocalDate to) {
        this.to = to;
        return this;
    }
}
