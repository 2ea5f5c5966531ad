// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The amounts between the hotel and a portal or an agent for one reservation.
 */
public final class CompanyReservationItem {
    @JsonProperty("collected") private Balance collected;

    @JsonProperty("commission") private Balance commission;

    @JsonProperty("reservation_id") private String reservationId;

    /**
     * The amount that the portal collects. It is negative if that has fallen since a settlement.
     */
    public Balance collected() {
        return collected;
    }

    /** Sets {@link #collected()}. */
    public CompanyReservationItem collected(Balance collected) {
        this.collected = collected;
        return this;
    }

    /**
     * The commission that the hotel owes.
     */
    public Balance commission() {
        return commission;
    }

    /** Sets {@link #commission()}. */
    public CompanyReservationItem commission(Balance commission) {
        this.commission = commission;
        return this;
    }

    /**
     * The reservation.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public CompanyReservationItem reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }
}
