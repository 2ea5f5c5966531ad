// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The guests from one country.
 */
public final class ReportCountry {
    @JsonProperty("arrivals") private long arrivals;

    @JsonProperty("country") private String country;

    @JsonProperty("guest_nights") private long guestNights;

    /**
     * People whose first night is in the period.
     */
    public long arrivals() {
        return arrivals;
    }

    /** Sets {@link #arrivals()}. */
    public ReportCountry arrivals(long arrivals) {
        this.arrivals = arrivals;
        return this;
    }

    /**
     * Absent if it is not known.
     */
    public String country() {
        return country;
    }

    /** Sets {@link #country()}. */
    public ReportCountry country(String country) {
        this.country = country;
        return this;
    }

    /**
     * One for each person and night.
     */
    public long guestNights() {
        return guestNights;
    }

    /** Sets {@link #guestNights()}. */
    public ReportCountry guestNights(long guestNights) {
        this.guestNights = guestNights;
        return this;
    }
}
