// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The room nights of one room type.
 */
public final class ReportRoomType {
    @JsonProperty("adr") private Balance adr;

    @JsonProperty("guest_nights") private long guestNights;

    @JsonProperty("room_revenue") private Balance roomRevenue;

    @JsonProperty("room_type_name") private String roomTypeName;

    @JsonProperty("rooms_available") private long roomsAvailable;

    @JsonProperty("rooms_sold") private long roomsSold;

    /**
     * The average daily rate.
     */
    public Balance adr() {
        return adr;
    }

    /** Sets {@link #adr()}. */
    public ReportRoomType adr(Balance adr) {
        this.adr = adr;
        return this;
    }

    /**
     * One for each person and night.
     */
    public long guestNights() {
        return guestNights;
    }

    /** Sets {@link #guestNights()}. */
    public ReportRoomType guestNights(long guestNights) {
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
    public ReportRoomType roomRevenue(Balance roomRevenue) {
        this.roomRevenue = roomRevenue;
        return this;
    }

    /**
     * The name under which they were booked.
     */
    public String roomTypeName() {
        return roomTypeName;
    }

    /** Sets {@link #roomTypeName()}. */
    public ReportRoomType roomTypeName(String roomTypeName) {
        this.roomTypeName = roomTypeName;
        return this;
    }

    /**
     * The inventory, without rooms that are out of order.
     */
    public long roomsAvailable() {
        return roomsAvailable;
    }

    /** Sets {@link #roomsAvailable()}. */
    public ReportRoomType roomsAvailable(long roomsAvailable) {
        this.roomsAvailable = roomsAvailable;
        return this;
    }

    /**
     * The number of room nights.
     */
    public long roomsSold() {
        return roomsSold;
    }

    /** Sets {@link #roomsSold()}. */
    public ReportRoomType roomsSold(long roomsSold) {
        this.roomsSold = roomsSold;
        return this;
    }
}
