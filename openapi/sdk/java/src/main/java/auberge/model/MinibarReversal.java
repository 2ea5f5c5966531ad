// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * The stay to which an article was posted by mistake.
 */
public final class MinibarReversal {
    @JsonProperty("first_night") private LocalDate firstNight;

    /**
     * That of one of the minibar's {@code stays}.
     */
    public LocalDate firstNight() {
        return firstNight;
    }

    /** Sets {@link #firstNight()}. */
    public MinibarReversal firstNight(LocalDate firstNight) {
        this.firstNight = firstNight;
        return this;
    }
}
