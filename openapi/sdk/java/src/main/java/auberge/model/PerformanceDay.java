// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * The figures of a date. Revenue is without taxes, and after discounts.
 */
public final class PerformanceDay {
    @JsonProperty("adr") private Balance adr;

    @JsonProperty("closed") private boolean closed;

    @JsonProperty("date") private LocalDate date;

    @JsonProperty("fee_revenue") private Balance feeRevenue;

    @JsonProperty("guest_nights") private long guestNights;

    @JsonProperty("meal_revenue") private Balance mealRevenue;

    @JsonProperty("occupancy_percent") private double occupancyPercent;

    @JsonProperty("other_revenue") private Balance otherRevenue;

    @JsonProperty("pick_up") private long pickUp;

    @JsonProperty("revpar") private Balance revpar;

    @JsonProperty("room_revenue") private Balance roomRevenue;

    @JsonProperty("rooms_available") private long roomsAvailable;

    @JsonProperty("rooms_closed") private long roomsClosed;

    @JsonProperty("rooms_sold") private long roomsSold;

    @JsonProperty("service_charges") private Balance serviceCharges;

    @JsonProperty("total_revenue") private Balance totalRevenue;

    @JsonProperty("unpriced_rooms") private long unpricedRooms;

    /**
     * The average daily rate: {@code room_revenue} for each room sold, without {@code unpriced_rooms}.
     */
    public Balance adr() {
        return adr;
    }

    /** Sets {@link #adr()}. */
    public PerformanceDay adr(Balance adr) {
        this.adr = adr;
        return this;
    }

    /**
     * Whether the night audit has closed the day. Only an import of stays on this date can then change its figures.
     */
    public boolean closed() {
        return closed;
    }

    /** Sets {@link #closed()}. */
    public PerformanceDay closed(boolean closed) {
        this.closed = closed;
        return this;
    }

    /**
     * The date on which the night begins.
     */
    public LocalDate date() {
        return date;
    }

    /** Sets {@link #date()}. */
    public PerformanceDay date(LocalDate date) {
        this.date = date;
        return this;
    }

    /**
     * Fees, such as for cancellations and no-shows.
     */
    public Balance feeRevenue() {
        return feeRevenue;
    }

    /** Sets {@link #feeRevenue()}. */
    public PerformanceDay feeRevenue(Balance feeRevenue) {
        this.feeRevenue = feeRevenue;
        return this;
    }

    /**
     * One for each person and night.
     */
    public long guestNights() {
        return guestNights;
    }

    /** Sets {@link #guestNights()}. */
    public PerformanceDay guestNights(long guestNights) {
        this.guestNights = guestNights;
        return this;
    }

    /**
     * The meals in the price of nights.
     */
    public Balance mealRevenue() {
        return mealRevenue;
    }

    /** Sets {@link #mealRevenue()}. */
    public PerformanceDay mealRevenue(Balance mealRevenue) {
        this.mealRevenue = mealRevenue;
        return this;
    }

    /**
     * {@code rooms_sold} in percent of {@code rooms_available}.
     */
    public double occupancyPercent() {
        return occupancyPercent;
    }

    /** Sets {@link #occupancyPercent()}. */
    public PerformanceDay occupancyPercent(double occupancyPercent) {
        this.occupancyPercent = occupancyPercent;
        return this;
    }

    /**
     * Extras and incidentals.
     */
    public Balance otherRevenue() {
        return otherRevenue;
    }

    /** Sets {@link #otherRevenue()}. */
    public PerformanceDay otherRevenue(Balance otherRevenue) {
        this.otherRevenue = otherRevenue;
        return this;
    }

    /**
     * The rooms that were booked in the last 7 days, less those that were cancelled. For a closed day, these are the
     * days before its end.
     */
    public long pickUp() {
        return pickUp;
    }

    /** Sets {@link #pickUp()}. */
    public PerformanceDay pickUp(long pickUp) {
        this.pickUp = pickUp;
        return this;
    }

    /**
     * {@code room_revenue} for each available room.
     */
    public Balance revpar() {
        return revpar;
    }

    /** Sets {@link #revpar()}. */
    public PerformanceDay revpar(Balance revpar) {
        this.revpar = revpar;
        return this;
    }

    /**
     * Nights without their meals, and day use.
     */
    public Balance roomRevenue() {
        return roomRevenue;
    }

    /** Sets {@link #roomRevenue()}. */
    public PerformanceDay roomRevenue(Balance roomRevenue) {
        this.roomRevenue = roomRevenue;
        return this;
    }

    /**
     * The inventory, without rooms that are out of order.
     */
    public long roomsAvailable() {
        return roomsAvailable;
    }

    /** Sets {@link #roomsAvailable()}. */
    public PerformanceDay roomsAvailable(long roomsAvailable) {
        this.roomsAvailable = roomsAvailable;
        return this;
    }

    /**
     * The rooms that are out of order.
     */
    public long roomsClosed() {
        return roomsClosed;
    }

    /** Sets {@link #roomsClosed()}. */
    public PerformanceDay roomsClosed(long roomsClosed) {
        this.roomsClosed = roomsClosed;
        return this;
    }

    /**
     * Without holds, cancellations, no-shows and day use.
     */
    public long roomsSold() {
        return roomsSold;
    }

    /** Sets {@link #roomsSold()}. */
    public PerformanceDay roomsSold(long roomsSold) {
        this.roomsSold = roomsSold;
        return this;
    }

    /**
     * An amount of money that can be negative.
     */
    public Balance serviceCharges() {
        return serviceCharges;
    }

    /** Sets {@link #serviceCharges()}. */
    public PerformanceDay serviceCharges(Balance serviceCharges) {
        this.serviceCharges = serviceCharges;
        return this;
    }

    /**
     * Rooms, meals, other revenue, fees and service charges.
     */
    public Balance totalRevenue() {
        return totalRevenue;
    }

    /** Sets {@link #totalRevenue()}. */
    public PerformanceDay totalRevenue(Balance totalRevenue) {
        this.totalRevenue = totalRevenue;
        return this;
    }

    /**
     * The rooms sold whose price is unknown or 0.
     */
    public long unpricedRooms() {
        return unpricedRooms;
    }

    /** Sets {@link #unpricedRooms()}. */
    public PerformanceDay unpricedRooms(long unpricedRooms) {
        this.unpricedRooms = unpricedRooms;
        return this;
    }
}
