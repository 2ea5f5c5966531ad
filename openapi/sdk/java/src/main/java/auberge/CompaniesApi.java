// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class CompaniesApi {
    private final Transport transport;

    CompaniesApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * Settle invoices with the credit of a payment.
     *
     * Up to 200 at a time. Returns the payment; 409 if it has no credit, or no invoice is open. A new invoice takes
     * credit by itself.
     *
     * Scope: {@code billing:write} or {@code hotel:manage}.
     */
    public CompanyEntry allocatePayment(String hotelId, String companyId, Long entryNumber, CompanyPaymentAllocate body) {
        return allocatePayment(hotelId, companyId, entryNumber, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public CompanyEntry allocatePayment(
            String hotelId, String companyId, Long entryNumber, CompanyPaymentAllocate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/hotels/{hotel_id}/companies/{company_id}/entries/{entry_number}/allocate",
                                      List.of(hotelId, companyId, entryNumber), null, body, true),
                options, CompanyEntry.class);
    }

    /**
     * List the companies.
     *
     * By name, including those that are not active.
     *
     * Scope: {@code invoices:read} or {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or
     * {@code books:read} or {@code exports:read} or {@code hotel:manage}.
     */
    public CompanyPage list(String hotelId) {
        return list(hotelId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public CompanyPage list(String hotelId, ListCompaniesParams params) {
        return list(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public CompanyPage list(String hotelId, ListCompaniesParams params, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/companies", List.of(hotelId), params, null, false), options, CompanyPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<Company> listAll(String hotelId, ListCompaniesParams params) {
        return new Listing<>(
                transport, new Call("GET", "/v1/hotels/{hotel_id}/companies", List.of(hotelId), params, null, false), Company.class, false);
    }

    /**
     * Add a company.
     *
     * By default it pays the rooms of its reservations, within 30 days of an invoice, and gets no commission.
     *
     * Scope: {@code billing:write} or {@code hotel:manage}.
     */
    public Company create(String hotelId, CompanyCreate body) {
        return create(hotelId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Company create(String hotelId, CompanyCreate body, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/hotels/{hotel_id}/companies", List.of(hotelId), null, body, true), options, Company.class);
    }

    /**
     * Invoice a company.
     *
     * One invoice for all its charges until a date that are on none, in the hotel's series of invoices. It is due
     * after the company's {@code payment_days}, and takes the company's credit as paid. It holds up to 1,000 reservations,
     * the earliest first; if it is {@code incomplete}, ask again.
     *
     * Scope: {@code billing:write} or {@code hotel:manage}.
     */
    public Invoice createInvoice(String hotelId, String companyId, CompanyInvoiceCreate body) {
        return createInvoice(hotelId, companyId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Invoice createInvoice(String hotelId, String companyId, CompanyInvoiceCreate body, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/hotels/{hotel_id}/companies/{company_id}/invoices", List.of(hotelId, companyId), null, body, true),
                options, Invoice.class);
    }

    /**
     * Record a payment of a company.
     *
     * It belongs to no reservation, and settles up to 200 invoices: those that it names, or else the oldest. An
     * excess first reverses the write-offs of the invoices that it names, or else the company's bad debts. The rest
     * stays as credit.
     *
     * Scope: {@code billing:write} or {@code hotel:manage}.
     */
    public CompanyEntry createPayment(String hotelId, String companyId, CompanyPaymentCreate body) {
        return createPayment(hotelId, companyId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public CompanyEntry createPayment(String hotelId, String companyId, CompanyPaymentCreate body, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/hotels/{hotel_id}/companies/{company_id}/payments", List.of(hotelId, companyId), null, body, true),
                options, CompanyEntry.class);
    }

    /**
     * Record a refund to a company.
     *
     * The hotel has paid a part of the company's credit back to it; 422 for more than that credit. People need a
     * recent sign-in.
     *
     * Scope: {@code billing:write} with {@code refunds:write} or {@code hotel:manage}.
     */
    public CompanyEntry createRefund(String hotelId, String companyId, CompanyRefundCreate body) {
        return createRefund(hotelId, companyId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public CompanyEntry createRefund(String hotelId, String companyId, CompanyRefundCreate body, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/hotels/{hotel_id}/companies/{company_id}/refunds", List.of(hotelId, companyId), null, body, true),
                options, CompanyEntry.class);
    }

    /**
     * Settle reservations with a portal or an agent.
     *
     * Posts one entry with the amounts that a portal has collected for these reservations, less their commission. It
     * is offset against the account's other open items, and then against the {@code payout}. A difference stays open until
     * it is paid or written off. {@code reverseCompanyPayment} takes the entry back. If a reservation changes later, the
     * difference is unsettled again.
     *
     * Scope: {@code billing:write} or {@code hotel:manage}.
     */
    public CompanyEntry createSettlement(String hotelId, String companyId, CompanySettlementCreate body) {
        return createSettlement(hotelId, companyId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public CompanyEntry createSettlement(String hotelId, String companyId, CompanySettlementCreate body, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/hotels/{hotel_id}/companies/{company_id}/settlements", List.of(hotelId, companyId), null, body, true),
                options, CompanyEntry.class);
    }

    /**
     * Write off an open item of a company.
     *
     * A part or the rest of an invoice, or a small credit. Revenue, VAT and the invoice stay as they are, and the
     * journal has the expense by the invoice's VAT rates. A credit note reverses it, and so does a later payment as
     * far as it covers it. People need a recent sign-in.
     *
     * Scope: {@code refunds:write} or {@code hotel:manage}.
     */
    public CompanyEntry createWriteOff(String hotelId, String companyId, CompanyWriteOffCreate body) {
        return createWriteOff(hotelId, companyId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public CompanyEntry createWriteOff(String hotelId, String companyId, CompanyWriteOffCreate body, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/hotels/{hotel_id}/companies/{company_id}/write-offs", List.of(hotelId, companyId), null, body, true),
                options, CompanyEntry.class);
    }

    /**
     * Get a company.
     *
     * Its details and its terms. Its account is a resource of its own.
     *
     * Scope: {@code invoices:read} or {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or
     * {@code books:read} or {@code exports:read} or {@code hotel:manage}.
     */
    public Company get(String hotelId, String companyId) {
        return get(hotelId, companyId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Company get(String hotelId, String companyId, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/companies/{company_id}", List.of(hotelId, companyId), null, null, false), options,
                Company.class);
    }

    /**
     * Get the account of a company.
     *
     * Its open items by age, and the reservations with charges that are on no invoice.
     *
     * Scope: {@code invoices:read} or {@code billing:write} or {@code books:read} or {@code exports:read} or {@code hotel:manage}.
     */
    public CompanyAccount getAccount(String hotelId, String companyId) {
        return getAccount(hotelId, companyId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public CompanyAccount getAccount(String hotelId, String companyId, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/companies/{company_id}/account", List.of(hotelId, companyId), null, null, false),
                options, CompanyAccount.class);
    }

    /**
     * Get the commission of a company.
     *
     * It is earned on the nights of a period that are over, in rooms that were checked in, whoever pays them. It is
     * not posted to the account. 422 for more than 5,000 reservations.
     *
     * Scope: {@code invoices:read} or {@code billing:write} or {@code books:read} or {@code exports:read} or {@code hotel:manage}.
     */
    public CompanyCommission getCommission(String hotelId, String companyId, GetCompanyCommissionParams params) {
        return getCommission(hotelId, companyId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public CompanyCommission getCommission(String hotelId, String companyId, GetCompanyCommissionParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/companies/{company_id}/commission", List.of(hotelId, companyId),
                                      params, null, false),
                options, CompanyCommission.class);
    }

    /**
     * Get an entry of an account.
     *
     * An invoice, a credit note, a payment, a refund, a write-off or a reversal, with its open amount and its
     * allocations.
     *
     * Scope: {@code invoices:read} or {@code billing:write} or {@code books:read} or {@code exports:read} or {@code hotel:manage}.
     */
    public CompanyEntry getEntry(String hotelId, String companyId, Long entryNumber) {
        return getEntry(hotelId, companyId, entryNumber, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public CompanyEntry getEntry(String hotelId, String companyId, Long entryNumber, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/companies/{company_id}/entries/{entry_number}",
                                      List.of(hotelId, companyId, entryNumber), null, null, false),
                options, CompanyEntry.class);
    }

    /**
     * Get the statement of a company.
     *
     * The opening balance, the entries of a period, and the closing balance; 422 for more than 5,000 entries.
     *
     * Scope: {@code invoices:read} or {@code billing:write} or {@code books:read} or {@code exports:read} or {@code hotel:manage}.
     */
    public CompanyStatement getStatement(String hotelId, String companyId, GetCompanyStatementParams params) {
        return getStatement(hotelId, companyId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public CompanyStatement getStatement(String hotelId, String companyId, GetCompanyStatementParams params, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/companies/{company_id}/statement", List.of(hotelId, companyId), params, null, false),
                options, CompanyStatement.class);
    }

    /**
     * Remove the company of a reservation.
     *
     * The company's charges that are on no invoice move to the booker. Repeating it changes nothing. 409 if the
     * company has a valid invoice for the reservation: cancel that first, or set {@code pays} to {@code nothing}.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public void removeForReservation(String reservationId) {
        removeForReservation(reservationId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void removeForReservation(String reservationId, RequestOptions options) {
        transport.sendForBytes(
                new Call("DELETE", "/v1/reservations/{reservation_id}/company", List.of(reservationId), null, null, false), options);
    }

    /**
     * Remove the portal of a reservation.
     *
     * Makes a reservation whose portal was entered by mistake one of the front desk again. The guest then owes the
     * amount that the portal was to collect. If it has such an amount or a commission, this needs {@code refunds:write}.
     * Repeating it changes nothing.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public void removeReservationPortal(String reservationId) {
        removeReservationPortal(reservationId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void removeReservationPortal(String reservationId, RequestOptions options) {
        transport.sendForBytes(
                new Call("DELETE", "/v1/reservations/{reservation_id}/portal", List.of(reservationId), null, null, false), options);
    }

    /**
     * Reverse a payment or a write-off of a company.
     *
     * For a payment, a refund or a write-off that was recorded by mistake: no money moves, and the entries that it
     * has settled are open again. Returns the reversal. Repeating it changes nothing. People need a recent sign-in,
     * except for a write-off.
     *
     * Scope: {@code refunds:write} or {@code hotel:manage}.
     */
    public CompanyEntry reversePayment(String hotelId, String companyId, Long entryNumber, CompanyEntryReverse body) {
        return reversePayment(hotelId, companyId, entryNumber, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public CompanyEntry reversePayment(
            String hotelId, String companyId, Long entryNumber, CompanyEntryReverse body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/hotels/{hotel_id}/companies/{company_id}/entries/{entry_number}/reverse",
                                      List.of(hotelId, companyId, entryNumber), null, body, true),
                options, CompanyEntry.class);
    }

    /**
     * Set the company of a reservation.
     *
     * For a reservation that was confirmed. Its prices stay. Its charges that are on no invoice move to the
     * company's account or back, as {@code pays} states, and so do later ones. Nothing is refunded. A new company brings
     * its present commission. 409 if it would replace a company that has a valid invoice for the reservation.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public Reservation setForReservation(String reservationId, ReservationCompanyCreate body) {
        return setForReservation(reservationId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation setForReservation(String reservationId, ReservationCompanyCreate body, RequestOptions options) {
        return transport.send(new Call("PUT", "/v1/reservations/{reservation_id}/company", List.of(reservationId), null, body, false),
                options, Reservation.class);
    }

    /**
     * Set the portal of a reservation.
     *
     * Gives a confirmed reservation of the front desk, an import or a calendar feed its portal and number, or
     * corrects them. Its rooms and prices stay, and a deposit is no longer asked for. The amounts stand until the
     * portal states its own. 422 if another reservation has the number, or once the portal has sent the booking.
     * Repeating it changes nothing.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public Reservation setReservationPortal(String reservationId, ReservationPortalCreate body) {
        return setReservationPortal(reservationId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation setReservationPortal(String reservationId, ReservationPortalCreate body, RequestOptions options) {
        return transport.send(new Call("PUT", "/v1/reservations/{reservation_id}/portal", List.of(reservationId), null, body, false),
                options, Reservation.class);
    }

    /**
     * Change a company.
     *
     * Its reservations keep their prices, payers and commission, and its invoices their address. A company cannot be
     * deleted: set {@code active} to false.
     *
     * Scope: {@code billing:write} or {@code hotel:manage}.
     */
    public Company update(String hotelId, String companyId, CompanyUpdate body) {
        return update(hotelId, companyId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Company update(String hotelId, String companyId, CompanyUpdate body, RequestOptions options) {
        return transport.send(
                new Call("PATCH", "/v1/hotels/{hotel_id}/companies/{company_id}", List.of(hotelId, companyId), null, body, false), options,
                Company.class);
    }
}
