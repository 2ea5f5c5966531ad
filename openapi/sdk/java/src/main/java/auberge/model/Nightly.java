// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * The price of one night for all rooms.
 */
public final class Nightly {
    @JsonProperty("amount") private long amount;

    @JsonProperty("date") private LocalDate date;

    @JsonProperty("room_type_id") private String roomTypeId;

    /**
     * The amount, in minor units of the currency.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public Nightly amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The date on which the night begins.
     */
    public LocalDate date() {
        return date;
    }

    /** Sets {@link #date()}. */
    public Nightly date(LocalDate date) {
        this.date = date;
        return this;
    }

    /**
     * The room type of this night, if the guest has moved to another one since.
     */
    public String roomTypeId() {
        return roomTypeId;
    }

    /** Sets {@link #roomTypeId()}. */
    public Nightly roomTypeId(String roomTypeId) {
        this.roomTypeId = roomTypeId;
        return this;
    }
}
