// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * A refund.
 */
public final class Refund {
    @JsonProperty("amount") private long amount;

    @JsonProperty("created_at") private Instant createdAt;

    @JsonProperty("currency") private String currency;

    @JsonProperty("id") private String id;

    @JsonProperty("payment_id") private String paymentId;

    @JsonProperty("reason") private String reason;

    @JsonProperty("retry_id") private String retryId;

    @JsonProperty("settled_at") private Instant settledAt;

    @JsonProperty("settled_otherwise") private String settledOtherwise;

    @JsonProperty("settled_with") private String settledWith;

    @JsonProperty("status") private RefundStatus status;

    @JsonProperty("withdrawn") private boolean withdrawn;

    /**
     * In minor units.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public Refund amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * When it was requested.
     */
    public Instant createdAt() {
        return createdAt;
    }

    /** Sets {@link #createdAt()}. */
    public Refund createdAt(Instant createdAt) {
        this.createdAt = createdAt;
        return this;
    }

    /**
     * The currency code (ISO 4217), such as {@code EUR}.
     */
    public String currency() {
        return currency;
    }

    /** Sets {@link #currency()}. */
    public Refund currency(String currency) {
        this.currency = currency;
        return this;
    }

    /**
     * {@code ref_…}
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public Refund id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The payment.
     */
    public String paymentId() {
        return paymentId;
    }

    /** Sets {@link #paymentId()}. */
    public Refund paymentId(String paymentId) {
        this.paymentId = paymentId;
        return this;
    }

    /**
     * {@code cancelled}, {@code too_late}, {@code bank_mismatch}, {@code booking_lost}, {@code at_bank} for one made in the bank's
     * dashboard, or the text entered by staff.
     */
    public String reason() {
        return reason;
    }

    /** Sets {@link #reason()}. */
    public Refund reason(String reason) {
        this.reason = reason;
        return this;
    }

    /**
     * The refund that replaces this one, which failed.
     */
    public String retryId() {
        return retryId;
    }

    /** Sets {@link #retryId()}. */
    public Refund retryId(String retryId) {
        this.retryId = retryId;
        return this;
    }

    /**
     * When it succeeded or failed.
     */
    public Instant settledAt() {
        return settledAt;
    }

    /** Sets {@link #settledAt()}. */
    public Refund settledAt(Instant settledAt) {
        this.settledAt = settledAt;
        return this;
    }

    /**
     * How staff paid the guest, because the bank could not.
     */
    public String settledOtherwise() {
        return settledOtherwise;
    }

    /** Sets {@link #settledOtherwise()}. */
    public Refund settledOtherwise(String settledOtherwise) {
        this.settledOtherwise = settledOtherwise;
        return this;
    }

    /**
     * The payment method with which it was settled.
     */
    public String settledWith() {
        return settledWith;
    }

    /** Sets {@link #settledWith()}. */
    public Refund settledWith(String settledWith) {
        this.settledWith = settledWith;
        return this;
    }

    /**
     * The status of a refund.
     */
    public RefundStatus status() {
        return status;
    }

    /** Sets {@link #status()}. */
    public Refund status(RefundStatus status) {
        this.status = status;
        return this;
    }

    /**
     * Whether it failed and is not owed any more, because the payer's credit is used up.
     */
    public boolean withdrawn() {
        return withdrawn;
    }

    /** Sets {@link #withdrawn()}. */
    public Refund withdrawn(boolean withdrawn) {
        this.withdrawn = withdrawn;
        return this;
    }
}
