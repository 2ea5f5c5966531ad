// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * Money that a company has paid.
 */
public final class CompanyPaymentCreate {
    @JsonProperty("amount") private long amount;

    @JsonProperty("invoice_ids") private List<String> invoiceIds;

    @JsonProperty("payment_method") private String paymentMethod;

    @JsonProperty("reference") private String reference;

    @JsonProperty("value_date") private LocalDate valueDate;

    /**
     * In minor units of the hotel's currency.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public CompanyPaymentCreate amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The open or written-off invoices that it settles, in this order; by default all that are open, the oldest
     * first.
     */
    public List<String> invoiceIds() {
        return invoiceIds;
    }

    /** Sets {@link #invoiceIds()}. */
    public CompanyPaymentCreate invoiceIds(List<String> invoiceIds) {
        this.invoiceIds = invoiceIds;
        return this;
    }

    /**
     * {@code bank_transfer}, {@code cash}, {@code card_terminal}, or the id of one of the hotel's {@code payment_methods}.
     */
    public String paymentMethod() {
        return paymentMethod;
    }

    /** Sets {@link #paymentMethod()}. */
    public CompanyPaymentCreate paymentMethod(String paymentMethod) {
        this.paymentMethod = paymentMethod;
        return this;
    }

    /**
     * The text of the transfer.
     */
    public String reference() {
        return reference;
    }

    /** Sets {@link #reference()}. */
    public CompanyPaymentCreate reference(String reference) {
        this.reference = reference;
        return this;
    }

    /**
     * The day on which the money moved, today at the latest. The entry is posted today all the same.
     */
    public LocalDate valueDate() {
        return valueDate;
    }

    /** Sets {@link #valueDate()}. */
    public CompanyPaymentCreate valueDate(LocalDate valueDate) {
        this.valueDate = valueDate;
        return this;
    }
}
