// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * A refund to create.
 */
public final class RefundCreate {
    @JsonProperty("allow_overdraft") private Boolean allowOverdraft;

    @JsonProperty("amount") private Long amount;

    @JsonProperty("beyond_credit") private BeyondCredit beyondCredit;

    @JsonProperty("line_numbers") private List<Integer> lineNumbers;

    @JsonProperty("payment_method") private String paymentMethod;

    @JsonProperty("reason") private String reason;

    /**
     * Confirms a payout of more cash than the cash book has.
     */
    public Boolean allowOverdraft() {
        return allowOverdraft;
    }

    /** Sets {@link #allowOverdraft()}. */
    public RefundCreate allowOverdraft(boolean allowOverdraft) {
        this.allowOverdraft = allowOverdraft;
        return this;
    }

    /**
     * In minor units of the payment's currency; by default all that is left.
     */
    public Long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public RefundCreate amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The meaning of the part that exceeds the payer's credit. It is required if there is such a part, unless there
     * are {@code line_numbers}.
     */
    public BeyondCredit beyondCredit() {
        return beyondCredit;
    }

    /** Sets {@link #beyondCredit()}. */
    public RefundCreate beyondCredit(BeyondCredit beyondCredit) {
        this.beyondCredit = beyondCredit;
        return this;
    }

    /**
     * The folio's charges that the discount lowers. It then takes back exactly their taxes, and {@code amount} is by
     * default all that is left of them. Without them, it lowers the payer's nights first.
     */
    public List<Integer> lineNumbers() {
        return lineNumbers;
    }

    /** Sets {@link #lineNumbers()}. */
    public RefundCreate lineNumbers(List<Integer> lineNumbers) {
        this.lineNumbers = lineNumbers;
        return this;
    }

    /**
     * How staff pays out a payment that the hotel has taken itself or has imported: not {@code card}. By default the
     * payment's own method.
     */
    public String paymentMethod() {
        return paymentMethod;
    }

    /** Sets {@link #paymentMethod()}. */
    public RefundCreate paymentMethod(String paymentMethod) {
        this.paymentMethod = paymentMethod;
        return this;
    }

    /**
     * The reason, which the guest reads.
     */
    public String reason() {
        return reason;
    }

    /** Sets {@link #reason()}. */
    public RefundCreate reason(String reason) {
        this.reason = reason;
        return this;
    }
}
