// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * One room of a reservation.
 */
public final class EventStayOutline {
    @JsonProperty("check_in") private LocalDate checkIn;

    @JsonProperty("check_out") private LocalDate checkOut;

    @JsonProperty("id") private String id;

    @JsonProperty("status") private String status;

    /**
     * The date of its first night.
     */
    public LocalDate checkIn() {
        return checkIn;
    }

    /** Sets {@link #checkIn()}. */
    public EventStayOutline checkIn(LocalDate checkIn) {
        this.checkIn = checkIn;
        return this;
    }

    /**
     * The day after its last night; after an early departure, the day of that.
     */
    public LocalDate checkOut() {
        return checkOut;
    }

    /** Sets {@link #checkOut()}. */
    public EventStayOutline checkOut(LocalDate checkOut) {
        this.checkOut = checkOut;
        return this;
    }

    /**
     * The id of the stay.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public EventStayOutline id(String id) {
        this.id = id;
        return this;
    }

    /**
     * Its own status.
     */
    public String status() {
        return status;
    }

    /** Sets {@link #status()}. */
    public EventStayOutline status(String status) {
        this.status = status;
        return this;
    }
}
