// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * A payment, or the part of one, that an invoice settles.
 */
public final class InvoicePayment {
    @JsonProperty("amount") private long amount;

    @JsonProperty("date") private LocalDate date;

    @JsonProperty("payment_method") private String paymentMethod;

    /**
     * In minor units, less its refunds.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public InvoicePayment amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The date of its posting.
     */
    public LocalDate date() {
        return date;
    }

    /** Sets {@link #date()}. */
    public InvoicePayment date(LocalDate date) {
        this.date = date;
        return this;
    }

    /**
     * {@code card}, {@code cash}, {@code card_terminal}, {@code bank_transfer} or {@code paid_elsewhere}.
     */
    public String paymentMethod() {
        return paymentMethod;
    }

    /** Sets {@link #paymentMethod()}. */
    public InvoicePayment paymentMethod(String paymentMethod) {
        this.paymentMethod = paymentMethod;
        return this;
    }
}
