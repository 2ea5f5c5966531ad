// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * A night of a room at the channel manager.
 */
public final class ChannelPreviewNight {
    @JsonProperty("available") private int available;

    @JsonProperty("closed_to_arrival") private boolean closedToArrival;

    @JsonProperty("closed_to_departure") private boolean closedToDeparture;

    @JsonProperty("date") private LocalDate date;

    @JsonProperty("max_stay") private int maxStay;

    @JsonProperty("min_stay") private int minStay;

    @JsonProperty("rates") private List<ChannelPreviewRate> rates;

    /**
     * The rooms for sale.
     */
    public int available() {
        return available;
    }

    /** Sets {@link #available()}. */
    public ChannelPreviewNight available(int available) {
        this.available = available;
        return this;
    }

    /**
     * Whether no stay can begin on this date.
     */
    public boolean closedToArrival() {
        return closedToArrival;
    }

    /** Sets {@link #closedToArrival()}. */
    public ChannelPreviewNight closedToArrival(boolean closedToArrival) {
        this.closedToArrival = closedToArrival;
        return this;
    }

    /**
     * Whether no stay can end on this date.
     */
    public boolean closedToDeparture() {
        return closedToDeparture;
    }

    /** Sets {@link #closedToDeparture()}. */
    public ChannelPreviewNight closedToDeparture(boolean closedToDeparture) {
        this.closedToDeparture = closedToDeparture;
        return this;
    }

    /**
     * The date on which the night begins.
     */
    public LocalDate date() {
        return date;
    }

    /** Sets {@link #date()}. */
    public ChannelPreviewNight date(LocalDate date) {
        this.date = date;
        return this;
    }

    /**
     * The most nights of a stay.
     */
    public int maxStay() {
        return maxStay;
    }

    /** Sets {@link #maxStay()}. */
    public ChannelPreviewNight maxStay(int maxStay) {
        this.maxStay = maxStay;
        return this;
    }

    /**
     * The fewest nights of a stay.
     */
    public int minStay() {
        return minStay;
    }

    /** Sets {@link #minStay()}. */
    public ChannelPreviewNight minStay(int minStay) {
        this.minStay = minStay;
        return this;
    }

    /**
     * The open rates.
     */
    public List<ChannelPreviewRate> rates() {
        return rates;
    }

    /** Sets {@link #rates()}. */
    public ChannelPreviewNight rates(List<ChannelPreviewRate> rates) {
        this.rates = rates;
        return this;
    }
}
