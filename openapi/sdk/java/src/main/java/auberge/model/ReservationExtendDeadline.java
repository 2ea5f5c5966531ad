// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * Another end of an option, or another due date of a deposit. Send one of the two.
 */
public final class ReservationExtendDeadline {
    @JsonProperty("deposit_due_on") private LocalDate depositDueOn;

    @JsonProperty("option_until") private LocalDate optionUntil;

    /**
     * The last day to pay the deposit of a confirmed reservation, from today to the check-in date.
     */
    public LocalDate depositDueOn() {
        return depositDueOn;
    }

    /** Sets {@link #depositDueOn()}. */
    public ReservationExtendDeadline depositDueOn(LocalDate depositDueOn) {
        this.depositDueOn = depositDueOn;
        return this;
    }

    /**
     * The last day of an open option, from today to the check-in date.
     */
    public LocalDate optionUntil() {
        return optionUntil;
    }

    /** Sets {@link #optionUntil()}. */
    public ReservationExtendDeadline optionUntil(LocalDate optionUntil) {
        this.optionUntil = optionUntil;
        return this;
    }
}
