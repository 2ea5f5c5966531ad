// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * A portal's payout, a payment net of commission, or commission that the property has paid.
 */
public final class CompanyPayoutCreate {
    @JsonProperty("amount") private Money amount;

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
    public CompanyPayoutCreate amount(Money amount) {
        this.amount = amount;
        return this;
    }

    /**
     * {@code bank_transfer} by default, {@code cash}, {@code card_terminal}, or the id of one of the property's {@code payment_methods}.
     */
    public String method() {
        return method;
    }

    /** Sets {@link #method()}. */
    public CompanyPayoutCreate method(String method) {
        this.method = method;
        return this;
    }

    /**
     * The property has paid it to the company. That also needs {@code refunds:write}, and people need a recent sign-in.
     */
    public Boolean payOut() {
        return payOut;
    }

    /** Sets {@link #payOut()}. */
    public CompanyPayoutCreate payOut(boolean payOut) {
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
    public CompanyPayoutCreate reference(String reference) {
        this.reference = reference;
        return this;
    }

    /**
     * The day on which the money moved, today at the latest.
     */
    public LocalDate valueDate() {
        return valueDate;
    }

    /** Sets {@link #valueDate()}. */
    public CompanyPayoutCreate valueDate(LocalDate valueDate) {
        this.valueDate = valueDate;
        return this;
    }
}
