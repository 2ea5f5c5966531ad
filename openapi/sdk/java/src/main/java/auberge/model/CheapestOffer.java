// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * The cheapest offer of a hotel.
 */
public final class CheapestOffer {
    @JsonProperty("free_cancellation_until") private Instant freeCancellationUntil;

    @JsonProperty("meal_plan") private MealPlan mealPlan;

    @JsonProperty("night_count") private int nightCount;

    @JsonProperty("nightly_total") private Money nightlyTotal;

    @JsonProperty("other_rooms") private List<OtherRoom> otherRooms;

    @JsonProperty("rate_plan_id") private String ratePlanId;

    @JsonProperty("rate_plan_name") private String ratePlanName;

    @JsonProperty("room_type_id") private String roomTypeId;

    @JsonProperty("room_type_name") private String roomTypeName;

    @JsonProperty("rooms_left") private int roomsLeft;

    @JsonProperty("taxes_at_hotel") private List<TaxAtHotel> taxesAtHotel;

    /**
     * The end of free cancellation. Omitted if cancellation is not free.
     */
    public Instant freeCancellationUntil() {
        return freeCancellationUntil;
    }

    /** Sets {@link #freeCancellationUntil()}. */
    public CheapestOffer freeCancellationUntil(Instant freeCancellationUntil) {
        this.freeCancellationUntil = freeCancellationUntil;
        return this;
    }

    /**
     * The meals in the price. Omitted if the hotel does not state them.
     */
    public MealPlan mealPlan() {
        return mealPlan;
    }

    /** Sets {@link #mealPlan()}. */
    public CheapestOffer mealPlan(MealPlan mealPlan) {
        this.mealPlan = mealPlan;
        return this;
    }

    /**
     * The number of nights.
     */
    public int nightCount() {
        return nightCount;
    }

    /** Sets {@link #nightCount()}. */
    public CheapestOffer nightCount(int nightCount) {
        this.nightCount = nightCount;
        return this;
    }

    /**
     * The price of all nights and rooms, without the taxes that are not included in the prices of nights.
     */
    public Money nightlyTotal() {
        return nightlyTotal;
    }

    /** Sets {@link #nightlyTotal()}. */
    public CheapestOffer nightlyTotal(Money nightlyTotal) {
        this.nightlyTotal = nightlyTotal;
        return this;
    }

    /**
     * If a combination of different rooms is cheapest: the rooms after the first, which the room type, the rate plan
     * and the meals above describe. Combinations are searched for up to 4 rooms and 10 guests. Omitted for equal
     * rooms.
     */
    public List<OtherRoom> otherRooms() {
        return otherRooms;
    }

    /** Sets {@link #otherRooms()}. */
    public CheapestOffer otherRooms(List<OtherRoom> otherRooms) {
        this.otherRooms = otherRooms;
        return this;
    }

    /**
     * The id of the rate plan.
     */
    public String ratePlanId() {
        return ratePlanId;
    }

    /** Sets {@link #ratePlanId()}. */
    public CheapestOffer ratePlanId(String ratePlanId) {
        this.ratePlanId = ratePlanId;
        return this;
    }

    /**
     * The name of the rate plan.
     */
    public String ratePlanName() {
        return ratePlanName;
    }

    /** Sets {@link #ratePlanName()}. */
    public CheapestOffer ratePlanName(String ratePlanName) {
        this.ratePlanName = ratePlanName;
        return this;
    }

    /**
     * The id of the room type.
     */
    public String roomTypeId() {
        return roomTypeId;
    }

    /** Sets {@link #roomTypeId()}. */
    public CheapestOffer roomTypeId(String roomTypeId) {
        this.roomTypeId = roomTypeId;
        return this;
    }

    /**
     * The name of the room type.
     */
    public String roomTypeName() {
        return roomTypeName;
    }

    /** Sets {@link #roomTypeName()}. */
    public CheapestOffer roomTypeName(String roomTypeName) {
        this.roomTypeName = roomTypeName;
        return this;
    }

    /**
     * The number of rooms of this type that are available on every night.
     */
    public int roomsLeft() {
        return roomsLeft;
    }

    /** Sets {@link #roomsLeft()}. */
    public CheapestOffer roomsLeft(int roomsLeft) {
        this.roomsLeft = roomsLeft;
        return this;
    }

    /**
     * The taxes that guests pay at the hotel. They are not part of the total. Omitted if there are none.
     */
    public List<TaxAtHotel> taxesAtHotel() {
        return taxesAtHotel;
    }

    /** Sets {@link #taxesAtHotel()}. */
    public CheapestOffer taxesAtHotel(List<TaxAtHotel> taxesAtHotel) {
        this.taxesAtHotel = taxesAtHotel;
        return this;
    }
}
