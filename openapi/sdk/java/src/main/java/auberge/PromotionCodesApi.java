// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class PromotionCodesApi {
    private final Transport transport;

    PromotionCodesApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * List the promotion codes.
     *
     * Including those that have expired.
     *
     * Scope: {@code promotions:read} or {@code hotel:write} or {@code exports:read} or {@code hotel:manage}.
     */
    public PromotionPage list(String hotelId) {
        return list(hotelId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public PromotionPage list(String hotelId, ListPromotionCodesParams params) {
        return list(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public PromotionPage list(String hotelId, ListPromotionCodesParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/promotion-codes", List.of(hotelId), params, null, false), options,
                PromotionPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<Promotion> listAll(String hotelId, ListPromotionCodesParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/hotels/{hotel_id}/promotion-codes", List.of(hotelId), params, null, false),
                Promotion.class, false);
    }

    /**
     * Add a promotion code.
     *
     * The code must be new, and is its id. A hotel has at most 100.
     *
     * Scope: {@code hotel:write} or {@code hotel:manage}.
     */
    public Promotion create(String hotelId, Promotion body) {
        return create(hotelId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Promotion create(String hotelId, Promotion body, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/hotels/{hotel_id}/promotion-codes", List.of(hotelId), null, body, true), options, Promotion.class);
    }

    /**
     * Remove a promotion code.
     *
     * Reservations that have it keep their prices.
     *
     * Scope: {@code hotel:write} or {@code hotel:manage}.
     */
    public void delete(String hotelId, String promoCode) {
        delete(hotelId, promoCode, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void delete(String hotelId, String promoCode, RequestOptions options) {
        transport.sendForBytes(
                new Call("DELETE", "/v1/hotels/{hotel_id}/promotion-codes/{promo_code}", List.of(hotelId, promoCode), null, null, false),
                options);
    }

    /**
     * Get a promotion code.
     *
     * The {@code ETag} is the version of the hotel.
     *
     * Scope: {@code promotions:read} or {@code hotel:write} or {@code exports:read} or {@code hotel:manage}.
     */
    public Promotion get(String hotelId, String promoCode) {
        return get(hotelId, promoCode, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Promotion get(String hotelId, String promoCode, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/promotion-codes/{promo_code}", List.of(hotelId, promoCode), null, null, false),
                options, Promotion.class);
    }

    /**
     * Change a promotion code.
     *
     * To replace {@code percent} by {@code amount}, or the other way round, set the old one to null.
     *
     * Scope: {@code hotel:write} or {@code hotel:manage}.
     */
    public Promotion update(String hotelId, String promoCode, PromotionUpdate body) {
        return update(hotelId, promoCode, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Promotion update(String hotelId, String promoCode, PromotionUpdate body, RequestOptions options) {
        return transport.send(
                new Call("PATCH", "/v1/hotels/{hotel_id}/promotion-codes/{promo_code}", List.of(hotelId, promoCode), null, body, false),
                options, Promotion.class);
    }
}
