// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class ReservationMessagesApi {
    private final Transport transport;

    ReservationMessagesApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * Write to a guest.
     *
     * Sends an email with a text, an invoice or both. Replies go to the hotel's address. The history of the
     * reservation lists it with its status. A reservation has at most 40 messages. Within 24 hours, a person can
     * write to 20 addresses, and to 100 after a recent sign-in. All callers of a hotel together can write to 100,
     * plus two for each room. Beyond that the answer is 429.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public ReservationMessage create(String reservationId, ReservationMessageCreate body) {
        return create(reservationId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReservationMessage create(String reservationId, ReservationMessageCreate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/reservations/{reservation_id}/messages", List.of(reservationId), null, body, true),
                options, ReservationMessage.class);
    }

    /**
     * Get a message to a guest.
     *
     * For staff. Its {@code status} says whether the mail server has accepted it.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public ReservationMessage get(String reservationId, String messageId) {
        return get(reservationId, messageId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReservationMessage get(String reservationId, String messageId, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/reservations/{reservation_id}/messages/{message_id}", List.of(reservationId, messageId),
                                      null, null, false),
                options, ReservationMessage.class);
    }
}
