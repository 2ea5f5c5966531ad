// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * A portal's payout, a payment net of commission, or commission that the hotel has paid.
 */
public final class CompanyPayoutCreate {
    @JsonProperty("amount") private long amount;

    @JsonProperty("pay_out") private Boolean payOut;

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
    public CompanyPayoutCreate amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The hotel has paid it to the company. That also needs {@code refunds:write}, and people need a recent sign-in.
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
     * {@code bank_transfer}, {@code cash}, {@code card_terminal}, or the id of one of the hotel's {@code payment_methods}.
     */
    public String paymentMethod() {
        return paymentMethod;
    }

    /** Sets {@link #paymentMethod()}. */
    public CompanyPayoutCreate paymentMethod(String paymentMethod) {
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
    public CompanyPayoutCreate reference(String reference) {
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
    public CompanyPayoutCreate valueDate(LocalDate valueDate) {
        this.valueDate = valueDate;
        return this;
    }
}
