// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The state of the refunds.
 */
public final class ReservationRefund {
    @JsonProperty("amount") private long amount;

    @JsonProperty("currency") private String currency;

    @JsonProperty("status") private String status;

    @JsonProperty("total") private Money total;

    /**
     * The sum of the refunds with this {@code status}, in minor units.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public ReservationRefund amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The currency code (ISO 4217).
     */
    public String currency() {
        return currency;
    }

    /** Sets {@link #currency()}. */
    public ReservationRefund currency(String currency) {
        this.currency = currency;
        return this;
    }

    /**
     * The first of {@code failed}, {@code due_at_hotel}, {@code pending} and {@code succeeded} that a refund has. {@code due_at_hotel} is
     * credit from payments that the hotel has taken itself, until staff refunds it. After a failure, see {@code attention} of the payment.
     */
    public String status() {
        return status;
    }

    /** Sets {@link #status()}. */
    public ReservationRefund status(String status) {
        this.status = status;
        return this;
    }

    /**
     * The sum of all refunds, whatever their status is.
     */
    public Money total() {
        return total;
    }

    /** Sets {@link #total()}. */
    public ReservationRefund total(Money total) {
        this.total = total;
        return this;
    }
}
