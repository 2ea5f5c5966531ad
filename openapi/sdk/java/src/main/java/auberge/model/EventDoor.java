// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;

/**
 * Consecutive nights of a stay in one room.
 */
public final class EventDoor {
    @JsonProperty("closes_at") private Instant closesAt;

    @JsonProperty("from") private LocalDate from;

    @JsonProperty("opens_at") private Instant opensAt;

    @JsonProperty("room_id") private String roomId;

    @JsonProperty("room_number") private String roomNumber;

    @JsonProperty("to") private LocalDate to;

    /**
     * From when it should no longer open.
     */
    public Instant closesAt() {
        return closesAt;
    }

    /** Sets {@link #closesAt()}. */
    public EventDoor closesAt(Instant closesAt) {
        this.closesAt = closesAt;
        return this;
    }

    /**
     * The first night.
     */
    public LocalDate from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public EventDoor from(LocalDate from) {
        this.from = from;
        return this;
    }

    /**
     * From when the door should open for the stay.
     */
    public Instant opensAt() {
        return opensAt;
    }

    /** Sets {@link #opensAt()}. */
    public EventDoor opensAt(Instant opensAt) {
        this.opensAt = opensAt;
        return this;
    }

    /**
     * The room.
     */
    public String roomId() {
        return roomId;
    }

    /** Sets {@link #roomId()}. */
    public EventDoor roomId(String roomId) {
        this.roomId = roomId;
        return this;
    }

    /**
     * The number on the door.
     */
    public String roomNumber() {
        return roomNumber;
    }

    /** Sets {@link #roomNumber()}. */
    public EventDoor roomNumber(String roomNumber) {
        this.roomNumber = roomNumber;
        return this;
    }

    /**
     * The last night, included.
     */
    public LocalDate to() {
        return to;
    }

    /** Sets {@link #to()}. */
    public EventDoor to(LocalDate to) {
        this.to = to;
        return this;
    }
}
