// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class SearchApi {
    private final Transport transport;

    SearchApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * Get a hotel.
     *
     * Returns a hotel with its room types and rate plans. Prices for dates are part of offers.
     */
    public HotelProfile getHotelProfile(String hotelId) {
        return getHotelProfile(hotelId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public HotelProfile getHotelProfile(String hotelId, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/search/hotels/{hotel_id}", List.of(hotelId), null, null, false), options, HotelProfile.class);
    }

    /**
     * List hotels of a place.
     *
     * With dates, returns the hotels that have available rooms, each with its cheapest offer. The total includes all
     * mandatory taxes except {@code taxes_at_hotel}, and equals the total of the offer. Without dates, returns all hotels
     * with their lowest price of a night. In a region or around a point, at most 5,000 hotels are considered: the
     * best rated or the nearest ones.
     */
    public HotelList listHotels() {
        return listHotels(null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public HotelList listHotels(SearchHotelsParams params) {
        return listHotels(params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public HotelList listHotels(SearchHotelsParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/search/hotels", List.of(), params, null, false), options, HotelList.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<HotelItem> listHotelsAll(SearchHotelsParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/search/hotels", List.of(), params, null, false), HotelItem.class, false);
    }
}
