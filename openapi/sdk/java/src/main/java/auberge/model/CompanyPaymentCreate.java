// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * Money that a company has paid, or that it has got back.
 */
public final class CompanyPaymentCreate {
    @JsonProperty("amount") private Money amount;

    @JsonProperty("invoice_ids") private List<String> invoiceIds;

    @JsonProperty("method") private String method;

    @JsonProperty("pay_out") private Boolean payOut;

    @JsonProperty("reference") private String reference;

    @JsonProperty("value_date") private LocalDate valueDate;

    /**
     * In the currency of the property.
     */
    public Money amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public CompanyPaymentCreate amount(Money amount) {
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
     * {@code bank_transfer} by default, {@code cash}, {@code card_terminal}, or the id of one of the property's {@code payment_methods}.
     */
    public String method() {
        return method;
    }

    /** Sets {@link #method()}. */
    public CompanyPaymentCreate method(String method) {
        this.method = method;
        return this;
    }

    /**
     * Records a refund instead: the property has paid this much of the company's credit back to it.
     */
    public Boolean payOut() {
        return payOut;
    }

    /** Sets {@link #payOut()}. */
    public CompanyPaymentCreate payOut(boolean payOut) {
        this.payOut = payOut;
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
