// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The room nights of one reservation in a period.
 */
public final class ReservationCommission {
    @JsonProperty("commission") private Balance commission;

    @JsonProperty("commission_percent") private double commissionPercent;

    @JsonProperty("reservation_id") private String reservationId;

    @JsonProperty("room_night_count") private long roomNightCount;

    @JsonProperty("room_revenue") private Balance roomRevenue;

    /**
     * Rounded so that the periods of a reservation add up to its commission in the journal.
     */
    public Balance commission() {
        return commission;
    }

    /** Sets {@link #commission()}. */
    public ReservationCommission commission(Balance commission) {
        this.commission = commission;
        return this;
    }

    /**
     * The rate that the reservation has stored.
     */
    public double commissionPercent() {
        return commissionPercent;
    }

    /** Sets {@link #commissionPercent()}. */
    public ReservationCommission commissionPercent(double commissionPercent) {
        this.commissionPercent = commissionPercent;
        return this;
    }

    /**
     * The reservation.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public ReservationCommission reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }

    /**
     * The number of room nights.
     */
    public long roomNightCount() {
        return roomNightCount;
    }

    /** Sets {@link #roomNightCount()}. */
    public ReservationCommission roomNightCount(long roomNightCount) {
        this.roomNightCount = roomNightCount;
        return this;
    }

    /**
     * Their price without meals and taxes, and after discounts.
     */
    public Balance roomRevenue() {
        return roomRevenue;
    }

    /** Sets {@link #roomRevenue()}. */
    public ReservationCommission roomRevenue(Balance roomRevenue) {
        this.roomRevenue = roomRevenue;
        return this;
    }
}
