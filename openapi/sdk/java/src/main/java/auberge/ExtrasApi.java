// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class ExtrasApi {
    private final Transport transport;

    ExtrasApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * List the extras.
     *
     * In the order in which guests see them.
     *
     * Scope: {@code hotel:read} or {@code hotel:write} or {@code connections:write} or {@code exports:read} or {@code hotel:manage}.
     */
    public ExtraPage list(String hotelId) {
        return list(hotelId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public ExtraPage list(String hotelId, ListExtrasParams params) {
        return list(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ExtraPage list(String hotelId, ListExtrasParams params, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/extras", List.of(hotelId), params, null, false), options, ExtraPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<Extra> listAll(String hotelId, ListExtrasParams params) {
        return new Listing<>(
                transport, new Call("GET", "/v1/hotels/{hotel_id}/extras", List.of(hotelId), params, null, false), Extra.class, false);
    }

    /**
     * Add an extra.
     *
     * Its name must be new. A hotel has at most 20.
     *
     * Scope: {@code hotel:write} or {@code hotel:manage}.
     */
    public Extra create(String hotelId, ExtraCreate body) {
        return create(hotelId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Extra create(String hotelId, ExtraCreate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/hotels/{hotel_id}/extras", List.of(hotelId), null, body, true), options, Extra.class);
    }

    /**
     * Remove an extra.
     *
     * Reservations that have it keep it.
     *
     * Scope: {@code hotel:write} or {@code hotel:manage}.
     */
    public void delete(String hotelId, String extraId) {
        delete(hotelId, extraId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void delete(String hotelId, String extraId, RequestOptions options) {
        transport.sendForBytes(
                new Call("DELETE", "/v1/hotels/{hotel_id}/extras/{extra_id}", List.of(hotelId, extraId), null, null, false), options);
    }

    /**
     * Get an extra.
     *
     * The {@code ETag} is the version of the hotel.
     *
     * Scope: {@code hotel:read} or {@code hotel:write} or {@code connections:write} or {@code exports:read} or {@code hotel:manage}.
     */
    public Extra get(String hotelId, String extraId) {
        return get(hotelId, extraId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Extra get(String hotelId, String extraId, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/extras/{extra_id}", List.of(hotelId, extraId), null, null, false),
                options, Extra.class);
    }

    /**
     * Change an extra.
     *
     * It keeps its id under another name. Reservations keep the price that they have booked.
     *
     * Scope: {@code hotel:write} or {@code hotel:manage}.
     */
    public Extra update(String hotelId, String extraId, ExtraUpdate body) {
        return update(hotelId, extraId, body, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public Extra update(String hotelId, String extraId, ExtraUpdate body, UpdateExtraParams params) {
        return update(hotelId, extraId, body, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Extra update(String hotelId, String extraId, ExtraUpdate body, UpdateExtraParams params, RequestOptions options) {
        return transport.send(new Call("PATCH", "/v1/hotels/{hotel_id}/extras/{extra_id}", List.of(hotelId, extraId), params, body, false),
                options, Extra.class);
    }
}
