// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;

/**
 * A difference between the bank, payments and reservations.
 */
public final class Finding {
    @JsonProperty("amount") private Long amount;

    @JsonProperty("booking_number") private String bookingNumber;

    @JsonProperty("check_in") private LocalDate checkIn;

    @JsonProperty("check_out") private LocalDate checkOut;

    @JsonProperty("currency") private String currency;

    @JsonProperty("ended_at") private Instant endedAt;

    @JsonProperty("found_at") private Instant foundAt;

    @JsonProperty("guest_affected") private boolean guestAffected;

    @JsonProperty("guest_email") private String guestEmail;

    @JsonProperty("guest_name") private String guestName;

    @JsonProperty("held_rooms") private List<FindingRooms> heldRooms;

    @JsonProperty("hotel_id") private String hotelId;

    @JsonProperty("hotel_name") private String hotelName;

    @JsonProperty("kind") private FindingKind kind;

    @JsonProperty("mailed_at") private Instant mailedAt;

    @JsonProperty("needs_staff") private boolean needsStaff;

    @JsonProperty("note") private String note;

    @JsonProperty("outcome") private FindingOutcome outcome;

    @JsonProperty("payment_id") private String paymentId;

    @JsonProperty("refunded") private Money refunded;

    @JsonProperty("reservation_id") private String reservationId;

    /**
     * The captured amount in minor units, if the payment is known.
     */
    public Long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public Finding amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The number by which the guest knows the booking.
     */
    public String bookingNumber() {
        return bookingNumber;
    }

    /** Sets {@link #bookingNumber()}. */
    public Finding bookingNumber(String bookingNumber) {
        this.bookingNumber = bookingNumber;
        return this;
    }

    /**
     * The day of arrival.
     */
    public LocalDate checkIn() {
        return checkIn;
    }

    /** Sets {@link #checkIn()}. */
    public Finding checkIn(LocalDate checkIn) {
        this.checkIn = checkIn;
        return this;
    }

    /**
     * The day of departure.
     */
    public LocalDate checkOut() {
        return checkOut;
    }

    /** Sets {@link #checkOut()}. */
    public Finding checkOut(LocalDate checkOut) {
        this.checkOut = checkOut;
        return this;
    }

    /**
     * The currency of {@code amount} (ISO 4217), such as {@code EUR}.
     */
    public String currency() {
        return currency;
    }

    /** Sets {@link #currency()}. */
    public Finding currency(String currency) {
        this.currency = currency;
        return this;
    }

    /**
     * When it ended. It is listed for another 30 days.
     */
    public Instant endedAt() {
        return endedAt;
    }

    /** Sets {@link #endedAt()}. */
    public Finding endedAt(Instant endedAt) {
        this.endedAt = endedAt;
        return this;
    }

    /**
     * When it was found.
     */
    public Instant foundAt() {
        return foundAt;
    }

    /** Sets {@link #foundAt()}. */
    public Finding foundAt(Instant foundAt) {
        this.foundAt = foundAt;
        return this;
    }

    /**
     * Whether the guest's paid booking or payment was lost.
     */
    public boolean guestAffected() {
        return guestAffected;
    }

    /** Sets {@link #guestAffected()}. */
    public Finding guestAffected(boolean guestAffected) {
        this.guestAffected = guestAffected;
        return this;
    }

    /**
     * The email address of the guest.
     */
    public String guestEmail() {
        return guestEmail;
    }

    /** Sets {@link #guestEmail()}. */
    public Finding guestEmail(String guestEmail) {
        this.guestEmail = guestEmail;
        return this;
    }

    /**
     * The name of the guest.
     */
    public String guestName() {
        return guestName;
    }

    /** Sets {@link #guestName()}. */
    public Finding guestName(String guestName) {
        this.guestName = guestName;
        return this;
    }

    /**
     * The rooms that are held for a lost booking while the finding is open. Absent if it was cancelled.
     */
    public List<FindingRooms> heldRooms() {
        return heldRooms;
    }

    /** Sets {@link #heldRooms()}. */
    public Finding heldRooms(List<FindingRooms> heldRooms) {
        this.heldRooms = heldRooms;
        return this;
    }

    /**
     * The hotel, if it is known.
     */
    public String hotelId() {
        return hotelId;
    }

    /** Sets {@link #hotelId()}. */
    public Finding hotelId(String hotelId) {
        this.hotelId = hotelId;
        return this;
    }

    /**
     * The name of the hotel. Like the dates and the guest, it is absent while its source, which may be the bank, is
     * unavailable.
     */
    public String hotelName() {
        return hotelName;
    }

    /** Sets {@link #hotelName()}. */
    public Finding hotelName(String hotelName) {
        this.hotelName = hotelName;
        return this;
    }

    /**
     * The kind of difference.
     */
    public FindingKind kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public Finding kind(FindingKind kind) {
        this.kind = kind;
        return this;
    }

    /**
     * When the email about that was queued.
     */
    public Instant mailedAt() {
        return mailedAt;
    }

    /** Sets {@link #mailedAt()}. */
    public Finding mailedAt(Instant mailedAt) {
        this.mailedAt = mailedAt;
        return this;
    }

    /**
     * Whether staff has to resolve it. All others are resolved without staff.
     */
    public boolean needsStaff() {
        return needsStaff;
    }

    /** Sets {@link #needsStaff()}. */
    public Finding needsStaff(boolean needsStaff) {
        this.needsStaff = needsStaff;
        return this;
    }

    /**
     * The action that staff took.
     */
    public String note() {
        return note;
    }

    /** Sets {@link #note()}. */
    public Finding note(String note) {
        this.note = note;
        return this;
    }

    /**
     * How it ended; absent while it is open.
     */
    public FindingOutcome outcome() {
        return outcome;
    }

    /** Sets {@link #outcome()}. */
    public Finding outcome(FindingOutcome outcome) {
        this.outcome = outcome;
        return this;
    }

    /**
     * The payment. There is at most one finding of each.
     */
    public String paymentId() {
        return paymentId;
    }

    /** Sets {@link #paymentId()}. */
    public Finding paymentId(String paymentId) {
        this.paymentId = paymentId;
        return this;
    }

    /**
     * The part of it that is refunded, or being refunded.
     */
    public Money refunded() {
        return refunded;
    }

    /** Sets {@link #refunded()}. */
    public Finding refunded(Money refunded) {
        this.refunded = refunded;
        return this;
    }

    /**
     * The reservation that it is for.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public Finding reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }
}
