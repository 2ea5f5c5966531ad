// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * A refund receipt. It confirms a refund and states no tax, unlike the credit note that cancels an invoice.
 */
public final class RefundReceipt {
    @JsonProperty("amount") private long amount;

    @JsonProperty("currency") private String currency;

    @JsonProperty("issued_at") private Instant issuedAt;

    @JsonProperty("number") private String number;

    @JsonProperty("refund_id") private String refundId;

    @JsonProperty("reverses_receipt_number") private String reversesReceiptNumber;

    /**
     * The amount of the refund, in minor units.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public RefundReceipt amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The currency code (ISO 4217), such as {@code EUR}.
     */
    public String currency() {
        return currency;
    }

    /** Sets {@link #currency()}. */
    public RefundReceipt currency(String currency) {
        this.currency = currency;
        return this;
    }

    /**
     * When it was issued.
     */
    public Instant issuedAt() {
        return issuedAt;
    }

    /** Sets {@link #issuedAt()}. */
    public RefundReceipt issuedAt(Instant issuedAt) {
        this.issuedAt = issuedAt;
        return this;
    }

    /**
     * {@code RF-000123}, consecutive for each hotel. After a restore or recovery a new series begins:
     * {@code RF-20270601093000-000001}.
     */
    public String number() {
        return number;
    }

    /** Sets {@link #number()}. */
    public RefundReceipt number(String number) {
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
    public RefundReceipt refundId(String refundId) {
        this.refundId = refundId;
        return this;
    }

    /**
     * The refund receipt that this one reverses, because the bank returned the money of the refund.
     */
    public String reversesReceiptNumber() {
        return reversesReceiptNumber;
    }

    /** Sets {@link #reversesReceiptNumber()}. */
    public RefundReceipt reversesReceiptNumber(String reversesReceiptNumber) {
        this.reversesReceiptNumber = reversesReceiptNumber;
        return this;
    }
}
