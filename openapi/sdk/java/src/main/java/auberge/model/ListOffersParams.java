// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * Query parameters.
 */
public final class ListOffersParams {
    @JsonProperty("check_in") private LocalDate checkIn;

    @JsonProperty("check_out") private LocalDate checkOut;

    @JsonProperty("guests") private Integer guests;

    @JsonProperty("adults") private Integer adults;

    @JsonProperty("children") private String children;

    @JsonProperty("rooms") private Integer rooms;

    @JsonProperty("reservation_id") private String reservationId;

    @JsonProperty("stay_id") private String stayId;

    @JsonProperty("promo_code") private String promoCode;

    @JsonProperty("extras") private String extras;

    @JsonProperty("override_restrictions") private Boolean overrideRestrictions;

    @JsonProperty("include_sold_out") private Boolean includeSoldOut;

    @JsonProperty("block_id") private String blockId;

    @JsonProperty("company_id") private String companyId;

    @JsonProperty("limit") private Integer limit;

    @JsonProperty("cursor") private String cursor;

    /**
     * The check-in date, local to the hotel
     */
    public LocalDate checkIn() {
        return checkIn;
    }

    /** Sets {@link #checkIn()}. */
    public ListOffersParams checkIn(LocalDate checkIn) {
        this.checkIn = checkIn;
        return this;
    }

    /**
     * The check-out date
     */
    public LocalDate checkOut() {
        return checkOut;
    }

    /** Sets {@link #checkOut()}. */
    public ListOffersParams checkOut(LocalDate checkOut) {
        this.checkOut = checkOut;
        return this;
    }

    /**
     * The number of guests in all rooms, with the children; at least one for each room. If omitted, two, or one for
     * each room if there are more rooms; with {@code reservation_id}, the booked adults and the children.
     */
    public Integer guests() {
        return guests;
    }

    /** Sets {@link #guests()}. */
    public ListOffersParams guests(int guests) {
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
    public ListOffersParams adults(int adults) {
        this.adults = adults;
        return this;
    }

    /**
     * The age of each child among the guests, separated by commas: {@code 4,9}. Prices and tourist taxes can depend on it.
     * If omitted with {@code reservation_id}, the children stay, unless {@code guests} leaves no adult beside them.
     */
    public String children() {
        return children;
    }

    /** Sets {@link #children()}. */
    public ListOffersParams children(String children) {
        this.children = children;
        return this;
    }

    /**
     * The number of rooms. If omitted, one; with {@code reservation_id}, as booked.
     */
    public Integer rooms() {
        return rooms;
    }

    /** Sets {@link #rooms()}. */
    public ListOffersParams rooms(int rooms) {
        this.rooms = rooms;
        return this;
    }

    /**
     * A reservation of yours at this hotel whose stay you want to change. It keeps all that the request does not
     * name. Its own rooms count as available, and nights that it keeps in the same room type and rate plan keep
     * their price. Needs an access token.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public ListOffersParams reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }

    /**
     * With {@code reservation_id}: the one room that changes. Dates, guests and children are then those of this room, and
     * each offer is for the whole reservation. Without it, a reservation of different rooms has one offer: the same
     * rooms for these dates.
     */
    public String stayId() {
        return stayId;
    }

    /** Sets {@link #stayId()}. */
    public ListOffersParams stayId(String stayId) {
        this.stayId = stayId;
        return this;
    }

    /**
     * A promotion code of the hotel; 422 if it is not valid for this stay or is used up, and 429 after ten wrong
     * codes from one address. With {@code reservation_id}, the reservation's own code applies if this is omitted.
     */
    public String promoCode() {
        return promoCode;
    }

    /** Sets {@link #promoCode()}. */
    public ListOffersParams promoCode(String promoCode) {
        this.promoCode = promoCode;
        return this;
    }

    /**
     * Extras to include in each offer: ids from the hotel's {@code extras} separated by commas, each with an optional
     * quantity after a colon. With {@code reservation_id}, they replace the reservation's extras, and {@code none} removes
     * these.
     */
    public String extras() {
        return extras;
    }

    /** Sets {@link #extras()}. */
    public ListOffersParams extras(String extras) {
        this.extras = extras;
        return this;
    }

    /**
     * For staff: also lists rooms that restrictions or closed nights exclude. They are booked with an
     * {@code override_reason}.
     */
    public Boolean overrideRestrictions() {
        return overrideRestrictions;
    }

    /** Sets {@link #overrideRestrictions()}. */
    public ListOffersParams overrideRestrictions(boolean overrideRestrictions) {
        this.overrideRestrictions = overrideRestrictions;
        return this;
    }

    /**
     * For staff: also lists rooms that are sold out or restricted. They can only be booked with a {@code portal}, which
     * has sold them already.
     */
    public Boolean includeSoldOut() {
        return includeSoldOut;
    }

    /** Sets {@link #includeSoldOut()}. */
    public ListOffersParams includeSoldOut(boolean includeSoldOut) {
        this.includeSoldOut = includeSoldOut;
        return this;
    }

    /**
     * For staff: lists the rooms of this block instead, at its rates. Booking one is a pick-up. Others send the
     * block's {@code promo_code}.
     */
    public String blockId() {
        return blockId;
    }

    /** Sets {@link #blockId()}. */
    public ListOffersParams blockId(String blockId) {
        this.blockId = blockId;
        return this;
    }

    /**
     * For staff: the company that a new booking is for, which adds its negotiated rate plans. Guests give its code
     * as {@code promo_code}.
     */
    public String companyId() {
        return companyId;
    }

    /** Sets {@link #companyId()}. */
    public ListOffersParams companyId(String companyId) {
        this.companyId = companyId;
        return this;
    }

    /**
     * The maximum number of items of the page. If omitted, the page has all items.
     */
    public Integer limit() {
        return limit;
    }

    /** Sets {@link #limit()}. */
    public ListOffersParams limit(int limit) {
        this.limit = limit;
        return this;
    }

    /**
     * The {@code next_cursor} of the previous page. Valid for the same filters and order only.
     */
    public String cursor() {
        return cursor;
    }

    /** Sets {@link #cursor()}. */
    public ListOffersParams cursor(String cursor) {
        this.cursor = cursor;
        return this;
    }
}
