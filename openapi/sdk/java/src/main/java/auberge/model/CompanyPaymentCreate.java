// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Money that a company has paid, or that it has got back.
 */
public final class CompanyPaymentCreate {
    @JsonProperty("amount") private Money amount;

    @JsonProperty("invoice_ids") private List<String> invoiceIds;

    @JsonProperty("method") private PaymentMethodCode method;

    @JsonProperty("pay_out") private Boolean payOut;

    @JsonProperty("reference") private String reference;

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
     * The open invoices that it settles, in this order; by default all, the oldest first.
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
     * By default {@code bank_transfer}; not {@code card}.
     */
    public PaymentMethodCode method() {
        return method;
    }

    /** Sets {@link #method()}. */
    public CompanyPaymentCreate method(PaymentMethodCode method) {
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
}
