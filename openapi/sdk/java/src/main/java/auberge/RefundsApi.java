// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class RefundsApi {
    private final Transport transport;

    RefundsApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * Refund a payment.
     *
     * For staff of the hotel and administrators. A refund pays out the payer's credit. One that exceeds the credit
     * needs {@code beyond_credit} or {@code line_numbers}, and is refused with 422 without them. A payment that the hotel has
     * taken itself, or has imported, counts as paid out at once. Card payments are refunded automatically after
     * cancellations and changes.
     *
     * Scope: {@code refunds:write} or {@code cluster:manage} or {@code hotel:manage}.
     */
    public Refund create(String paymentId, RefundCreate body) {
        return create(paymentId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Refund create(String paymentId, RefundCreate body, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/payments/{payment_id}/refunds", List.of(paymentId), null, body, true), options, Refund.class);
    }

    /**
     * Get a refund receipt as PDF.
     *
     * The document that the guest got with the mail about the refund.
     *
     * Scope: {@code payments:read} or {@code payments:write} or {@code cluster:manage} or {@code billing:write} or {@code refunds:write} or
     * {@code books:read} or {@code hotel:manage}.
     */
    public byte[] getReceipt(String paymentId, String number) {
        return getReceipt(paymentId, number, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public byte[] getReceipt(String paymentId, String number, RequestOptions options) {
        return transport.sendForBytes(new Call("GET", "/v1/payments/{payment_id}/refund-receipts/{number}/refund-receipt.pdf",
                                              List.of(paymentId, number), null, null, false),
                options);
    }

    /**
     * List the refund receipts of a payment.
     *
     * A refund that succeeds gets a refund receipt with a number of its own. It is no tax document. If the bank
     * returns the money of a refund later, another refund receipt reverses the first one.
     *
     * Scope: {@code payments:read} or {@code payments:write} or {@code cluster:manage} or {@code billing:write} or {@code refunds:write} or
     * {@code books:read} or {@code hotel:manage}.
     */
    public RefundReceiptPage listReceipts(String paymentId) {
        return listReceipts(paymentId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public RefundReceiptPage listReceipts(String paymentId, ListRefundReceiptsParams params) {
        return listReceipts(paymentId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public RefundReceiptPage listReceipts(String paymentId, ListRefundReceiptsParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/payments/{payment_id}/refund-receipts", List.of(paymentId), params, null, false),
                options, RefundReceiptPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<RefundReceipt> listReceiptsAll(String paymentId, ListRefundReceiptsParams params) {
        return new Listing<>(transport,
                new Call("GET", "/v1/payments/{payment_id}/refund-receipts", List.of(paymentId), params, null, false), RefundReceipt.class,
                false);
    }

    /**
     * Retry a refund that failed.
     *
     * For staff of the hotel and administrators. Makes a new refund with the same amount and reason, and names it in
     * {@code retry_id} of the one that failed. Retrying that one again returns the same new refund. It is refused with 422
     * if it exceeds the payer's present credit: make a new refund of the credit then.
     *
     * Scope: {@code refunds:write} or {@code cluster:manage} or {@code hotel:manage}.
     */
    public Refund retry(String paymentId, String refundId) {
        return retry(paymentId, refundId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Refund retry(String paymentId, String refundId, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/payments/{payment_id}/refunds/{refund_id}/retry", List.of(paymentId, refundId), null, null, true),
                options, Refund.class);
    }

    /**
     * Settle a refund that failed.
     *
     * For staff of the hotel and administrators, who have paid the guest in another way, for example by bank
     * transfer. The refund counts as succeeded from then on. It is refused with 422 if it exceeds the payer's
     * present credit.
     *
     * Scope: {@code refunds:write} or {@code cluster:manage} or {@code hotel:manage}.
     */
    public Payment settle(String paymentId, String refundId, RefundSettle body) {
        return settle(paymentId, refundId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Payment settle(String paymentId, String refundId, RefundSettle body, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/payments/{payment_id}/refunds/{refund_id}/settle", List.of(paymentId, refundId), null, body, true),
                options, Payment.class);
    }
}
