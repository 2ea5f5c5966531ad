// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A payment to start.
 */
public final class PaymentCreate {
    @JsonProperty("amount") private Money amount;

    @JsonProperty("payment_method") private String paymentMethod;

    @JsonProperty("reservation_id") private String reservationId;

    @JsonProperty("return_url") private String returnUrl;

    /**
     * A part of the balance of a confirmed reservation. By default all that is due; taxes that are paid at the hotel
     * are part of that only for {@code cash} and {@code card_terminal}. A hold, and a change that waits for its payment, are
     * paid in full.
     */
    public Money amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public PaymentCreate amount(Money amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The bank's id of a card, {@code pm_…}. Card numbers are sent to the bank only. For staff also {@code cash} and
     * {@code card_terminal}: the guest paid at the hotel.
     */
    public String paymentMethod() {
        return paymentMethod;
    }

    /** Sets {@link #paymentMethod()}. */
    public PaymentCreate paymentMethod(String paymentMethod) {
        this.paymentMethod = paymentMethod;
        return this;
    }

    /**
     * The reservation.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public PaymentCreate reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }

    /**
     * Where the guest returns to after 3-D Secure.
     */
    public String returnUrl() {
        return returnUrl;
    }

    /** Sets {@link #returnUrl()}. */
    public PaymentCreate returnUrl(String returnUrl) {
        this.returnUrl = returnUrl;
        return this;
    }
}
