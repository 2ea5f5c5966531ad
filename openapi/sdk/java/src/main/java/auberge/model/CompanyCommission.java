// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * The room nights of a period that a company's guests have stayed.
 */
public final class CompanyCommission {
    @JsonProperty("commission") private Balance commission;

    @JsonProperty("from") private LocalDate from;

    @JsonProperty("reservations") private List<ReservationCommission> reservations;

    @JsonProperty("room_night_count") private long roomNightCount;

    @JsonProperty("room_revenue") private Balance roomRevenue;

    @JsonProperty("to") private LocalDate to;

    /**
     * The sum of the commission of all reservations.
     */
    public Balance commission() {
        return commission;
    }

    /** Sets {@link #commission()}. */
    public CompanyCommission commission(Balance commission) {
        this.commission = commission;
        return this;
    }

    /**
     * The first night.
     */
    public LocalDate from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public CompanyCommission from(LocalDate from) {
        this.from = from;
        return this;
    }

    /**
     * By check-out.
     */
    public List<ReservationCommission> reservations() {
        return reservations;
    }

    /** Sets {@link #reservations()}. */
    public CompanyCommission reservations(List<ReservationCommission> reservations) {
        this.reservations = reservations;
        return this;
    }

    /**
     * The number of room nights.
     */
    public long roomNightCount() {
        return roomNightCount;
    }

    /** Sets {@link #roomNightCount()}. */
    public CompanyCommission roomNightCount(long roomNightCount) {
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
    public CompanyCommission roomRevenue(Balance roomRevenue) {
        this.roomRevenue = roomRevenue;
        return this;
    }

    /**
     * The last night, included.
     */
    public LocalDate to() {
        return to;
    }

    /** Sets {@link #to()}. */
    public CompanyCommission to(LocalDate to) {
        this.to = to;
        return this;
    }
}
