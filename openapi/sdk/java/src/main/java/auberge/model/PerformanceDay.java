// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * The figures of a date. Revenue is without taxes.
 */
public final class PerformanceDay {
    @JsonProperty("adr") private Balance adr;

    @JsonProperty("date") private LocalDate date;

    @JsonProperty("occupancy_percent") private double occupancyPercent;

    @JsonProperty("other_revenue") private Balance otherRevenue;

    @JsonProperty("pick_up") private long pickUp;

    @JsonProperty("revpar") private Balance revpar;

    @JsonProperty("room_revenue") private Balance roomRevenue;

    @JsonProperty("rooms_available") private long roomsAvailable;

    @JsonProperty("rooms_sold") private long roomsSold;

    /**
     * The average daily rate: {@code room_revenue} for each room sold.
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
     * Extras, incidentals and fees, less discounts.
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
     * The rooms that were booked in the last 7 days, less those that were cancelled.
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
     * The price of these rooms.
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
     * Without holds, cancellations and no-shows.
     */
    public long roomsSold() {
        return roomsSold;
    }

    /** Sets {@link #roomsSold()}. */
    public PerformanceDay roomsSold(long roomsSold) {
        this.roomsSold = roomsSold;
        return this;
    }
}
