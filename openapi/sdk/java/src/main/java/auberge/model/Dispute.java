// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * A cardholder's claim against a payment. While one that is no inquiry is open, the payment cannot be refunded.
 */
public final class Dispute {
    @JsonProperty("amount") private long amount;

    @JsonProperty("bank_reference") private String bankReference;

    @JsonProperty("created_at") private Instant createdAt;

    @JsonProperty("currency") private String currency;

    @JsonProperty("funds_withdrawn") private boolean fundsWithdrawn;

    @JsonProperty("inquiry") private boolean inquiry;

    @JsonProperty("reason") private String reason;

    @JsonProperty("response_due_at") private Instant responseDueAt;

    @JsonProperty("status") private DisputeStatus status;

    /**
     * The disputed amount, in minor units.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public Dispute amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The id by which the bank's dashboard lists it. An import replaces it by {@code imported_1}, …
     */
    public String bankReference() {
        return bankReference;
    }

    /** Sets {@link #bankReference()}. */
    public Dispute bankReference(String bankReference) {
        this.bankReference = bankReference;
        return this;
    }

    /**
     * When it was opened.
     */
    public Instant createdAt() {
        return createdAt;
    }

    /** Sets {@link #createdAt()}. */
    public Dispute createdAt(Instant createdAt) {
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
    public Dispute currency(String currency) {
        this.currency = currency;
        return this;
    }

    /**
     * Whether the bank has taken the amount from the hotel's balance.
     */
    public boolean fundsWithdrawn() {
        return fundsWithdrawn;
    }

    /** Sets {@link #fundsWithdrawn()}. */
    public Dispute fundsWithdrawn(boolean fundsWithdrawn) {
        this.fundsWithdrawn = fundsWithdrawn;
        return this;
    }

    /**
     * Whether the cardholder's bank only asks for information. An inquiry moves no money, and can become a
     * chargeback.
     */
    public boolean inquiry() {
        return inquiry;
    }

    /** Sets {@link #inquiry()}. */
    public Dispute inquiry(boolean inquiry) {
        this.inquiry = inquiry;
        return this;
    }

    /**
     * The bank's code for the claim: {@code fraudulent}, {@code product_not_received}, {@code duplicate}, …
     */
    public String reason() {
        return reason;
    }

    /** Sets {@link #reason()}. */
    public Dispute reason(String reason) {
        this.reason = reason;
        return this;
    }

    /**
     * The deadline for evidence, while the status is {@code needs_response}.
     */
    public Instant responseDueAt() {
        return responseDueAt;
    }

    /** Sets {@link #responseDueAt()}. */
    public Dispute responseDueAt(Instant responseDueAt) {
        this.responseDueAt = responseDueAt;
        return this;
    }

    /**
     * The status of a dispute.
     */
    public DisputeStatus status() {
        return status;
    }

    /** Sets {@link #status()}. */
    public Dispute status(DisputeStatus status) {
        this.status = status;
        return this;
    }
}
