// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class SecurityLogApi {
    private final Transport transport;

    SecurityLogApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * Get the security log.
     *
     * Sign-ins and their failures, changes of credentials, roles and clients, consents, exports, erasures, refunds
     * and charges of saved cards, newest first. Entries are kept for a year, and at most 100,000 of each kind.
     *
     * Scope: {@code cluster:manage}.
     */
    public SecurityEntryPage list() {
        return list(null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public SecurityEntryPage list(ListSecurityEntriesParams params) {
        return list(params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public SecurityEntryPage list(ListSecurityEntriesParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/security-log", List.of(), params, null, false), options, SecurityEntryPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<SecurityEntry> listAll(ListSecurityEntriesParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/security-log", List.of(), params, null, false), SecurityEntry.class, false);
    }

    /**
     * Get the security log of a hotel.
     *
     * The entries that name it, newest first: money that went out, lowered prices, roles, exports, and reads of many
     * guests' data. {@code getStaff} has the names of the actors.
     *
     * Scope: {@code staff:read} or {@code staff:write}.
     */
    public SecurityEntryPage listForHotel(String hotelId) {
        return listForHotel(hotelId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public SecurityEntryPage listForHotel(String hotelId, ListHotelSecurityEntriesParams params) {
        return listForHotel(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public SecurityEntryPage listForHotel(String hotelId, ListHotelSecurityEntriesParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/security-log", List.of(hotelId), params, null, false), options,
                SecurityEntryPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<SecurityEntry> listForHotelAll(String hotelId, ListHotelSecurityEntriesParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/hotels/{hotel_id}/security-log", List.of(hotelId), params, null, false),
                SecurityEntry.class, false);
    }
}
