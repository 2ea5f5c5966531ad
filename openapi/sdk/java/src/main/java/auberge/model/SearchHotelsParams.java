// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * Query parameters.
 */
public final class SearchHotelsParams {
    @JsonProperty("city") private String city;

    @JsonProperty("near") private String near;

    @JsonProperty("radius_km") private Double radiusKm;

    @JsonProperty("check_in") private LocalDate checkIn;

    @JsonProperty("check_out") private LocalDate checkOut;

    @JsonProperty("guests") private Integer guests;

    @JsonProperty("adults") private Integer adults;

    @JsonProperty("children") private String children;

    @JsonProperty("rooms") private Integer rooms;

    @JsonProperty("min_price") private Long minPrice;

    @JsonProperty("max_price") private Long maxPrice;

    @JsonProperty("stars") private String stars;

    @JsonProperty("amenities") private String amenities;

    @JsonProperty("free_cancellation") private Boolean freeCancellation;

    @JsonProperty("count") private Boolean count;

    @JsonProperty("sort") private HotelSort sort;

    @JsonProperty("limit") private Integer limit;

    @JsonProperty("cursor") private String cursor;

    /**
     * The id of a city ({@code cty_…}) or a region ({@code rgn_…}), or a whole name: the most likely place of that name. Any
     * other text selects none; the problem has the likely places as {@code candidates}. Either {@code city} or {@code near} is
     * required.
     */
    public String city() {
        return city;
    }

    /** Sets {@link #city()}. */
    public SearchHotelsParams city(String city) {
        this.city = city;
        return this;
    }

    /**
     * A point to search around, as latitude and longitude: {@code 46.02,7.75}. The nearest hotels are recommended.
     */
    public String near() {
        return near;
    }

    /** Sets {@link #near()}. */
    public SearchHotelsParams near(String near) {
        this.near = near;
        return this;
    }

    /**
     * The radius around {@code near}, in kilometres. The default is 25.
     */
    public Double radiusKm() {
        return radiusKm;
    }

    /** Sets {@link #radiusKm()}. */
    public SearchHotelsParams radiusKm(double radiusKm) {
        this.radiusKm = radiusKm;
        return this;
    }

    /**
     * The check-in date. Requires {@code check_out}.
     */
    public LocalDate checkIn() {
        return checkIn;
    }

    /** Sets {@link #checkIn()}. */
    public SearchHotelsParams checkIn(LocalDate checkIn) {
        this.checkIn = checkIn;
        return this;
    }

    /**
     * The check-out date, at most 60 nights after {@code check_in}.
     */
    public LocalDate checkOut() {
        return checkOut;
    }

    /** Sets {@link #checkOut()}. */
    public SearchHotelsParams checkOut(LocalDate checkOut) {
        this.checkOut = checkOut;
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
    public SearchHotelsParams guests(int guests) {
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
    public SearchHotelsParams adults(int adults) {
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
    public SearchHotelsParams children(String children) {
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
    public SearchHotelsParams rooms(int rooms) {
        this.rooms = rooms;
        return this;
    }

    /**
     * The lowest total, in minor units of the hotel's currency: {@code 20050} for 200.50 EUR. Without dates, the lowest
     * price of a night.
     */
    public Long minPrice() {
        return minPrice;
    }

    /** Sets {@link #minPrice()}. */
    public SearchHotelsParams minPrice(long minPrice) {
        this.minPrice = minPrice;
        return this;
    }

    /**
     * The highest total, in minor units of the hotel's currency: {@code 20050} for 200.50 EUR. Without dates, the highest
     * price of a night.
     */
    public Long maxPrice() {
        return maxPrice;
    }

    /** Sets {@link #maxPrice()}. */
    public SearchHotelsParams maxPrice(long maxPrice) {
        this.maxPrice = maxPrice;
        return this;
    }

    /**
     * The accepted numbers of stars, separated by commas, such as {@code 4,5}.
     */
    public String stars() {
        return stars;
    }

    /** Sets {@link #stars()}. */
    public SearchHotelsParams stars(String stars) {
        this.stars = stars;
        return this;
    }

    /**
     * The required amenities, separated by commas, such as {@code wifi,pool}.
     */
    public String amenities() {
        return amenities;
    }

    /** Sets {@link #amenities()}. */
    public SearchHotelsParams amenities(String amenities) {
        this.amenities = amenities;
        return this;
    }

    /**
     * Whether only offers are considered whose cancellation is free until a later time than now. Without dates,
     * hotels with such a rate plan are returned.
     */
    public Boolean freeCancellation() {
        return freeCancellation;
    }

    /** Sets {@link #freeCancellation()}. */
    public SearchHotelsParams freeCancellation(boolean freeCancellation) {
        this.freeCancellation = freeCancellation;
        return this;
    }

    /**
     * Whether the response has {@code count}, the number of hotels on all pages.
     */
    public Boolean count() {
        return count;
    }

    /** Sets {@link #count()}. */
    public SearchHotelsParams count(boolean count) {
        this.count = count;
        return this;
    }

    /**
     * The sort order. The default is {@code recommended}.
     */
    public HotelSort sort() {
        return sort;
    }

    /** Sets {@link #sort()}. */
    public SearchHotelsParams sort(HotelSort sort) {
        this.sort = sort;
        return this;
    }

    /**
     * The maximum number of items of the page.
     */
    public Integer limit() {
        return limit;
    }

    /** Sets {@link #limit()}. */
    public SearchHotelsParams limit(int limit) {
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
    public SearchHotelsParams cursor(String cursor) {
        this.cursor = cursor;
        return this;
    }
}
