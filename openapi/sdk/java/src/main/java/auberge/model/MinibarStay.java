// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * A stay as housekeeping sees it.
 */
public final class MinibarStay {
    @JsonProperty("departed") private boolean departed;

    @JsonProperty("first_night") private LocalDate firstNight;

    @JsonProperty("lines") private List<MinibarLine> lines;

    /**
     * Whether its guests have left the room.
     */
    public boolean departed() {
        return departed;
    }

    /** Sets {@link #departed()}. */
    public MinibarStay departed(boolean departed) {
        this.departed = departed;
        return this;
    }

    /**
     * Its first night in the room.
     */
    public LocalDate firstNight() {
        return firstNight;
    }

    /** Sets {@link #firstNight()}. */
    public MinibarStay firstNight(LocalDate firstNight) {
        this.firstNight = firstNight;
        return this;
    }

    /**
     * The articles that anybody has posted to it today.
     */
    public List<MinibarLine> lines() {
        return lines;
    }

    /** Sets {@link #lines()}. */
    public MinibarStay lines(List<MinibarLine> lines) {
        this.lines = lines;
        return this;
    }
}
