// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class InvoicesApi {
    private final Transport transport;

    InvoicesApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * Cancel an invoice with a credit note.
     *
     * Its charges can then be invoiced again, for example with another address. No money is refunded, and the folio
     * does not change. Repeating it returns the same credit note.
     *
     * Scope: {@code billing:write} or {@code hotel:manage}.
     */
    public Invoice cancel(String invoiceId) {
        return cancel(invoiceId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Invoice cancel(String invoiceId, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/invoices/{invoice_id}/credit-note", List.of(invoiceId), null, null, true), options, Invoice.class);
    }

    /**
     * Get an invoice or a credit note.
     *
     * Returns it as data. It is also available as PDF and as XML.
     *
     * Scope: {@code invoices:read} or {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or
     * {@code books:read} or {@code exports:read} or {@code hotel:manage}.
     */
    public Invoice get(String invoiceId) {
        return get(invoiceId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Invoice get(String invoiceId, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/invoices/{invoice_id}", List.of(invoiceId), null, null, false), options, Invoice.class);
    }

    /**
     * Get an invoice as PDF.
     *
     * A PDF/A-3 with the XML inside (Factur-X, ZUGFeRD; profile EN 16931).
     *
     * Scope: {@code invoices:read} or {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or
     * {@code books:read} or {@code exports:read} or {@code hotel:manage}.
     */
    public byte[] getDocument(String invoiceId) {
        return getDocument(invoiceId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public byte[] getDocument(String invoiceId, RequestOptions options) {
        return transport.sendForBytes(
                new Call("GET", "/v1/invoices/{invoice_id}/invoice.pdf", List.of(invoiceId), null, null, false), options);
    }

    /**
     * Get an invoice as XML.
     *
     * EN 16931, in the syntax UN/CEFACT Cross Industry Invoice. It is not found unless the invoice {@code has_xml}.
     *
     * Scope: {@code invoices:read} or {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or
     * {@code books:read} or {@code exports:read} or {@code hotel:manage}.
     */
    public byte[] getXml(String invoiceId) {
        return getXml(invoiceId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public byte[] getXml(String invoiceId, RequestOptions options) {
        return transport.sendForBytes(
                new Call("GET", "/v1/invoices/{invoice_id}/invoice.xml", List.of(invoiceId), null, null, false), options);
    }
}
