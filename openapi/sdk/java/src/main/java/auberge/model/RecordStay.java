// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * One room of a reservation in an export.
 */
public final class RecordStay {
    @JsonProperty("adults") private int adults;

    @JsonProperty("check_in") private LocalDate checkIn;

    @JsonProperty("check_out") private LocalDate checkOut;

    @JsonProperty("children") private List<Integer> children;

    @JsonProperty("guest_name") private String guestName;

    @JsonProperty("night_prices") private List<Long> nightPrices;

    @JsonProperty("night_room_types") private List<String> nightRoomTypes;

    @JsonProperty("night_rooms") private List<String> nightRooms;

    @JsonProperty("rate_plan") private String ratePlan;

    @JsonProperty("room") private String room;

    @JsonProperty("room_type") private String roomType;

    @JsonProperty("total") private long total;

    /**
     * The number of adults.
     */
    public int adults() {
        return adults;
    }

    /** Sets {@link #adults()}. */
    public RecordStay adults(int adults) {
        this.adults = adults;
        return this;
    }

    /**
     * The date of arrival.
     */
    public LocalDate checkIn() {
        return checkIn;
    }

    /** Sets {@link #checkIn()}. */
    public RecordStay checkIn(LocalDate checkIn) {
        this.checkIn = checkIn;
        return this;
    }

    /**
     * The date of departure; that of the arrival for a day use.
     */
    public LocalDate checkOut() {
        return checkOut;
    }

    /** Sets {@link #checkOut()}. */
    public RecordStay checkOut(LocalDate checkOut) {
        this.checkOut = checkOut;
        return this;
    }

    /**
     * The age of each child.
     */
    public List<Integer> children() {
        return children;
    }

    /** Sets {@link #children()}. */
    public RecordStay children(List<Integer> children) {
        this.children = children;
        return this;
    }

    /**
     * The name of its guest, if that is not the guest who has booked.
     */
    public String guestName() {
        return guestName;
    }

    /** Sets {@link #guestName()}. */
    public RecordStay guestName(String guestName) {
        this.guestName = guestName;
        return this;
    }

    /**
     * The price of each night, without the taxes that are added.
     */
    public List<Long> nightPrices() {
        return nightPrices;
    }

    /** Sets {@link #nightPrices()}. */
    public RecordStay nightPrices(List<Long> nightPrices) {
        this.nightPrices = nightPrices;
        return this;
    }

    /**
     * The name of the room type of each night, if any night is in another than the booked one.
     */
    public List<String> nightRoomTypes() {
        return nightRoomTypes;
    }

    /** Sets {@link #nightRoomTypes()}. */
    public RecordStay nightRoomTypes(List<String> nightRoomTypes) {
        this.nightRoomTypes = nightRoomTypes;
        return this;
    }

    /**
     * The number of its room on each night, if it has changed rooms.
     */
    public List<String> nightRooms() {
        return nightRooms;
    }

    /** Sets {@link #nightRooms()}. */
    public RecordStay nightRooms(List<String> nightRooms) {
        this.nightRooms = nightRooms;
        return this;
    }

    /**
     * The name of the rate plan; by default the first.
     */
    public String ratePlan() {
        return ratePlan;
    }

    /** Sets {@link #ratePlan()}. */
    public RecordStay ratePlan(String ratePlan) {
        this.ratePlan = ratePlan;
        return this;
    }

    /**
     * The number of the room of its last night.
     */
    public String room() {
        return room;
    }

    /** Sets {@link #room()}. */
    public RecordStay room(String room) {
        this.room = room;
        return this;
    }

    /**
     * The name of the room type that is booked.
     */
    public String roomType() {
        return roomType;
    }

    /** Sets {@link #roomType()}. */
    public RecordStay roomType(String roomType) {
        this.roomType = roomType;
        return this;
    }

    /**
     * The price of all nights, with all taxes other than those that are paid at the hotel.
     */
    public long total() {
        return total;
    }

    /** Sets {@link #total()}. */
    public RecordStay total(long total) {
        this.total = total;
        return this;
    }
}
