// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The payment terms of a rate plan.
 */
public final class PaymentRule {
    @JsonProperty("charge_days_before") private Integer chargeDaysBefore;

    @JsonProperty("due") private PaymentDue due;

    @JsonProperty("percent") private Double percent;

    /**
     * The saved card is charged the rest so many days before arrival. Only for {@code deposit} and {@code guarantee}. If absent,
     * the rest of a deposit is charged on the day of arrival, and a guaranteed stay is paid at the hotel.
     */
    public Integer chargeDaysBefore() {
        return chargeDaysBefore;
    }

    /** Sets {@link #chargeDaysBefore()}. */
    public PaymentRule chargeDaysBefore(int chargeDaysBefore) {
        this.chargeDaysBefore = chargeDaysBefore;
        return this;
    }

    /**
     * The payment that is due when booking.
     */
    public PaymentDue due() {
        return due;
    }

    /** Sets {@link #due()}. */
    public PaymentRule due(PaymentDue due) {
        this.due = due;
        return this;
    }

    /**
     * The deposit, in whole percent of the total. Only for {@code deposit}, which requires it. 100 means {@code now}.
     */
    public Double percent() {
        return percent;
    }

    /** Sets {@link #percent()}. */
    public PaymentRule percent(double percent) {
        this.percent = percent;
        return this;
    }
}
