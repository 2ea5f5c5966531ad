// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * An email that staff has written.
 */
public final class ReservationMessage {
    @JsonProperty("email") private String email;

    @JsonProperty("id") private String id;

    @JsonProperty("invoice_number") private String invoiceNumber;

    @JsonProperty("status") private ReservationMessageStatus status;

    @JsonProperty("subject") private String subject;

    @JsonProperty("text") private String text;

    /**
     * The recipient, unless their data was erased.
     */
    public String email() {
        return email;
    }

    /** Sets {@link #email()}. */
    public ReservationMessage email(String email) {
        this.email = email;
        return this;
    }

    /**
     * Identifies it within the reservation.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public ReservationMessage id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The number of the attached invoice or credit note.
     */
    public String invoiceNumber() {
        return invoiceNumber;
    }

    /** Sets {@link #invoiceNumber()}. */
    public ReservationMessage invoiceNumber(String invoiceNumber) {
        this.invoiceNumber = invoiceNumber;
        return this;
    }

    /**
     * Whether it has been sent.
     */
    public ReservationMessageStatus status() {
        return status;
    }

    /** Sets {@link #status()}. */
    public ReservationMessage status(ReservationMessageStatus status) {
        this.status = status;
        return this;
    }

    /**
     * The subject, if staff has written one.
     */
    public String subject() {
        return subject;
    }

    /** Sets {@link #subject()}. */
    public ReservationMessage subject(String subject) {
        this.subject = subject;
        return this;
    }

    /**
     * Plain text.
     */
    public String text() {
        return text;
    }

    /** Sets {@link #text()}. */
    public ReservationMessage text(String text) {
        this.text = text;
        return this;
    }
}
