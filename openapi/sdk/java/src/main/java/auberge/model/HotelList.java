// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * A page of hotels.
 */
public final class HotelList {
    @JsonProperty("as_of") private Instant asOf;

    @JsonProperty("count") private Integer count;

    @JsonProperty("incomplete") private Boolean incomplete;

    @JsonProperty("items") private List<HotelItem> items;

    @JsonProperty("nearby") private List<HotelItem> nearby;

    @JsonProperty("next_cursor") private String nextCursor;

    @JsonProperty("searched_city") private City searchedCity;

    @JsonProperty("searched_region") private Destination searchedRegion;

    /**
     * The time of the newest change of availability, prices or hotels that this list includes.
     */
    public Instant asOf() {
        return asOf;
    }

    /** Sets {@link #asOf()}. */
    public HotelList asOf(Instant asOf) {
        this.asOf = asOf;
        return this;
    }

    /**
     * The number of hotels on all pages. Omitted if the request has no {@code count=true}.
     */
    public Integer count() {
        return count;
    }

    /** Sets {@link #count()}. */
    public HotelList count(int count) {
        this.count = count;
        return this;
    }

    /**
     * {@code true} if the region or the radius has more hotels than one search considers: search a smaller area. Otherwise
     * omitted.
     */
    public Boolean incomplete() {
        return incomplete;
    }

    /** Sets {@link #incomplete()}. */
    public HotelList incomplete(boolean incomplete) {
        this.incomplete = incomplete;
        return this;
    }

    /**
     * The hotels of this page.
     */
    public List<HotelItem> items() {
        return items;
    }

    /** Sets {@link #items()}. */
    public HotelList items(List<HotelItem> items) {
        this.items = items;
        return this;
    }

    /**
     * If the city or the radius has no hotels at all: the nearest ones that match, up to 500 km away. Otherwise
     * omitted.
     */
    public List<HotelItem> nearby() {
        return nearby;
    }

    /** Sets {@link #nearby()}. */
    public HotelList nearby(List<HotelItem> nearby) {
        this.nearby = nearby;
        return this;
    }

    /**
     * The cursor of the next page. Null on the last page.
     */
    public String nextCursor() {
        return nextCursor;
    }

    /** Sets {@link #nextCursor()}. */
    public HotelList nextCursor(String nextCursor) {
        this.nextCursor = nextCursor;
        return this;
    }

    /**
     * The city that was searched. Omitted for a region and for {@code near}.
     */
    public City searchedCity() {
        return searchedCity;
    }

    /** Sets {@link #searchedCity()}. */
    public HotelList searchedCity(City searchedCity) {
        this.searchedCity = searchedCity;
        return this;
    }

    /**
     * The region that was searched, if {@code city} named one.
     */
    public Destination searchedRegion() {
        return searchedRegion;
    }

    /** Sets {@link #searchedRegion()}. */
    public HotelList searchedRegion(Destination searchedRegion) {
        this.searchedRegion = searchedRegion;
        return this;
    }
}
