// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class HotelsApi {
    private final Transport transport;

    HotelsApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * List hotels of a place.
     *
     * With dates, returns the hotels that have available rooms, each with its cheapest offer. The total includes all
     * mandatory taxes except {@code taxes_at_hotel}, and equals the total of the offer. Without dates, returns all hotels
     * with their lowest price of a night. In a region or around a point, at most 5,000 hotels are considered: the
     * best rated or the nearest ones.
     */
    public HotelList list() {
        return list(null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public HotelList list(ListHotelsParams params) {
        return list(params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public HotelList list(ListHotelsParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels", List.of(), params, null, false), options, HotelList.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<HotelItem> listAll(ListHotelsParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/hotels", List.of(), params, null, false), HotelItem.class, false);
    }

    /**
     * Get a hotel.
     *
     * Returns a hotel with its room types and rate plans. Prices for dates are part of offers.
     */
    public Hotel get(String hotelId) {
        return get(hotelId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Hotel get(String hotelId, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}", List.of(hotelId), null, null, false), options, Hotel.class);
    }

    /**
     * List the lowest prices of a hotel by night.
     *
     * One item for each night, for a calendar. The total of a stay can be higher than the sum of its nights, because
     * all of them are in one room type and rate plan: see `GET /v1/hotels/{hotel_id}/offers`. At most 62 nights.
     */
    public HotelNightPage listNightPrices(String hotelId, ListNightPricesParams params) {
        return listNightPrices(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public HotelNightPage listNightPrices(String hotelId, ListNightPricesParams params, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/prices", List.of(hotelId), params, null, false), options, HotelNightPage.class);
    }

    /**
     * List the offers of a hotel for a stay.
     *
     * One item for each room type and rate plan that fits and is available. Each is a sealed quote of price, taxes
     * and cancellation policy, valid for 30 minutes. It does not hold the room. For 2 to 4 rooms and up to 10
     * guests, the last item is the cheapest combination of different rooms, if it costs less than all equal ones:
     * see {@code parts}.
     */
    public OfferPage listOffers(String hotelId, ListOffersParams params) {
        return listOffers(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public OfferPage listOffers(String hotelId, ListOffersParams params, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/offers", List.of(hotelId), params, null, false), options, OfferPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<Offer> listOffersAll(String hotelId, ListOffersParams params) {
        return new Listing<>(
                transport, new Call("GET", "/v1/hotels/{hotel_id}/offers", List.of(hotelId), params, null, false), Offer.class, false);
    }

    /**
     * List the reviews of a hotel.
     *
     * Published reviews, the latest first. The hotel's {@code rating} is their mean as soon as there are three; until then
     * it is the rating with which the hotel was imported.
     */
    public ReviewPage listReviews(String hotelId) {
        return listReviews(hotelId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public ReviewPage listReviews(String hotelId, ListReviewsParams params) {
        return listReviews(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReviewPage listReviews(String hotelId, ListReviewsParams params, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/reviews", List.of(hotelId), params, null, false), options, ReviewPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<Review> listReviewsAll(String hotelId, ListReviewsParams params) {
        return new Listing<>(
                transport, new Call("GET", "/v1/hotels/{hotel_id}/reviews", List.of(hotelId), params, null, false), Review.class, false);
    }
}
