// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class SalesApi {
    private final Transport transport;

    SalesApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * List the sales without a booking.
     *
     * The latest first, including those that were reversed.
     *
     * Scope: {@code payments:read} or {@code billing:write} or {@code refunds:write} or {@code books:read} or {@code hotel:manage}.
     */
    public SalePage list(String hotelId) {
        return list(hotelId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public SalePage list(String hotelId, ListSalesParams params) {
        return list(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public SalePage list(String hotelId, ListSalesParams params, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/sales", List.of(hotelId), params, null, false), options, SalePage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<Sale> listAll(String hotelId, ListSalesParams params) {
        return new Listing<>(
                transport, new Call("GET", "/v1/hotels/{hotel_id}/sales", List.of(hotelId), params, null, false), Sale.class, false);
    }

    /**
     * Record a sale without a booking.
     *
     * It is charged and paid in one step, and counts on the present business day. Cash is rounded to the hotel's
     * {@code cash_step_amount}, and goes into the cash book. Send an {@code Idempotency-Key}, so that a retry makes no second
     * sale.
     *
     * Scope: {@code billing:write} or {@code hotel:manage}.
     */
    public Sale create(String hotelId, SaleCreate body) {
        return create(hotelId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Sale create(String hotelId, SaleCreate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/hotels/{hotel_id}/sales", List.of(hotelId), null, body, true), options, Sale.class);
    }

    /**
     * Get a sale without a booking.
     *
     * With its lines and taxes, from which a till can print a receipt.
     *
     * Scope: {@code payments:read} or {@code billing:write} or {@code refunds:write} or {@code books:read} or {@code hotel:manage}.
     */
    public Sale get(String hotelId, Integer saleNumber) {
        return get(hotelId, saleNumber, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Sale get(String hotelId, Integer saleNumber, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/sales/{sale_number}", List.of(hotelId, saleNumber), null, null, false),
                options, Sale.class);
    }

    /**
     * Reverse a sale without a booking.
     *
     * Takes back all its lines and its payment on the present business day. Staff returns any money by hand.
     * Repeating it changes nothing.
     *
     * Scope: {@code refunds:write} or {@code hotel:manage}.
     */
    public Sale reverse(String hotelId, Integer saleNumber, SaleReverse body) {
        return reverse(hotelId, saleNumber, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Sale reverse(String hotelId, Integer saleNumber, SaleReverse body, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/hotels/{hotel_id}/sales/{sale_number}/reverse", List.of(hotelId, saleNumber), null, body, true),
                options, Sale.class);
    }
}
