// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Optional;

/**
 * Changes. Absent members are unchanged.
 */
public final class PaymentRuleUpdate {
    @JsonProperty("charge_days_before") private Optional<Integer> chargeDaysBefore;

    @JsonProperty("due") private PaymentDue due;

    @JsonProperty("percent") private Optional<Double> percent;

    /**
     * The saved card is charged the rest so many days before arrival. Only for {@code deposit} and {@code guarantee}. If absent,
     * the rest of a deposit is charged on the day of arrival, and a guaranteed stay is paid at the hotel.
     */
    public PaymentRuleUpdate chargeDaysBefore(Integer chargeDaysBefore) {
        this.chargeDaysBefore = Optional.ofNullable(chargeDaysBefore);
        return this;
    }

    /**
     * The payment that is due when booking.
     */
    public PaymentRuleUpdate due(PaymentDue due) {
        this.due = due;
        return this;
    }

    /**
     * The deposit, in whole percent of the total. Only for {@code deposit}, which requires it. 100 means {@code now}.
     */
    public PaymentRuleUpdate percent(Double percent) {
        this.percent = Optional.ofNullable(percent);
        return this;
    }
}
