// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * Query parameters.
 */
public final class GetHotelCalendarParams {
    @JsonProperty("from") private LocalDate from;

    @JsonProperty("to") private LocalDate to;

    /**
     * The first night
     */
    public LocalDate from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public GetHotelCalendarParams from(LocalDate from) {
        this.from = from;
        return this;
    }

    /**
     * The last night, included
     */
    public LocalDate to() {
        return to;
    }

    /** Sets {@link #to()}. */
    public GetHotelCalendarParams to(LocalDate to) {
        this.to = to;
        return this;
    }
}
