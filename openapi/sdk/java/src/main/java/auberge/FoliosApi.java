// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class FoliosApi {
    private final Transport transport;

    FoliosApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * Agree a price.
     *
     * Gives a reservation, or one of its rooms, another price. Nights that are over keep theirs. {@code change} in the
     * response shows the difference. With {@code dry_run} nothing else happens. A lower price is refunded if it was paid,
     * and a higher one is due at the hotel. 422 if it is the present price.
     *
     * Scope: {@code desk:write} with {@code refunds:write} or {@code hotel:manage}.
     */
    public Reservation agreePrice(String reservationId, PriceAgreement body) {
        return agreePrice(reservationId, body, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public Reservation agreePrice(String reservationId, PriceAgreement body, AgreePriceParams params) {
        return agreePrice(reservationId, body, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation agreePrice(String reservationId, PriceAgreement body, AgreePriceParams params, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/reservations/{reservation_id}/agree-price", List.of(reservationId), params, body, true),
                options, Reservation.class);
    }

    /**
     * Correct an amount of a portal or a former system.
     *
     * Posts the difference. A portal collects at most the price of its rooms and their fees, and only credit can be
     * paid back. A {@code fee} or a {@code collected} amount closes the task {@code portal_amount}, and stands until the portal states
     * another. No card is charged or refunded. A reservation without such an amount gets 409. For the money of a
     * former system, people need a recent sign-in. Repeating it changes nothing. {@code If-Match} and {@code ETag} have the
     * version of the reservation.
     *
     * Scope: {@code refunds:write} or {@code hotel:manage}.
     */
    public Folio correctExternalAmount(String reservationId, ExternalAmountCorrect body) {
        return correctExternalAmount(reservationId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Folio correctExternalAmount(String reservationId, ExternalAmountCorrect body, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/reservations/{reservation_id}/correct-external-amount", List.of(reservationId), null, body, true),
                options, Folio.class);
    }

    /**
     * Give a discount.
     *
     * It lowers its lines and their taxes in proportion, follows them to another payer, and lapses with them. If
     * they were paid, the balance becomes negative until staff refunds it. {@code If-Match} and {@code ETag} have the version of
     * the reservation.
     *
     * Scope: {@code refunds:write} or {@code hotel:manage}.
     */
    public FolioLine createDiscount(String reservationId, FolioDiscountCreate body) {
        return createDiscount(reservationId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public FolioLine createDiscount(String reservationId, FolioDiscountCreate body, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/reservations/{reservation_id}/folio/discounts", List.of(reservationId), null, body, true), options,
                FolioLine.class);
    }

    /**
     * Post an extra or an article to a folio.
     *
     * As {@code createFolioLine}, with the name, the price and the tax from the hotel's price list.
     *
     * Scope: {@code folio:write} or {@code desk:write} or {@code refunds:write} or {@code hotel:manage}.
     */
    public FolioLine createExtra(String reservationId, FolioExtraCreate body) {
        return createExtra(reservationId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public FolioLine createExtra(String reservationId, FolioExtraCreate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/reservations/{reservation_id}/folio/extras", List.of(reservationId), null, body, true),
                options, FolioLine.class);
    }

    /**
     * Post a charge to a folio.
     *
     * It becomes an {@code incidental}: it is due at the hotel, and is no part of the reservation's {@code total}. With
     * {@code folio:write} alone, only guests who are checked in can be charged. With {@code desk:write}, so can one that is
     * {@code confirmed} or {@code checked_out}. Any other gets 409 {@code wrong-status}. A {@code reference} that you have used with other
     * content gets 409 {@code line-reference-taken}. {@code If-Match} and {@code ETag} have the version of the reservation.
     *
     * Scope: {@code folio:write} or {@code desk:write} or {@code refunds:write} or {@code hotel:manage}.
     */
    public FolioLine createLine(String reservationId, FolioLineCreate body) {
        return createLine(reservationId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public FolioLine createLine(String reservationId, FolioLineCreate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/reservations/{reservation_id}/folio/lines", List.of(reservationId), null, body, true),
                options, FolioLine.class);
    }

    /**
     * Waive tourist tax.
     *
     * It covers the nights that the stay has now: post it again after an extension. Each payer of the taxes gets a
     * {@code discount} line, and the response is the first. {@code If-Match} and {@code ETag} have the version of the reservation.
     *
     * Scope: {@code refunds:write} or {@code hotel:manage}.
     */
    public FolioLine createTaxWaiver(String reservationId, FolioTaxWaiverCreate body) {
        return createTaxWaiver(reservationId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public FolioLine createTaxWaiver(String reservationId, FolioTaxWaiverCreate body, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/reservations/{reservation_id}/folio/tax-waivers", List.of(reservationId), null, body, true), options,
                FolioLine.class);
    }

    /**
     * Write off a balance.
     *
     * Posts a {@code write_off} line, also after a cancellation or an erasure. Revenue, taxes and invoices stay as they
     * are. A payment that comes after all reverses it first, and {@code reverseFolioLine} takes it back. A company's debts
     * are written off on its account. People need a recent sign-in. {@code If-Match} and {@code ETag} have the version of the
     * reservation.
     *
     * Scope: {@code refunds:write} or {@code hotel:manage}.
     */
    public FolioLine createWriteOff(String reservationId, WriteOffCreate body) {
        return createWriteOff(reservationId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public FolioLine createWriteOff(String reservationId, WriteOffCreate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/reservations/{reservation_id}/write-offs", List.of(reservationId), null, body, true),
                options, FolioLine.class);
    }

    /**
     * Explain a refund.
     *
     * A refund in the bank's dashboard that exceeds the payer's credit raises the balance, and is never collected
     * automatically. This makes it a discount, or confirms that it is due again. Repeating it changes nothing.
     *
     * Scope: {@code refunds:write} or {@code hotel:manage}.
     */
    public Reservation explainRefund(String reservationId, RefundExplain body) {
        return explainRefund(reservationId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation explainRefund(String reservationId, RefundExplain body, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/reservations/{reservation_id}/explain-refund", List.of(reservationId), null, body, true), options,
                Reservation.class);
    }

    /**
     * Get the folio of a reservation.
     *
     * Its charges, payments and refunds. The folio is empty until the reservation is confirmed. The bearer of the
     * secret link in a guest's mail needs no token: the link's {@code key} is enough. Only staff gets the lines whose
     * payer is the guest of a room.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public Folio get(String reservationId) {
        return get(reservationId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Folio get(String reservationId, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/reservations/{reservation_id}/folio", List.of(reservationId), null, null, false),
                options, Folio.class);
    }

    /**
     * Get the bill as PDF.
     *
     * One payer's charges with gross prices, the payments and the balance so far, in the guest's language. It is
     * marked as no tax document, takes no invoice number, and is also available while invoices are turned off. A
     * hold has none.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public byte[] getBill(String reservationId) {
        return getBill(reservationId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public byte[] getBill(String reservationId, GetBillParams params) {
        return getBill(reservationId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public byte[] getBill(String reservationId, GetBillParams params, RequestOptions options) {
        return transport.sendForBytes(
                new Call("GET", "/v1/reservations/{reservation_id}/bill.pdf", List.of(reservationId), params, null, false), options);
    }

    /**
     * Get a line of a folio.
     *
     * Without {@code reservations:read}, only your own lines are found.
     *
     * Scope: {@code folio:write} or {@code desk:write} or {@code refunds:write} or {@code hotel:manage}.
     */
    public FolioLine getLine(String reservationId, Integer lineNumber) {
        return getLine(reservationId, lineNumber, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public FolioLine getLine(String reservationId, Integer lineNumber, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/reservations/{reservation_id}/folio/lines/{line_number}",
                                      List.of(reservationId, lineNumber), null, null, false),
                options, FolioLine.class);
    }

    /**
     * List the folio lines of a hotel.
     *
     * Charges, payments and refunds of all reservations, by {@code date}; with {@code updated_since}, in the order in which
     * their reservations last changed. {@code reservation_id} and {@code line_number} identify a line. Only its {@code invoice_id}
     * ever changes.
     *
     * Scope: {@code invoices:read} or {@code billing:write} or {@code books:read} or {@code exports:read} or {@code hotel:manage}.
     */
    public FolioLinePage listLines(String hotelId) {
        return listLines(hotelId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public FolioLinePage listLines(String hotelId, ListFolioLinesParams params) {
        return listLines(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public FolioLinePage listLines(String hotelId, ListFolioLinesParams params, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/folio-lines", List.of(hotelId), params, null, false), options, FolioLinePage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<FolioLine> listLinesAll(String hotelId, ListFolioLinesParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/hotels/{hotel_id}/folio-lines", List.of(hotelId), params, null, false),
                FolioLine.class, false);
    }

    /**
     * Move charges to another payer.
     *
     * Each gets a reversal and a copy with {@code moved_from_line_number}. Payments, and charges on a valid invoice,
     * cannot move. Discounts go with their charges. A payer who has paid for the charges is then owed that money: it
     * is refunded only when staff refunds the payment. 409 {@code not-payable} while a payment is open. Repeating it
     * changes nothing. {@code If-Match} and {@code ETag} have the version of the reservation.
     *
     * Scope: {@code billing:write} or {@code hotel:manage}.
     */
    public Folio moveLines(String reservationId, FolioLinesMove body) {
        return moveLines(reservationId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Folio moveLines(String reservationId, FolioLinesMove body, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/reservations/{reservation_id}/folio/move-lines", List.of(reservationId), null, body, true), options,
                Folio.class);
    }

    /**
     * Reverse a line of a folio.
     *
     * Appends the opposite of an incidental, a discount, a waiver or a write-off, and returns the new line; other
     * lines get 409 {@code not-reversible}. Without {@code desk:write}, only your own lines can be reversed, and a write-off
     * needs {@code refunds:write}. Repeating it changes nothing. {@code If-Match} and {@code ETag} have the version of the
     * reservation.
     *
     * Scope: {@code folio:write} or {@code desk:write} or {@code refunds:write} or {@code hotel:manage}.
     */
    public FolioLine reverseLine(String reservationId, Integer lineNumber) {
        return reverseLine(reservationId, lineNumber, null, RequestOptions.NONE);
    }

    /** The same with a body. */
    public FolioLine reverseLine(String reservationId, Integer lineNumber, CorrectionReason body) {
        return reverseLine(reservationId, lineNumber, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public FolioLine reverseLine(String reservationId, Integer lineNumber, CorrectionReason body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/reservations/{reservation_id}/folio/lines/{line_number}/reverse",
                                      List.of(reservationId, lineNumber), null, body, true),
                options, FolioLine.class);
    }

    /**
     * Set the payers of new charges.
     *
     * For example, the booker pays the rooms, and each guest their own minibar. With {@code move_lines}, the charges so
     * far are moved as by {@code moveFolioLines}. {@code If-Match} and {@code ETag} have the version of the reservation.
     *
     * Scope: {@code billing:write} or {@code hotel:manage}.
     */
    public Folio setRouting(String reservationId, FolioRoutingCreate body) {
        return setRouting(reservationId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Folio setRouting(String reservationId, FolioRoutingCreate body, RequestOptions options) {
        return transport.send(new Call("PUT", "/v1/reservations/{reservation_id}/folio/routing", List.of(reservationId), null, body, false),
                options, Folio.class);
    }

    /**
     * Split a charge.
     *
     * An incidental or a fee is reversed, and two lines with {@code split_from_line_number} share its amount, its taxes
     * and its discounts. A night or an extra stays whole and needs another {@code payer}: two lines of the kind {@code share}
     * pass {@code amount} to that payer, up to what its discounts have left. They follow the charge and lapse with it, and
     * reversing either takes both back. Other lines, and those on a valid invoice, get 409 {@code not-splittable}. Nothing
     * is refunded, as with {@code moveFolioLines}. {@code If-Match} and {@code ETag} have the version of the reservation.
     *
     * Scope: {@code billing:write} or {@code hotel:manage}.
     */
    public Folio splitLine(String reservationId, Integer lineNumber, FolioLineSplit body) {
        return splitLine(reservationId, lineNumber, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Folio splitLine(String reservationId, Integer lineNumber, FolioLineSplit body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/reservations/{reservation_id}/folio/lines/{line_number}/split",
                                      List.of(reservationId, lineNumber), null, body, true),
                options, Folio.class);
    }

    /**
     * Waive unpaid fees.
     *
     * The folio gets a negative fee for the part of cancellation and no-show fees that is not paid. Repeating it
     * changes nothing.
     *
     * Scope: {@code refunds:write} or {@code hotel:manage}.
     */
    public Reservation waiveFees(String reservationId) {
        return waiveFees(reservationId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation waiveFees(String reservationId, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/reservations/{reservation_id}/waive-fees", List.of(reservationId), null, null, true),
                options, Reservation.class);
    }
}
