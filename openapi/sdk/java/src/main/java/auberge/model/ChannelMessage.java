// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;

/**
 * The latest message about a portal's booking.
 */
public final class ChannelMessage {
    @JsonProperty("booking_amounts") private ChannelAmounts bookingAmounts;

    @JsonProperty("cancelled") private boolean cancelled;

    @JsonProperty("channel") private String channel;

    @JsonProperty("check_in") private LocalDate checkIn;

    @JsonProperty("check_out") private LocalDate checkOut;

    @JsonProperty("created_at") private Instant createdAt;

    @JsonProperty("doubts") private List<ChannelDoubt> doubts;

    @JsonProperty("external_id") private String externalId;

    @JsonProperty("guest_name") private String guestName;

    @JsonProperty("id") private String id;

    @JsonProperty("problems") private List<ChannelProblem> problems;

    @JsonProperty("reservation_id") private String reservationId;

    @JsonProperty("revision") private long revision;

    @JsonProperty("status") private ChannelMessageStatus status;

    /**
     * Its amounts as they were read.
     */
    public ChannelAmounts bookingAmounts() {
        return bookingAmounts;
    }

    /** Sets {@link #bookingAmounts()}. */
    public ChannelMessage bookingAmounts(ChannelAmounts bookingAmounts) {
        this.bookingAmounts = bookingAmounts;
        return this;
    }

    /**
     * Whether the portal has cancelled it.
     */
    public boolean cancelled() {
        return cancelled;
    }

    /** Sets {@link #cancelled()}. */
    public ChannelMessage cancelled(boolean cancelled) {
        this.cancelled = cancelled;
        return this;
    }

    /**
     * The portal.
     */
    public String channel() {
        return channel;
    }

    /** Sets {@link #channel()}. */
    public ChannelMessage channel(String channel) {
        this.channel = channel;
        return this;
    }

    /**
     * The first arrival.
     */
    public LocalDate checkIn() {
        return checkIn;
    }

    /** Sets {@link #checkIn()}. */
    public ChannelMessage checkIn(LocalDate checkIn) {
        this.checkIn = checkIn;
        return this;
    }

    /**
     * The last departure.
     */
    public LocalDate checkOut() {
        return checkOut;
    }

    /** Sets {@link #checkOut()}. */
    public ChannelMessage checkOut(LocalDate checkOut) {
        this.checkOut = checkOut;
        return this;
    }

    /**
     * When it was received.
     */
    public Instant createdAt() {
        return createdAt;
    }

    /** Sets {@link #createdAt()}. */
    public ChannelMessage createdAt(Instant createdAt) {
        this.createdAt = createdAt;
        return this;
    }

    /**
     * The values that were not understood, while the message is open.
     */
    public List<ChannelDoubt> doubts() {
        return doubts;
    }

    /** Sets {@link #doubts()}. */
    public ChannelMessage doubts(List<ChannelDoubt> doubts) {
        this.doubts = doubts;
        return this;
    }

    /**
     * The id of the booking there.
     */
    public String externalId() {
        return externalId;
    }

    /** Sets {@link #externalId()}. */
    public ChannelMessage externalId(String externalId) {
        this.externalId = externalId;
        return this;
    }

    /**
     * Absent once the message is applied or dismissed.
     */
    public String guestName() {
        return guestName;
    }

    /** Sets {@link #guestName()}. */
    public ChannelMessage guestName(String guestName) {
        this.guestName = guestName;
        return this;
    }

    /**
     * {@code msg_…}. A later revision has another.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public ChannelMessage id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The reasons for which it needs staff.
     */
    public List<ChannelProblem> problems() {
        return problems;
    }

    /** Sets {@link #problems()}. */
    public ChannelMessage problems(List<ChannelProblem> problems) {
        this.problems = problems;
        return this;
    }

    /**
     * The reservation with the part that could be applied.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public ChannelMessage reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }

    /**
     * Its revision.
     */
    public long revision() {
        return revision;
    }

    /** Sets {@link #revision()}. */
    public ChannelMessage revision(long revision) {
        this.revision = revision;
        return this;
    }

    /**
     * A {@code pending} one is stored, and will be applied.
     */
    public ChannelMessageStatus status() {
        return status;
    }

    /** Sets {@link #status()}. */
    public ChannelMessage status(ChannelMessageStatus status) {
        this.status = status;
        return this;
    }
}
