// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class RatePlansApi {
    private final Transport transport;

    RatePlansApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * List the rate plans of a room type.
     *
     * Including those that are off sale.
     *
     * Scope: {@code hotel:read} or {@code hotel:write} or {@code connections:write} or {@code exports:read} or {@code hotel:manage}.
     */
    public HotelRatePlanPage list(String hotelId, String roomTypeId) {
        return list(hotelId, roomTypeId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public HotelRatePlanPage list(String hotelId, String roomTypeId, ListRatePlansParams params) {
        return list(hotelId, roomTypeId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public HotelRatePlanPage list(String hotelId, String roomTypeId, ListRatePlansParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/room-types/{room_type_id}/rate-plans", List.of(hotelId, roomTypeId),
                                      params, null, false),
                options, HotelRatePlanPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<HotelRatePlan> listAll(String hotelId, String roomTypeId, ListRatePlansParams params) {
        return new Listing<>(transport,
                new Call("GET", "/v1/hotels/{hotel_id}/room-types/{room_type_id}/rate-plans", List.of(hotelId, roomTypeId), params, null,
                        false),
                HotelRatePlan.class, false);
    }

    /**
     * Add a rate plan.
     *
     * Its name must differ from those of the other rate plans of the room type that are on sale.
     *
     * Scope: {@code hotel:write} or {@code hotel:manage}.
     */
    public HotelRatePlan create(String hotelId, String roomTypeId, HotelRatePlanCreate body) {
        return create(hotelId, roomTypeId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public HotelRatePlan create(String hotelId, String roomTypeId, HotelRatePlanCreate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/hotels/{hotel_id}/room-types/{room_type_id}/rate-plans", List.of(hotelId, roomTypeId),
                                      null, body, true),
                options, HotelRatePlan.class);
    }

    /**
     * Take a rate plan off sale.
     *
     * Its reservations stay valid, and it can still be read, with {@code active} false. Repeating it changes nothing.
     *
     * Scope: {@code hotel:write} or {@code hotel:manage}.
     */
    public void delete(String hotelId, String roomTypeId, String ratePlanId) {
        delete(hotelId, roomTypeId, ratePlanId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void delete(String hotelId, String roomTypeId, String ratePlanId, RequestOptions options) {
        transport.sendForBytes(new Call("DELETE", "/v1/hotels/{hotel_id}/room-types/{room_type_id}/rate-plans/{rate_plan_id}",
                                       List.of(hotelId, roomTypeId, ratePlanId), null, null, false),
                options);
    }

    /**
     * Get a rate plan.
     *
     * The {@code ETag} is the version of the hotel.
     *
     * Scope: {@code hotel:read} or {@code hotel:write} or {@code connections:write} or {@code exports:read} or {@code hotel:manage}.
     */
    public HotelRatePlan get(String hotelId, String roomTypeId, String ratePlanId) {
        return get(hotelId, roomTypeId, ratePlanId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public HotelRatePlan get(String hotelId, String roomTypeId, String ratePlanId, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/room-types/{room_type_id}/rate-plans/{rate_plan_id}",
                                      List.of(hotelId, roomTypeId, ratePlanId), null, null, false),
                options, HotelRatePlan.class);
    }

    /**
     * Change a rate plan.
     *
     * It keeps its id, and the rate plans that are derived from it follow. Reservations keep their prices and terms.
     *
     * Scope: {@code hotel:write} or {@code hotel:manage}.
     */
    public HotelRatePlan update(String hotelId, String roomTypeId, String ratePlanId, HotelRatePlanUpdate body) {
        return update(hotelId, roomTypeId, ratePlanId, body, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public HotelRatePlan update(
            String hotelId, String roomTypeId, String ratePlanId, HotelRatePlanUpdate body, UpdateRatePlanParams params) {
        return update(hotelId, roomTypeId, ratePlanId, body, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public HotelRatePlan update(String hotelId, String roomTypeId, String ratePlanId, HotelRatePlanUpdate body, UpdateRatePlanParams params,
            RequestOptions options) {
        return transport.send(new Call("PATCH", "/v1/hotels/{hotel_id}/room-types/{room_type_id}/rate-plans/{rate_plan_id}",
                                      List.of(hotelId, roomTypeId, ratePlanId), params, body, false),
                options, HotelRatePlan.class);
    }
}
