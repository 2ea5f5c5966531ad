// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * A room of a reservation in an export.
 */
public final class ExportedStay {
    @JsonProperty("adults") private int adults;

    @JsonProperty("check_in") private LocalDate checkIn;

    @JsonProperty("check_out") private LocalDate checkOut;

    @JsonProperty("children") private List<Integer> children;

    @JsonProperty("guest_name") private String guestName;

    @JsonProperty("room_type_name") private String roomTypeName;

    /**
     * The number of adults
     */
    public int adults() {
        return adults;
    }

    /** Sets {@link #adults()}. */
    public ExportedStay adults(int adults) {
        this.adults = adults;
        return this;
    }

    /**
     * The date of arrival
     */
    public LocalDate checkIn() {
        return checkIn;
    }

    /** Sets {@link #checkIn()}. */
    public ExportedStay checkIn(LocalDate checkIn) {
        this.checkIn = checkIn;
        return this;
    }

    /**
     * The date of departure
     */
    public LocalDate checkOut() {
        return checkOut;
    }

    /** Sets {@link #checkOut()}. */
    public ExportedStay checkOut(LocalDate checkOut) {
        this.checkOut = checkOut;
        return this;
    }

    /**
     * The ages of the children
     */
    public List<Integer> children() {
        return children;
    }

    /** Sets {@link #children()}. */
    public ExportedStay children(List<Integer> children) {
        this.children = children;
        return this;
    }

    /**
     * The name of its guest, if that is not the guest who has booked
     */
    public String guestName() {
        return guestName;
    }

    /** Sets {@link #guestName()}. */
    public ExportedStay guestName(String guestName) {
        this.guestName = guestName;
        return this;
    }

    /**
     * The name of the room type
     */
    public String roomTypeName() {
        return roomTypeName;
    }

    /** Sets {@link #roomTypeName()}. */
    public ExportedStay roomTypeName(String roomTypeName) {
        this.roomTypeName = roomTypeName;
        return this;
    }
}
