// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * A refund to create.
 */
public final class RefundCreate {
    @JsonProperty("amount") private Money amount;

    @JsonProperty("correction") private Boolean correction;

    @JsonProperty("lines") private List<Long> lines;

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
     * The numbers of the folio's charges that it is for. The discount then takes back exactly their taxes, and
     * {@code amount} is by default all that is left of them. Without them, the discount is spread over the nights.
     */
    public List<Long> lines() {
        return lines;
    }

    /** Sets {@link #lines()}. */
    public RefundCreate lines(List<Long> lines) {
        this.lines = lines;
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
