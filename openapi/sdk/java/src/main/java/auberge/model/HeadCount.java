// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The guests of one stay on one night.
 */
public final class HeadCount {
    @JsonProperty("adults") private int adults;

    @JsonProperty("child_count") private int childCount;

    @JsonProperty("cots") private int cots;

    @JsonProperty("departs") private boolean departs;

    @JsonProperty("extras") private List<HeadCountExtra> extras;

    @JsonProperty("guest_name") private String guestName;

    @JsonProperty("meal_plan") private MealPlan mealPlan;

    @JsonProperty("requests") private String requests;

    @JsonProperty("room_id") private String roomId;

    @JsonProperty("room_type_name") private String roomTypeName;

    @JsonProperty("status") private StayStatus status;

    @JsonProperty("stay_id") private String stayId;

    /**
     * The number of adults.
     */
    public int adults() {
        return adults;
    }

    /** Sets {@link #adults()}. */
    public HeadCount adults(int adults) {
        this.adults = adults;
        return this;
    }

    /**
     * With infants.
     */
    public int childCount() {
        return childCount;
    }

    /** Sets {@link #childCount()}. */
    public HeadCount childCount(int childCount) {
        this.childCount = childCount;
        return this;
    }

    /**
     * One for each infant, up to the number that the room type has.
     */
    public int cots() {
        return cots;
    }

    /** Sets {@link #cots()}. */
    public HeadCount cots(int cots) {
        this.cots = cots;
        return this;
    }

    /**
     * Whether it is their last night.
     */
    public boolean departs() {
        return departs;
    }

    /** Sets {@link #departs()}. */
    public HeadCount departs(boolean departs) {
        this.departs = departs;
        return this;
    }

    /**
     * Those that were chosen by the night, such as breakfast.
     */
    public List<HeadCountExtra> extras() {
        return extras;
    }

    /** Sets {@link #extras()}. */
    public HeadCount extras(List<HeadCountExtra> extras) {
        this.extras = extras;
        return this;
    }

    /**
     * Only with {@code reservations:read}.
     */
    public String guestName() {
        return guestName;
    }

    /** Sets {@link #guestName()}. */
    public HeadCount guestName(String guestName) {
        this.guestName = guestName;
        return this;
    }

    /**
     * The meals in their rate.
     */
    public MealPlan mealPlan() {
        return mealPlan;
    }

    /** Sets {@link #mealPlan()}. */
    public HeadCount mealPlan(MealPlan mealPlan) {
        this.mealPlan = mealPlan;
        return this;
    }

    /**
     * The special requests of the booking. Only with {@code reservations:read}.
     */
    public String requests() {
        return requests;
    }

    /** Sets {@link #requests()}. */
    public HeadCount requests(String requests) {
        this.requests = requests;
        return this;
    }

    /**
     * Absent if the stay has no room.
     */
    public String roomId() {
        return roomId;
    }

    /** Sets {@link #roomId()}. */
    public HeadCount roomId(String roomId) {
        this.roomId = roomId;
        return this;
    }

    /**
     * The name under which the room was booked.
     */
    public String roomTypeName() {
        return roomTypeName;
    }

    /** Sets {@link #roomTypeName()}. */
    public HeadCount roomTypeName(String roomTypeName) {
        this.roomTypeName = roomTypeName;
        return this;
    }

    /**
     * That of the stay.
     */
    public StayStatus status() {
        return status;
    }

    /** Sets {@link #status()}. */
    public HeadCount status(StayStatus status) {
        this.status = status;
        return this;
    }

    /**
     * Only with {@code reservations:read}.
     */
    public String stayId() {
        return stayId;
    }

    /** Sets {@link #stayId()}. */
    public HeadCount stayId(String stayId) {
        this.stayId = stayId;
        return this;
    }
}
