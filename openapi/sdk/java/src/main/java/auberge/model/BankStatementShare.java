// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The payment of one booking or company.
 */
public final class BankStatementShare {
    @JsonProperty("amount") private long amount;

    @JsonProperty("booking_number") private String bookingNumber;

    @JsonProperty("company_id") private String companyId;

    @JsonProperty("debtor_name") private String debtorName;

    @JsonProperty("entry_number") private Long entryNumber;

    @JsonProperty("expected_amount") private Long expectedAmount;

    @JsonProperty("invoice_ids") private List<String> invoiceIds;

    @JsonProperty("payment_id") private String paymentId;

    @JsonProperty("reservation_id") private String reservationId;

    /**
     * In minor units.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public BankStatementShare amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The number of that reservation.
     */
    public String bookingNumber() {
        return bookingNumber;
    }

    /** Sets {@link #bookingNumber()}. */
    public BankStatementShare bookingNumber(String bookingNumber) {
        this.bookingNumber = bookingNumber;
        return this;
    }

    /**
     * Absent for a booking.
     */
    public String companyId() {
        return companyId;
    }

    /** Sets {@link #companyId()}. */
    public BankStatementShare companyId(String companyId) {
        this.companyId = companyId;
        return this;
    }

    /**
     * The name of the booker or the company.
     */
    public String debtorName() {
        return debtorName;
    }

    /** Sets {@link #debtorName()}. */
    public BankStatementShare debtorName(String debtorName) {
        this.debtorName = debtorName;
        return this;
    }

    /**
     * For a company's transfer: the number of its entry.
     */
    public Long entryNumber() {
        return entryNumber;
    }

    /** Sets {@link #entryNumber()}. */
    public BankStatementShare entryNumber(long entryNumber) {
        this.entryNumber = entryNumber;
        return this;
    }

    /**
     * For a suggestion: the open amount that is the nearest to it.
     */
    public Long expectedAmount() {
        return expectedAmount;
    }

    /** Sets {@link #expectedAmount()}. */
    public BankStatementShare expectedAmount(long expectedAmount) {
        this.expectedAmount = expectedAmount;
        return this;
    }

    /**
     * For a suggestion: the invoices that it settles.
     */
    public List<String> invoiceIds() {
        return invoiceIds;
    }

    /** Sets {@link #invoiceIds()}. */
    public BankStatementShare invoiceIds(List<String> invoiceIds) {
        this.invoiceIds = invoiceIds;
        return this;
    }

    /**
     * For a booking's transfer.
     */
    public String paymentId() {
        return paymentId;
    }

    /** Sets {@link #paymentId()}. */
    public BankStatementShare paymentId(String paymentId) {
        this.paymentId = paymentId;
        return this;
    }

    /**
     * Absent for a company.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public BankStatementShare reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }
}
