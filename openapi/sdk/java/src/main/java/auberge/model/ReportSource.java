// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The room nights of one source.
 */
public final class ReportSource {
    @JsonProperty("adr") private Balance adr;

    @JsonProperty("commission") private Balance commission;

    @JsonProperty("guest_nights") private long guestNights;

    @JsonProperty("room_revenue") private Balance roomRevenue;

    @JsonProperty("rooms_sold") private long roomsSold;

    @JsonProperty("source") private String source;

    /**
     * The average daily rate.
     */
    public Balance adr() {
        return adr;
    }

    /** Sets {@link #adr()}. */
    public ReportSource adr(Balance adr) {
        this.adr = adr;
        return this;
    }

    /**
     * That of a portal counts on the day of arrival, and that of an agent on the day of departure.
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
     * One for each person and night.
     */
    public long guestNights() {
        return guestNights;
    }

    /** Sets {@link #guestNights()}. */
    public ReportSource guestNights(long guestNights) {
        this.guestNights = guestNights;
        return this;
    }

    /**
     * Their price, without meals.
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
