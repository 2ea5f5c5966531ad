// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * An amount that the guest was asked to pay.
 */
public final class PaymentRequest {
    @JsonProperty("amount") private long amount;

    @JsonProperty("at") private Instant at;

    @JsonProperty("currency") private String currency;

    @JsonProperty("reason") private PaymentRequestReason reason;

    /**
     * The part that is still unpaid, in minor units.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public PaymentRequest amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * When the link was mailed.
     */
    public Instant at() {
        return at;
    }

    /** Sets {@link #at()}. */
    public PaymentRequest at(Instant at) {
        this.at = at;
        return this;
    }

    /**
     * The currency code (ISO 4217).
     */
    public String currency() {
        return currency;
    }

    /** Sets {@link #currency()}. */
    public PaymentRequest currency(String currency) {
        this.currency = currency;
        return this;
    }

    /**
     * Why it was mailed.
     */
    public PaymentRequestReason reason() {
        return reason;
    }

    /** Sets {@link #reason()}. */
    public PaymentRequest reason(PaymentRequestReason reason) {
        this.reason = reason;
        return this;
    }
}
