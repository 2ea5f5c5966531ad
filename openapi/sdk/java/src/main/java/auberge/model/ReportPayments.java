// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The money that came in one way.
 */
public final class ReportPayments {
    @JsonProperty("paid_back") private long paidBack;

    @JsonProperty("paid_by") private String paidBy;

    @JsonProperty("received") private long received;

    /**
     * The sum of the refunds.
     */
    public long paidBack() {
        return paidBack;
    }

    /** Sets {@link #paidBack()}. */
    public ReportPayments paidBack(long paidBack) {
        this.paidBack = paidBack;
        return this;
    }

    /**
     * {@code card}, {@code cash}, {@code card_terminal}, {@code bank_transfer} or {@code paid_elsewhere}.
     */
    public String paidBy() {
        return paidBy;
    }

    /** Sets {@link #paidBy()}. */
    public ReportPayments paidBy(String paidBy) {
        this.paidBy = paidBy;
        return this;
    }

    /**
     * The sum of the payments.
     */
    public long received() {
        return received;
    }

    /** Sets {@link #received()}. */
    public ReportPayments received(long received) {
        this.received = received;
        return this;
    }
}
