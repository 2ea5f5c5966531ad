// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * Query parameters.
 */
public final class PreviewChannelConnectionParams {
    @JsonProperty("from") private LocalDate from;

    /**
     * The first night; today by default. The preview stays within the nights that are sent.
     */
    public LocalDate from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public PreviewChannelConnectionParams from(LocalDate from) {
        this.from = from;
        return this;
    }
}
