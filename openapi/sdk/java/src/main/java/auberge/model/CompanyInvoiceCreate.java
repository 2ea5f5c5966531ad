// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * The charges to invoice.
 */
public final class CompanyInvoiceCreate {
    @JsonProperty("reservation_id") private String reservationId;

    @JsonProperty("until") private LocalDate until;

    /**
     * Only the charges of this reservation.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public CompanyInvoiceCreate reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }

    /**
     * The last date of the charges. A night has the date on which it begins, and can be invoiced in advance.
     */
    public LocalDate until() {
        return until;
    }

    /** Sets {@link #until()}. */
    public CompanyInvoiceCreate until(LocalDate until) {
        this.until = until;
        return this;
    }
}
