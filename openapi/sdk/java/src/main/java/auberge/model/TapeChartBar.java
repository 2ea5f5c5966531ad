// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * Consecutive nights of a stay in one room.
 */
public final class TapeChartBar {
    @JsonProperty("from") private LocalDate from;

    @JsonProperty("guest_name") private String guestName;

    @JsonProperty("locked") private boolean locked;

    @JsonProperty("option_until") private LocalDate optionUntil;

    @JsonProperty("reservation_id") private String reservationId;

    @JsonProperty("room_id") private String roomId;

    @JsonProperty("room_type_id") private String roomTypeId;

    @JsonProperty("status") private StayStatus status;

    @JsonProperty("stay_id") private String stayId;

    @JsonProperty("to") private LocalDate to;

    /**
     * The first night.
     */
    public LocalDate from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public TapeChartBar from(LocalDate from) {
        this.from = from;
        return this;
    }

    /**
     * Who sleeps there.
     */
    public String guestName() {
        return guestName;
    }

    /** Sets {@link #guestName()}. */
    public TapeChartBar guestName(String guestName) {
        this.guestName = guestName;
        return this;
    }

    /**
     * Whether staff has chosen the room. Otherwise it can change until the guest arrives.
     */
    public boolean locked() {
        return locked;
    }

    /** Sets {@link #locked()}. */
    public TapeChartBar locked(boolean locked) {
        this.locked = locked;
        return this;
    }

    /**
     * The last day of an open option. It has no room until it is confirmed.
     */
    public LocalDate optionUntil() {
        return optionUntil;
    }

    /** Sets {@link #optionUntil()}. */
    public TapeChartBar optionUntil(LocalDate optionUntil) {
        this.optionUntil = optionUntil;
        return this;
    }

    /**
     * The reservation.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public TapeChartBar reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }

    /**
     * Absent if no room is free for all these nights.
     */
    public String roomId() {
        return roomId;
    }

    /** Sets {@link #roomId()}. */
    public TapeChartBar roomId(String roomId) {
        this.roomId = roomId;
        return this;
    }

    /**
     * The type of the room.
     */
    public String roomTypeId() {
        return roomTypeId;
    }

    /** Sets {@link #roomTypeId()}. */
    public TapeChartBar roomTypeId(String roomTypeId) {
        this.roomTypeId = roomTypeId;
        return this;
    }

    /**
     * That of the reservation.
     */
    public StayStatus status() {
        return status;
    }

    /** Sets {@link #status()}. */
    public TapeChartBar status(StayStatus status) {
        this.status = status;
        return this;
    }

    /**
     * The stay.
     */
    public String stayId() {
        return stayId;
    }

    /** Sets {@link #stayId()}. */
    public TapeChartBar stayId(String stayId) {
        this.stayId = stayId;
        return this;
    }

    /**
     * The last night, included.
     */
    public LocalDate to() {
        return to;
    }

    /** Sets {@link #to()}. */
    public TapeChartBar to(LocalDate to) {
        this.to = to;
        return this;
    }
}
