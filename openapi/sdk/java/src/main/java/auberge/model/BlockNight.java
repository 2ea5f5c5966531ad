// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * The pick-up of a room type on one night.
 */
public final class BlockNight {
    @JsonProperty("date") private LocalDate date;

    @JsonProperty("picked_up") private int pickedUp;

    @JsonProperty("room_type_id") private String roomTypeId;

    @JsonProperty("rooms") private int rooms;

    @JsonProperty("rooms_left") private int roomsLeft;

    /**
     * The date on which the night begins.
     */
    public LocalDate date() {
        return date;
    }

    /** Sets {@link #date()}. */
    public BlockNight date(LocalDate date) {
        this.date = date;
        return this;
    }

    /**
     * The number of rooms that its reservations hold or have booked. Those beyond {@code rooms} came from general
     * inventory.
     */
    public int pickedUp() {
        return pickedUp;
    }

    /** Sets {@link #pickedUp()}. */
    public BlockNight pickedUp(int pickedUp) {
        this.pickedUp = pickedUp;
        return this;
    }

    /**
     * The room type.
     */
    public String roomTypeId() {
        return roomTypeId;
    }

    /** Sets {@link #roomTypeId()}. */
    public BlockNight roomTypeId(String roomTypeId) {
        this.roomTypeId = roomTypeId;
        return this;
    }

    /**
     * The number of rooms in the block.
     */
    public int rooms() {
        return rooms;
    }

    /** Sets {@link #rooms()}. */
    public BlockNight rooms(int rooms) {
        this.rooms = rooms;
        return this;
    }

    /**
     * The number of rooms that can still be picked up; 0 after the release.
     */
    public int roomsLeft() {
        return roomsLeft;
    }

    /** Sets {@link #roomsLeft()}. */
    public BlockNight roomsLeft(int roomsLeft) {
        this.roomsLeft = roomsLeft;
        return this;
    }
}
