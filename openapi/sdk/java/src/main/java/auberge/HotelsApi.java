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
     * List your hotels.
     *
     * Those that your token names, with any scope of a hotel. Sorted by id, including those that cannot be booked.
     * Their settings are in {@code getHotel}.
     *
     * Scope: {@code hotel:read} or {@code rates:read} or {@code promotions:read} or {@code rooms:read} or {@code stays:read} or
     * {@code reservations:read} or {@code payments:read} or {@code folio:write} or {@code invoices:read} or {@code reports:read} or {@code
     * feeds:read} or {@code imports:write} or {@code privacy:write} or {@code staff:read} or {@code bank_details:write} or {@code
     * hotel:write} or
     * {@code rates:write} or {@code rooms:write} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code
     * books:read} or
     * {@code channel:write} or {@code feeds:write} or {@code connections:write} or {@code exports:read} or {@code hotel:manage} or {@code
     * staff:write}.
     */
    public HotelSummaryPage list() {
        return list(null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public HotelSummaryPage list(ListHotelsParams params) {
        return list(params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public HotelSummaryPage list(ListHotelsParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels", List.of(), params, null, false), options, HotelSummaryPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<HotelSummary> listAll(ListHotelsParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/hotels", List.of(), params, null, false), HotelSummary.class, false);
    }

    /**
     * Close the lost period.
     *
     * Confirms that the changes of the night audit's {@code lost_period} have been entered. The business days that are
     * over then close for good, and the cards that have waited are charged. With {@code data_lost}, it needs
     * {@code hotel:write}. Without a lost period it changes nothing.
     *
     * Scope: {@code hotel:write} or {@code billing:write} or {@code hotel:manage}.
     */
    public void closeLostPeriod(String hotelId) {
        closeLostPeriod(hotelId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void closeLostPeriod(String hotelId, RequestOptions options) {
        transport.sendForBytes(new Call("POST", "/v1/hotels/{hotel_id}/lost-period/close", List.of(hotelId), null, null, true), options);
    }

    /**
     * Create a hotel.
     *
     * With its room types and rate plans. The id follows from the {@code reference}, which must be new: 409
     * {@code reference-taken} otherwise.
     *
     * Scope: {@code hotel:write} or {@code hotel:manage}.
     */
    public Hotel create(HotelCreate body) {
        return create(body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Hotel create(HotelCreate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/hotels", List.of(), null, body, true), options, Hotel.class);
    }

    /**
     * Get a hotel.
     *
     * With all of its room types and rate plans, including those that are off sale.
     *
     * Scope: {@code hotel:read} or {@code hotel:write} or {@code connections:write} or {@code exports:read} or {@code hotel:manage}.
     */
    public Hotel get(String hotelId) {
        return get(hotelId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Hotel get(String hotelId, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}", List.of(hotelId), null, null, false), options, Hotel.class);
    }

    /**
     * Get the progress of a change of taxes.
     *
     * After a hotel's taxes have changed, its reservations get the new rates in batches. Each one that changes has
     * its usual events.
     *
     * Scope: {@code hotel:read} or {@code hotel:write} or {@code connections:write} or {@code exports:read} or {@code hotel:manage}.
     */
    public TaxChange getTaxChange(String hotelId) {
        return getTaxChange(hotelId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public TaxChange getTaxChange(String hotelId, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/tax-change", List.of(hotelId), null, null, false), options, TaxChange.class);
    }

    /**
     * Import hotels.
     *
     * Creates or updates the hotel with the {@code reference} of each item, at most 200 or 1 MiB. The response has one
     * result for each; an item that fails does not affect the others and can be retried. Instead of an array, the
     * body may have one JSON object on each line (NDJSON, {@code application/x-ndjson}).
     *
     * Scope: {@code hotel:write} or {@code hotel:manage}.
     */
    public ImportResults importAll(List<HotelCreate> body) {
        return importAll(body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ImportResults importAll(List<HotelCreate> body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/hotels/import", List.of(), null, body, true), options, ImportResults.class);
    }

    /**
     * Report missing data.
     *
     * States that the night audit's {@code lost_period} was not only an outage, as when an earlier disk was put back.
     * Invoices and receipts begin a new series of numbers. Enter the missing data, and then close the period.
     * Without a lost period it changes nothing.
     *
     * Scope: {@code hotel:write} or {@code billing:write} or {@code hotel:manage}.
     */
    public void reportMissingData(String hotelId) {
        reportMissingData(hotelId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void reportMissingData(String hotelId, RequestOptions options) {
        transport.sendForBytes(new Call("POST", "/v1/hotels/{hotel_id}/lost-period/report", List.of(hotelId), null, null, true), options);
    }

    /**
     * Review a surge of reservations.
     *
     * Cancels or keeps reservations from the night audit's {@code surge_reservation_ids}. A cancellation has no fee, its
     * guest is notified, and {@code reinstateReservation} takes it back. Reservations that are not in that list, for
     * example because they were paid since, stay as they are.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public void reviewSurge(String hotelId, SurgeReview body) {
        reviewSurge(hotelId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void reviewSurge(String hotelId, SurgeReview body, RequestOptions options) {
        transport.sendForBytes(new Call("POST", "/v1/hotels/{hotel_id}/surge/review", List.of(hotelId), null, body, true), options);
    }

    /**
     * Change a hotel.
     *
     * Its reference and its currency cannot be changed. Rate plans follow the seasons and terms that they name. New
     * taxes also apply to the open nights and extras of existing reservations, within about a minute: see
     * {@code getTaxChange}.
     *
     * Scope: {@code hotel:write} or {@code hotel:manage}.
     */
    public Hotel update(String hotelId, HotelUpdate body) {
        return update(hotelId, body, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public Hotel update(String hotelId, HotelUpdate body, UpdateHotelParams params) {
        return update(hotelId, body, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Hotel update(String hotelId, HotelUpdate body, UpdateHotelParams params, RequestOptions options) {
        return transport.send(new Call("PATCH", "/v1/hotels/{hotel_id}", List.of(hotelId), params, body, false), options, Hotel.class);
    }
}
