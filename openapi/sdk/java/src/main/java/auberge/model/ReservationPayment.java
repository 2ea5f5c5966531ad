// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * When a reservation is paid. Whatever is charged neither now nor later is paid at the hotel.
 */
public final class ReservationPayment {
    @JsonProperty("awaits") private HoldStep awaits;

    @JsonProperty("card") private String card;

    @JsonProperty("deposit") private UnpaidDeposit deposit;

    @JsonProperty("due") private PaymentDue due;

    @JsonProperty("due_now") private Money dueNow;

    @JsonProperty("later") private List<ScheduledCharge> later;

    @JsonProperty("open_request") private PaymentRequest openRequest;

    @JsonProperty("url") private String url;

    /**
     * The next step of a hold. {@code payment} and {@code card}: create a payment, which is for 0 if it only saves the card.
     * {@code confirmation} and {@code email_code}: confirm the reservation, the latter with the code that the guest was mailed.
     */
    public HoldStep awaits() {
        return awaits;
    }

    /** Sets {@link #awaits()}. */
    public ReservationPayment awaits(HoldStep awaits) {
        this.awaits = awaits;
        return this;
    }

    /**
     * The saved card, masked: {@code Visa •••• 4242}.
     */
    public String card() {
        return card;
    }

    /** Sets {@link #card()}. */
    public ReservationPayment card(String card) {
        this.card = card;
        return this;
    }

    /**
     * Present while a deposit that is due by a date is unpaid, until the arrival. After the confirmation it is a
     * part of {@code due_now}.
     */
    public UnpaidDeposit deposit() {
        return deposit;
    }

    /** Sets {@link #deposit()}. */
    public ReservationPayment deposit(UnpaidDeposit deposit) {
        this.deposit = deposit;
        return this;
    }

    /**
     * The terms of its rate plan, or those that staff has chosen; for different rooms, the most that one of them
     * asks for.
     */
    public PaymentDue due() {
        return due;
    }

    /** Sets {@link #due()}. */
    public ReservationPayment due(PaymentDue due) {
        this.due = due;
        return this;
    }

    /**
     * The amount that confirms a hold. Afterwards, the amount that is due by now and not paid.
     */
    public Money dueNow() {
        return dueNow;
    }

    /** Sets {@link #dueNow()}. */
    public ReservationPayment dueNow(Money dueNow) {
        this.dueNow = dueNow;
        return this;
    }

    /**
     * The later charges of the saved card. Omitted if there are none.
     */
    public List<ScheduledCharge> later() {
        return later;
    }

    /** Sets {@link #later()}. */
    public ReservationPayment later(List<ScheduledCharge> later) {
        this.later = later;
        return this;
    }

    /**
     * Present while a payment link that the guest was mailed is unpaid.
     */
    public PaymentRequest openRequest() {
        return openRequest;
    }

    /** Sets {@link #openRequest()}. */
    public ReservationPayment openRequest(PaymentRequest openRequest) {
        this.openRequest = openRequest;
        return this;
    }

    /**
     * The page on which the guest pays for the hold or gives a card, without an account. Present while the hold
     * awaits {@code payment} or {@code card}, for its owner with {@code reservations:write} or {@code payments:write}. Give it to the guest
     * only.
     */
    public String url() {
        return url;
    }

    /** Sets {@link #url()}. */
    public ReservationPayment url(String url) {
        this.url = url;
        return this;
    }
}
