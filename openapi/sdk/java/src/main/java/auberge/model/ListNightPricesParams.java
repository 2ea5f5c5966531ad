// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * Query parameters.
 */
public final class ListNightPricesParams {
    @JsonProperty("from") private LocalDate from;

    @JsonProperty("to") private LocalDate to;

    @JsonProperty("guests") private Integer guests;

    @JsonProperty("adults") private Integer adults;

    @JsonProperty("children") private String children;

    @JsonProperty("rooms") private Integer rooms;

    /**
     * The first night
     */
    public LocalDate from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public ListNightPricesParams from(LocalDate from) {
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
    public ListNightPricesParams to(LocalDate to) {
        this.to = to;
        return this;
    }

    /**
     * The number of guests in all rooms, with the children; at least one for each room. If omitted, two, or one for
     * each room if there are more rooms.
     */
    public Integer guests() {
        return guests;
    }

    /** Sets {@link #guests()}. */
    public ListNightPricesParams guests(int guests) {
        this.guests = guests;
        return this;
    }

    /**
     * In place of {@code guests}: the number of adults, to which the {@code children} are added.
     */
    public Integer adults() {
        return adults;
    }

    /** Sets {@link #adults()}. */
    public ListNightPricesParams adults(int adults) {
        this.adults = adults;
        return this;
    }

    /**
     * The age of each child among the guests, separated by commas: {@code 4,9}. Tourist taxes can depend on it.
     */
    public String children() {
        return children;
    }

    /** Sets {@link #children()}. */
    public ListNightPricesParams children(String children) {
        this.children = children;
        return this;
    }

    /**
     * The number of rooms, all of one room type.
     */
    public Integer rooms() {
        return rooms;
    }

    /** Sets {@link #rooms()}. */
    public ListNightPricesParams rooms(int rooms) {
        this.rooms = rooms;
        return this;
    }
}
