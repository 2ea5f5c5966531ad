// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * Another end of an option.
 */
public final class OptionExtend {
    @JsonProperty("option_until") private LocalDate optionUntil;

    /**
     * Its last day, from today to the check-in date.
     */
    public LocalDate optionUntil() {
        return optionUntil;
    }

    /** Sets {@link #optionUntil()}. */
    public OptionExtend optionUntil(LocalDate optionUntil) {
        this.optionUntil = optionUntil;
        return this;
    }
}
