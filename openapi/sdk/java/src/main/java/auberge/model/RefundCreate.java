// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A refund to create.
 */
public final class RefundCreate {
    @JsonProperty("amount") private Money amount;

    @JsonProperty("correction") private Boolean correction;

    @JsonProperty("reason") private String reason;

    /**
     * The amount; by default all that is left.
     */
    public Money amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public RefundCreate amount(Money amount) {
        this.amount = amount;
        return this;
    }

    /**
     * If true, the amount is due again, and {@code reason} is not used: the payment was recorded by mistake, or the guest
     * pays in another way. Otherwise the folio gets a discount of this amount.
     */
    public Boolean correction() {
        return correction;
    }

    /** Sets {@link #correction()}. */
    public RefundCreate correction(boolean correction) {
        this.correction = correction;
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
