// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * A reservation in an export. All amounts are in the hotel's currency; those of nights and lines are minor
 * units.
 */
public final class ReservationRecord {
    @JsonProperty("arrival_time") private String arrivalTime;

    @JsonProperty("charges") private List<RecordCharge> charges;

    @JsonProperty("commission") private Money commission;

    @JsonProperty("company_name") private String companyName;

    @JsonProperty("created_at") private Instant createdAt;

    @JsonProperty("extras") private List<RecordExtra> extras;

    @JsonProperty("guest") private RecordGuest guest;

    @JsonProperty("id") private String id;

    @JsonProperty("invoices") private List<RecordInvoice> invoices;

    @JsonProperty("notes") private List<RecordNote> notes;

    @JsonProperty("payments") private List<RecordPayment> payments;

    @JsonProperty("portal") private RecordPortal portal;

    @JsonProperty("reference") private String reference;

    @JsonProperty("requests") private String requests;

    @JsonProperty("review") private RecordReview review;

    @JsonProperty("revision") private Long revision;

    @JsonProperty("source") private String source;

    @JsonProperty("status") private ReservationStatus status;

    @JsonProperty("stays") private List<RecordStay> stays;

    /**
     * The planned time of arrival.
     */
    public String arrivalTime() {
        return arrivalTime;
    }

    /** Sets {@link #arrivalTime()}. */
    public ReservationRecord arrivalTime(String arrivalTime) {
        this.arrivalTime = arrivalTime;
        return this;
    }

    /**
     * The charges besides the nights, with discounts and write-offs.
     */
    public List<RecordCharge> charges() {
        return charges;
    }

    /** Sets {@link #charges()}. */
    public ReservationRecord charges(List<RecordCharge> charges) {
        this.charges = charges;
        return this;
    }

    /**
     * The portal's commission.
     */
    public Money commission() {
        return commission;
    }

    /** Sets {@link #commission()}. */
    public ReservationRecord commission(Money commission) {
        this.commission = commission;
        return this;
    }

    /**
     * The name of the company that has booked.
     */
    public String companyName() {
        return companyName;
    }

    /** Sets {@link #companyName()}. */
    public ReservationRecord companyName(String companyName) {
        this.companyName = companyName;
        return this;
    }

    /**
     * When it was made.
     */
    public Instant createdAt() {
        return createdAt;
    }

    /** Sets {@link #createdAt()}. */
    public ReservationRecord createdAt(Instant createdAt) {
        this.createdAt = createdAt;
        return this;
    }

    /**
     * The extras that were booked with the stay. Their charges are among {@code charges}.
     */
    public List<RecordExtra> extras() {
        return extras;
    }

    /** Sets {@link #extras()}. */
    public ReservationRecord extras(List<RecordExtra> extras) {
        this.extras = extras;
        return this;
    }

    /**
     * The guest of a reservation in an export.
     */
    public RecordGuest guest() {
        return guest;
    }

    /** Sets {@link #guest()}. */
    public ReservationRecord guest(RecordGuest guest) {
        this.guest = guest;
        return this;
    }

    /**
     * {@code rsv_…}.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public ReservationRecord id(String id) {
        this.id = id;
        return this;
    }

    /**
     * Its valid invoices, without those of companies.
     */
    public List<RecordInvoice> invoices() {
        return invoices;
    }

    /** Sets {@link #invoices()}. */
    public ReservationRecord invoices(List<RecordInvoice> invoices) {
        this.invoices = invoices;
        return this;
    }

    /**
     * The notes of staff.
     */
    public List<RecordNote> notes() {
        return notes;
    }

    /** Sets {@link #notes()}. */
    public ReservationRecord notes(List<RecordNote> notes) {
        this.notes = notes;
        return this;
    }

    /**
     * Payments and refunds.
     */
    public List<RecordPayment> payments() {
        return payments;
    }

    /** Sets {@link #payments()}. */
    public ReservationRecord payments(List<RecordPayment> payments) {
        this.payments = payments;
        return this;
    }

    /**
     * Present for a portal's booking.
     */
    public RecordPortal portal() {
        return portal;
    }

    /** Sets {@link #portal()}. */
    public ReservationRecord portal(RecordPortal portal) {
        this.portal = portal;
        return this;
    }

    /**
     * The booking number, or the id in the system that it came from.
     */
    public String reference() {
        return reference;
    }

    /** Sets {@link #reference()}. */
    public ReservationRecord reference(String reference) {
        this.reference = reference;
        return this;
    }

    /**
     * Special requests of the guest.
     */
    public String requests() {
        return requests;
    }

    /** Sets {@link #requests()}. */
    public ReservationRecord requests(String requests) {
        this.requests = requests;
        return this;
    }

    /**
     * The guest's review, unless it was rejected.
     */
    public RecordReview review() {
        return review;
    }

    /** Sets {@link #review()}. */
    public ReservationRecord review(RecordReview review) {
        this.review = review;
        return this;
    }

    /**
     * Present if {@code source} is a portal, which can go on to change it.
     */
    public Long revision() {
        return revision;
    }

    /** Sets {@link #revision()}. */
    public ReservationRecord revision(long revision) {
        this.revision = revision;
        return this;
    }

    /**
     * Where it was booked.
     */
    public String source() {
        return source;
    }

    /** Sets {@link #source()}. */
    public ReservationRecord source(String source) {
        this.source = source;
        return this;
    }

    /**
     * Neither {@code held} nor {@code expired}.
     */
    public ReservationStatus status() {
        return status;
    }

    /** Sets {@link #status()}. */
    public ReservationRecord status(ReservationStatus status) {
        this.status = status;
        return this;
    }

    /**
     * One for each room. Those that were cancelled alone come last.
     */
    public List<RecordStay> stays() {
        return stays;
    }

    /** Sets {@link #stays()}. */
    public ReservationRecord stays(List<RecordStay> stays) {
        this.stays = stays;
        return this;
    }
}
