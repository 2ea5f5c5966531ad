// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class PaymentsApi {
    private final Transport transport;

    PaymentsApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * List payments.
     *
     * Newest first: your own, those of your hotels, or all for an administrator.
     *
     * Scope: {@code payments:read} or {@code payments:write} or {@code cluster:manage} or {@code billing:write} or {@code refunds:write} or
     * {@code books:read} or {@code hotel:manage}.
     */
    public PaymentPage list() {
        return list(null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public PaymentPage list(ListPaymentsParams params) {
        return list(params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public PaymentPage list(ListPaymentsParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/payments", List.of(), params, null, false), options, PaymentPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<Payment> listAll(ListPaymentsParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/payments", List.of(), params, null, false), Payment.class, false);
    }

    /**
     * Cancel an open payment.
     *
     * Abandons a payment that is {@code processing} or {@code requires_action}, so that another card can be used at once. Waits
     * up to nine seconds for the bank. The payment has then {@code failed} with the code {@code cancelled}, or has {@code succeeded}
     * if the card was charged before. A payment that has failed is returned as it is; one that had succeeded is
     * refused: cancel the reservation instead.
     *
     * Scope: {@code payments:write}.
     */
    public Payment cancel(String paymentId) {
        return cancel(paymentId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Payment cancel(String paymentId, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/payments/{payment_id}/cancel", List.of(paymentId), null, null, true), options, Payment.class);
    }

    /**
     * Charge the saved card.
     *
     * After a charge has failed, or with an {@code amount} to settle the bill. The bank answers later: read the
     * reservation or its payments. 409 {@code not-payable} without a card, if nothing is due, or while a payment is open.
     *
     * The card is charged at most the stay and the fees that the guest has agreed to, and from check-in on,
     * incidentals up to the hotel's {@code card_incidentals_max_amount}. More is refused with 409 {@code not-payable}, which
     * names the {@code chargeable} amount. Each charge is in the security log.
     *
     * Scope: {@code billing:write} or {@code hotel:manage}.
     */
    public Reservation chargeSavedCard(String reservationId) {
        return chargeSavedCard(reservationId, null, RequestOptions.NONE);
    }

    /** The same with a body. */
    public Reservation chargeSavedCard(String reservationId, SavedCardCharge body) {
        return chargeSavedCard(reservationId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation chargeSavedCard(String reservationId, SavedCardCharge body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/reservations/{reservation_id}/charge", List.of(reservationId), null, body, true),
                options, Reservation.class);
    }

    /**
     * Pay for a reservation.
     *
     * Waits up to nine seconds for the bank, or as long as {@code Prefer: wait=SECONDS} allows if that is less. A declined
     * card is a payment with the status {@code failed}, returned with 201. A payment with the status {@code processing} can be
     * read again later. While a payment of the reservation is open, another one is refused with its id as
     * {@code payment_id}: complete it, or cancel it to use another card. The cards that a guest or an address tries in an
     * hour are limited (429), and so are failed payments in a row (409 {@code too-many-attempts}). A reservation with a
     * total of 0 is confirmed without a payment; paying for it is 409 {@code not-payable}.
     *
     * Without an {@code amount}, a held reservation is charged its {@code payment.now}: the total or a deposit. A deposit also
     * saves the card for the rest and for fees. If nothing is due now, the payment is for 0 and only saves the card.
     * The total is always accepted too.
     *
     * Once a payment is {@code succeeded}, every read of its reservation shows it.
     *
     * A confirmed reservation can have any number of payments, each by card up to the amount that is due.
     *
     * Staff of the hotel records money that it has received with the payment method {@code cash}, {@code card_terminal},
     * {@code bank_transfer} or the id of one of the hotel's {@code payment_methods}: any amount, also after a cancellation. It
     * confirms a held reservation, and an excess is credit. Cash that settles the balance to the hotel's
     * {@code cash_step_amount} has its difference written off.
     *
     * Scope: {@code payments:write} or {@code billing:write} or {@code hotel:manage}.
     */
    public Payment create(PaymentCreate body) {
        return create(body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Payment create(PaymentCreate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/payments", List.of(), null, body, true), options, Payment.class);
    }

    /**
     * Decide an imported dispute.
     *
     * For staff of the hotel and administrators. The bank does not report to this server about a payment that was
     * imported, so record its decision here. It is for the most urgent open dispute, or else for the latest: one
     * that was lost can still be won. The books, the folio and the refunds that have waited then follow as after a
     * report of the bank.
     *
     * Scope: {@code refunds:write} or {@code cluster:manage} or {@code hotel:manage}.
     */
    public Payment decideDispute(String paymentId, DisputeDecision body) {
        return decideDispute(paymentId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Payment decideDispute(String paymentId, DisputeDecision body, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/payments/{payment_id}/decide-dispute", List.of(paymentId), null, body, true), options, Payment.class);
    }

    /**
     * Get a payment.
     *
     * For its owner, staff of the hotel and administrators. Read it again while it is {@code processing}.
     *
     * Scope: {@code payments:read} or {@code payments:write} or {@code cluster:manage} or {@code billing:write} or {@code refunds:write} or
     * {@code books:read} or {@code hotel:manage}.
     */
    public Payment get(String paymentId) {
        return get(paymentId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Payment get(String paymentId, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/payments/{payment_id}", List.of(paymentId), null, null, false), options, Payment.class);
    }

    /**
     * Get the receipt as PDF.
     *
     * A payment has a receipt once it has succeeded. Refunds do not change it: they get refund receipts. Receipts
     * state no tax: invoices do. The receipt of a voided payment is marked void.
     *
     * Scope: {@code payments:read} or {@code payments:write} or {@code cluster:manage} or {@code billing:write} or {@code refunds:write} or
     * {@code books:read} or {@code hotel:manage}.
     */
    public byte[] getReceipt(String paymentId) {
        return getReceipt(paymentId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public byte[] getReceipt(String paymentId, RequestOptions options) {
        return transport.sendForBytes(
                new Call("GET", "/v1/payments/{payment_id}/receipt.pdf", List.of(paymentId), null, null, false), options);
    }

    /**
     * Import a bank statement.
     *
     * Matches its lines with deposits, invoices, and the open items of companies and portals, and records the
     * certain matches as bank transfers. Send the same file again with {@code accept}, {@code undo} or {@code corrections} to decide
     * about the others.
     *
     * A line is recorded once, also if statements overlap, and no name or text of it is stored. A statement of
     * another account or currency, or with a line that cannot be read, is refused and records nothing.
     *
     * Scope: {@code billing:write} or {@code hotel:manage}.
     */
    public BankStatementResult importBankStatement(String hotelId, BankStatementImport body) {
        return importBankStatement(hotelId, body, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public BankStatementResult importBankStatement(String hotelId, BankStatementImport body, ImportBankStatementParams params) {
        return importBankStatement(hotelId, body, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public BankStatementResult importBankStatement(
            String hotelId, BankStatementImport body, ImportBankStatementParams params, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/hotels/{hotel_id}/bank-statements", List.of(hotelId), params, body, true), options,
                BankStatementResult.class);
    }

    /**
     * Move credit to another reservation.
     *
     * For staff of the hotel. The amount is paid out of this payment and into a new one, both with the method
     * {@code moved_credit}, or neither is done. The bank is not involved, even for a card payment. Only staff refunds the
     * new payment, and voiding it takes the move back. It is {@code failed} with {@code credit_changed} if a payment of the same
     * payer was refunded at the same time.
     *
     * Scope: {@code refunds:write} or {@code hotel:manage}.
     */
    public Payment moveCredit(String paymentId, CreditMove body) {
        return moveCredit(paymentId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Payment moveCredit(String paymentId, CreditMove body, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/payments/{payment_id}/move-credit", List.of(paymentId), null, body, true), options, Payment.class);
    }

    /**
     * Mail the guest a payment link.
     *
     * At most once a minute. Until it is paid, the reservation has a {@code payment.request}. 409 {@code not-payable} if nothing
     * is due or a payment is open.
     *
     * Scope: {@code billing:write} or {@code hotel:manage}.
     */
    public Reservation sendLink(String reservationId) {
        return sendLink(reservationId, null, RequestOptions.NONE);
    }

    /** The same with a body. */
    public Reservation sendLink(String reservationId, PaymentLinkCreate body) {
        return sendLink(reservationId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation sendLink(String reservationId, PaymentLinkCreate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/reservations/{reservation_id}/payment-link", List.of(reservationId), null, body, true),
                options, Reservation.class);
    }

    /**
     * Void a payment.
     *
     * For staff of the hotel and administrators. Takes back a payment that was entered by mistake and has no refund,
     * with its rounding. No money moves: the amount is due again, the receipt is marked void, and no refund receipt
     * is made. Moved credit returns to the booking that it came from. A payment that is voided already is returned
     * as it is; giving it another method is refused.
     *
     * Scope: {@code refunds:write} or {@code cluster:manage} or {@code hotel:manage}.
     */
    public Payment voidPayment(String paymentId, PaymentVoid body) {
        return voidPayment(paymentId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Payment voidPayment(String paymentId, PaymentVoid body, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/payments/{payment_id}/void", List.of(paymentId), null, body, true), options, Payment.class);
    }
}
