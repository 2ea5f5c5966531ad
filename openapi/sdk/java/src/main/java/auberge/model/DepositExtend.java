// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * Another due date of a deposit.
 */
public final class DepositExtend {
    @JsonProperty("deposit_due_on") private LocalDate depositDueOn;

    /**
     * The last day to pay it, from today to the check-in date.
     */
    public LocalDate depositDueOn() {
        return depositDueOn;
    }

    /** Sets {@link #depositDueOn()}. */
    public DepositExtend depositDueOn(LocalDate depositDueOn) {
        this.depositDueOn = depositDueOn;
        return this;
    }
}
