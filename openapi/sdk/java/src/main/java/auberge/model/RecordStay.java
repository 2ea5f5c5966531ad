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

    @JsonProperty("night_amounts") private List<Long> nightAmounts;

    @JsonProperty("night_room_numbers") private List<String> nightRoomNumbers;

    @JsonProperty("night_room_type_names") private List<String> nightRoomTypeNames;

    @JsonProperty("rate_plan_name") private String ratePlanName;

    @JsonProperty("registration") private RegistrationForm registration;

    @JsonProperty("room_number") private String roomNumber;

    @JsonProperty("room_type_name") private String roomTypeName;

    @JsonProperty("status") private StayStatus status;

    @JsonProperty("total") private Money total;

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
     * The date of departure: as booked, unless the guests have left early. That of the arrival for a day use.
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
    public List<Long> nightAmounts() {
        return nightAmounts;
    }

    /** Sets {@link #nightAmounts()}. */
    public RecordStay nightAmounts(List<Long> nightAmounts) {
        this.nightAmounts = nightAmounts;
        return this;
    }

    /**
     * The number of its room on each night, if it has changed rooms.
     */
    public List<String> nightRoomNumbers() {
        return nightRoomNumbers;
    }

    /** Sets {@link #nightRoomNumbers()}. */
    public RecordStay nightRoomNumbers(List<String> nightRoomNumbers) {
        this.nightRoomNumbers = nightRoomNumbers;
        return this;
    }

    /**
     * The name of the room type of each night, if any night is in another than the booked one.
     */
    public List<String> nightRoomTypeNames() {
        return nightRoomTypeNames;
    }

    /** Sets {@link #nightRoomTypeNames()}. */
    public RecordStay nightRoomTypeNames(List<String> nightRoomTypeNames) {
        this.nightRoomTypeNames = nightRoomTypeNames;
        return this;
    }

    /**
     * The name of the rate plan; by default the first.
     */
    public String ratePlanName() {
        return ratePlanName;
    }

    /** Sets {@link #ratePlanName()}. */
    public RecordStay ratePlanName(String ratePlanName) {
        this.ratePlanName = ratePlanName;
        return this;
    }

    /**
     * Its entry in the guest register.
     */
    public RegistrationForm registration() {
        return registration;
    }

    /** Sets {@link #registration()}. */
    public RecordStay registration(RegistrationForm registration) {
        this.registration = registration;
        return this;
    }

    /**
     * The number of the room of its last night.
     */
    public String roomNumber() {
        return roomNumber;
    }

    /** Sets {@link #roomNumber()}. */
    public RecordStay roomNumber(String roomNumber) {
        this.roomNumber = roomNumber;
        return this;
    }

    /**
     * The name of the room type that is booked.
     */
    public String roomTypeName() {
        return roomTypeName;
    }

    /** Sets {@link #roomTypeName()}. */
    public RecordStay roomTypeName(String roomTypeName) {
        this.roomTypeName = roomTypeName;
        return this;
    }

    /**
     * Its own status.
     */
    public StayStatus status() {
        return status;
    }

    /** Sets {@link #status()}. */
    public RecordStay status(StayStatus status) {
        this.status = status;
        return this;
    }

    /**
     * The price of all nights, with all taxes other than those that are paid at the hotel. A room that was cancelled
     * alone has no added taxes.
     */
    public Money total() {
        return total;
    }

    /** Sets {@link #total()}. */
    public RecordStay total(Money total) {
        this.total = total;
        return this;
    }
}
