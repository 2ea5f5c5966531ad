// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * A refund receipt. It confirms a refund and states no tax, unlike the credit note that cancels an invoice.
 */
public final class CreditNote {
    @JsonProperty("amount") private Money amount;

    @JsonProperty("issued_at") private Instant issuedAt;

    @JsonProperty("number") private String number;

    @JsonProperty("refund_id") private String refundId;

    @JsonProperty("reverses") private String reverses;

    /**
     * The amount of the refund.
     */
    public Money amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public CreditNote amount(Money amount) {
        this.amount = amount;
        return this;
    }

    /**
     * When it was issued.
     */
    public Instant issuedAt() {
        return issuedAt;
    }

    /** Sets {@link #issuedAt()}. */
    public CreditNote issuedAt(Instant issuedAt) {
        this.issuedAt = issuedAt;
        return this;
    }

    /**
     * {@code CN-000123}, consecutive for each hotel. After a restore or recovery a new series begins:
     * {@code CN-20270601093000-000001}.
     */
    public String number() {
        return number;
    }

    /** Sets {@link #number()}. */
    public CreditNote number(String number) {
        this.number = number;
        return this;
    }

    /**
     * The refund that it documents.
     */
    public String refundId() {
        return refundId;
    }

    /** Sets {@link #refundId()}. */
    public CreditNote refundId(String refundId) {
        this.refundId = refundId;
        return this;
    }

    /**
     * The refund receipt that this one reverses, because the bank returned the money of the refund.
     */
    public String reverses() {
        return reverses;
    }

    /** Sets {@link #reverses()}. */
    public CreditNote reverses(String reverses) {
        this.reverses = reverses;
        return this;
    }
}
