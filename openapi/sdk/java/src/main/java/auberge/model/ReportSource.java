// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The room nights of one source.
 */
public final class ReportSource {
    @JsonProperty("commission") private Balance commission;

    @JsonProperty("room_revenue") private Balance roomRevenue;

    @JsonProperty("rooms_sold") private long roomsSold;

    @JsonProperty("source") private String source;

    /**
     * The commission for the reservations that begin in the period.
     */
    public Balance commission() {
        return commission;
    }

    /** Sets {@link #commission()}. */
    public ReportSource commission(Balance commission) {
        this.commission = commission;
        return this;
    }

    /**
     * Their price.
     */
    public Balance roomRevenue() {
        return roomRevenue;
    }

    /** Sets {@link #roomRevenue()}. */
    public ReportSource roomRevenue(Balance roomRevenue) {
        this.roomRevenue = roomRevenue;
        return this;
    }

    /**
     * The number of room nights.
     */
    public long roomsSold() {
        return roomsSold;
    }

    /** Sets {@link #roomsSold()}. */
    public ReportSource roomsSold(long roomsSold) {
        this.roomsSold = roomsSold;
        return this;
    }

    /**
     * {@code website}, {@code front_desk}, {@code partner}, {@code import}, or the name of a channel.
     */
    public String source() {
        return source;
    }

    /** Sets {@link #source()}. */
    public ReportSource source(String source) {
        this.source = source;
        return this;
    }
}
