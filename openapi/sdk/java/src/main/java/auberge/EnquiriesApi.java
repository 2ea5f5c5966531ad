// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class EnquiriesApi {
    private final Transport transport;

    EnquiriesApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * List the enquiries.
     *
     * For staff: those that wait for an answer, the oldest first. Answer one with `POST
     * /v1/hotels/{hotel_id}/reservations{@code , its }enquiry_id{@code  and }option_until{@code . A hotel keeps 200; beyond that, the
     * network with the most loses its oldest.
     *
     * Scope: }reservations:read{@code  or }desk:write{@code  or }billing:write{@code  or }refunds:write{@code  or }exports:read{@code  or
     * }hotel:manage`.
     */
    public EnquiryPage list(String hotelId) {
        return list(hotelId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public EnquiryPage list(String hotelId, ListEnquiriesParams params) {
        return list(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public EnquiryPage list(String hotelId, ListEnquiriesParams params, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/enquiries", List.of(hotelId), params, null, false), options, EnquiryPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<Enquiry> listAll(String hotelId, ListEnquiriesParams params) {
        return new Listing<>(
                transport, new Call("GET", "/v1/hotels/{hotel_id}/enquiries", List.of(hotelId), params, null, false), Enquiry.class, false);
    }

    /**
     * Send an enquiry.
     *
     * Asks the hotel for rooms that cannot be booked: because of a limit of unpaid bookings, or because they are
     * sold out. It holds no rooms, and the guest gets no mail until staff makes an offer. Only staff can read it
     * afterwards. 409 {@code too-many-enquiries} while the hotel has 10 from the IP address, 20 from the partner, 5 of
     * those with this mailbox, or 20 from the network and no address there has two more than this one.
     *
     * Scope: {@code reservations:write}.
     */
    public Enquiry create(String hotelId, EnquiryCreate body) {
        return create(hotelId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Enquiry create(String hotelId, EnquiryCreate body, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/hotels/{hotel_id}/enquiries", List.of(hotelId), null, body, true), options, Enquiry.class);
    }

    /**
     * Dismiss enquiries.
     *
     * For staff. Deletes them, and sends their guests no mail.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public void dismiss(String hotelId, EnquiryDismiss body) {
        dismiss(hotelId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void dismiss(String hotelId, EnquiryDismiss body, RequestOptions options) {
        transport.sendForBytes(new Call("POST", "/v1/hotels/{hotel_id}/enquiries/dismiss", List.of(hotelId), null, body, true), options);
    }

    /**
     * Get an enquiry.
     *
     * For staff. 404 once it is answered, dismissed or expired.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public Enquiry get(String hotelId, String enquiryId) {
        return get(hotelId, enquiryId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Enquiry get(String hotelId, String enquiryId, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/enquiries/{enquiry_id}", List.of(hotelId, enquiryId), null, null, false), options,
                Enquiry.class);
    }
}
