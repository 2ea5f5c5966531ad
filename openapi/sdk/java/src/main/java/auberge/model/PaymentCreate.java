// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * A payment to start.
 */
public final class PaymentCreate {
    @JsonProperty("amount") private Long amount;

    @JsonProperty("invoice_id") private String invoiceId;

    @JsonProperty("payer") private Payer payer;

    @JsonProperty("payment_method") private String paymentMethod;

    @JsonProperty("reservation_id") private String reservationId;

    @JsonProperty("return_url") private String returnUrl;

    @JsonProperty("value_date") private LocalDate valueDate;

    /**
     * A part of the balance of a confirmed reservation, in minor units of its currency. By default all that is due;
     * taxes that are paid at the hotel are part of that only for the methods of staff. By card, a hold and a change
     * that waits for its payment are paid in full. Staff can enter any amount above 0.
     */
    public Long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public PaymentCreate amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * For the methods of staff: the invoice that it settles. {@code amount} is then by default the amount due on that
     * document. Without it, a payment settles the invoices without days to pay and then the rest of the guest's
     * part, unless it is a bank transfer of exactly an invoice's open amount.
     */
    public String invoiceId() {
        return invoiceId;
    }

    /** Sets {@link #invoiceId()}. */
    public PaymentCreate invoiceId(String invoiceId) {
        this.invoiceId = invoiceId;
        return this;
    }

    /**
     * The booker or a guest, for whose lines alone it is. {@code amount} is then by default that payer's balance. Without
     * it and without {@code invoice_id}, it is the booker's, and pays for the other guests as far as it exceeds the
     * booker's balance.
     */
    public Payer payer() {
        return payer;
    }

    /** Sets {@link #payer()}. */
    public PaymentCreate payer(Payer payer) {
        this.payer = payer;
        return this;
    }

    /**
     * The bank's id of a card, {@code pm_…}. Card numbers are sent to the bank only. For staff also {@code cash},
     * {@code card_terminal} and {@code bank_transfer}: the guest paid the hotel directly. With {@code pm_saved}, a guest who is
     * present pays a pending change with the reservation's saved card.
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

    /**
     * For the methods of staff: the day on which the money arrived, today at the latest. The journal has it on the
     * open day all the same.
     */
    public LocalDate valueDate() {
        return valueDate;
    }

    /** Sets {@link #valueDate()}. */
    public PaymentCreate valueDate(LocalDate valueDate) {
        this.valueDate = valueDate;
        return this;
    }
}
