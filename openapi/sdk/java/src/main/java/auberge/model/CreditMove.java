// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Credit that moves to another reservation.
 */
public final class CreditMove {
    @JsonProperty("amount") private Long amount;

    @JsonProperty("reservation_id") private String reservationId;

    /**
     * In minor units of the payment's currency. By default the payer's credit, as far as the payment reaches.
     */
    public Long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public CreditMove amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The reservation that gets it: another one of the hotel, in the same currency, that has been confirmed.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public CreditMove reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }
}
