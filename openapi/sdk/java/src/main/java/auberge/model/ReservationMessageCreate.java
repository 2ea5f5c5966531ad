// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * An email with a text, an invoice or both.
 */
public final class ReservationMessageCreate {
    @JsonProperty("email") private String email;

    @JsonProperty("invoice_id") private String invoiceId;

    @JsonProperty("subject") private String subject;

    @JsonProperty("text") private String text;

    /**
     * The recipient. By default the payer of the invoice, or without an invoice the guest.
     */
    public String email() {
        return email;
    }

    /** Sets {@link #email()}. */
    public ReservationMessageCreate email(String email) {
        this.email = email;
        return this;
    }

    /**
     * An invoice or a credit note of the reservation, which is attached as PDF.
     */
    public String invoiceId() {
        return invoiceId;
    }

    /** Sets {@link #invoiceId()}. */
    public ReservationMessageCreate invoiceId(String invoiceId) {
        this.invoiceId = invoiceId;
        return this;
    }

    /**
     * By default it names the booking or the invoice.
     */
    public String subject() {
        return subject;
    }

    /** Sets {@link #subject()}. */
    public ReservationMessageCreate subject(String subject) {
        this.subject = subject;
        return this;
    }

    /**
     * Plain text, with its own greeting. It can be empty if an invoice is attached.
     */
    public String text() {
        return text;
    }

    /** Sets {@link #text()}. */
    public ReservationMessageCreate text(String text) {
        this.text = text;
        return this;
    }
}
