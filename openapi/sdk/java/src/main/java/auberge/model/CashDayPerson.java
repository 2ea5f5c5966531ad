// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The cash that one person has handled on a day.
 */
public final class CashDayPerson {
    @JsonProperty("by") private String by;

    @JsonProperty("by_name") private String byName;

    @JsonProperty("difference_amount") private long differenceAmount;

    @JsonProperty("payout_amount") private long payoutAmount;

    @JsonProperty("received_amount") private long receivedAmount;

    @JsonProperty("refunded_amount") private long refundedAmount;

    /**
     * The user or client, if that is known.
     */
    public String by() {
        return by;
    }

    /** Sets {@link #by()}. */
    public CashDayPerson by(String by) {
        this.by = by;
        return this;
    }

    /**
     * The name that the hotel keeps for that user.
     */
    public String byName() {
        return byName;
    }

    /** Sets {@link #byName()}. */
    public CashDayPerson byName(String byName) {
        this.byName = byName;
        return this;
    }

    /**
     * The differences of counts, in minor units; negative if cash was short.
     */
    public long differenceAmount() {
        return differenceAmount;
    }

    /** Sets {@link #differenceAmount()}. */
    public CashDayPerson differenceAmount(long differenceAmount) {
        this.differenceAmount = differenceAmount;
        return this;
    }

    /**
     * The payouts, in minor units.
     */
    public long payoutAmount() {
        return payoutAmount;
    }

    /** Sets {@link #payoutAmount()}. */
    public CashDayPerson payoutAmount(long payoutAmount) {
        this.payoutAmount = payoutAmount;
        return this;
    }

    /**
     * The payments, in minor units.
     */
    public long receivedAmount() {
        return receivedAmount;
    }

    /** Sets {@link #receivedAmount()}. */
    public CashDayPerson receivedAmount(long receivedAmount) {
        this.receivedAmount = receivedAmount;
        return this;
    }

    /**
     * The refunds, in minor units.
     */
    public long refundedAmount() {
        return refundedAmount;
    }

    /** Sets {@link #refundedAmount()}. */
    public CashDayPerson refundedAmount(long refundedAmount) {
        this.refundedAmount = refundedAmount;
        return this;
    }
}
