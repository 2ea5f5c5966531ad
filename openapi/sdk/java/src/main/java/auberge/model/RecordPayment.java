// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * A payment in an export.
 */
public final class RecordPayment {
    @JsonProperty("amount") private long amount;

    @JsonProperty("date") private LocalDate date;

    @JsonProperty("payment_method") private String paymentMethod;

    /**
     * Negative for a refund.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public RecordPayment amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The business date.
     */
    public LocalDate date() {
        return date;
    }

    /** Sets {@link #date()}. */
    public RecordPayment date(LocalDate date) {
        this.date = date;
        return this;
    }

    /**
     * As in reports.
     */
    public String paymentMethod() {
        return paymentMethod;
    }

    /** Sets {@link #paymentMethod()}. */
    public RecordPayment paymentMethod(String paymentMethod) {
        this.paymentMethod = paymentMethod;
        return this;
    }
}
