// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;

/**
 * A value at the channel manager that was not as expected.
 */
public final class ChannelDifference {
    @JsonProperty("channel") private String channel;

    @JsonProperty("corrected") private boolean corrected;

    @JsonProperty("external_id") private String externalId;

    @JsonProperty("external_room_id") private String externalRoomId;

    @JsonProperty("external_value") private Long externalValue;

    @JsonProperty("found_at") private Instant foundAt;

    @JsonProperty("from") private LocalDate from;

    @JsonProperty("kind") private String kind;

    @JsonProperty("own_value") private Long ownValue;

    @JsonProperty("refusal") private ChannelRefusal refusal;

    @JsonProperty("to") private LocalDate to;

    /**
     * The portal of the booking.
     */
    public String channel() {
        return channel;
    }

    /** Sets {@link #channel()}. */
    public ChannelDifference channel(String channel) {
        this.channel = channel;
        return this;
    }

    /**
     * Whether both sides agree again.
     */
    public boolean corrected() {
        return corrected;
    }

    /** Sets {@link #corrected()}. */
    public ChannelDifference corrected(boolean corrected) {
        this.corrected = corrected;
        return this;
    }

    /**
     * The rate at the channel manager, or the portal's number of the booking.
     */
    public String externalId() {
        return externalId;
    }

    /** Sets {@link #externalId()}. */
    public ChannelDifference externalId(String externalId) {
        this.externalId = externalId;
        return this;
    }

    /**
     * The room at the channel manager.
     */
    public String externalRoomId() {
        return externalRoomId;
    }

    /** Sets {@link #externalRoomId()}. */
    public ChannelDifference externalRoomId(String externalRoomId) {
        this.externalRoomId = externalRoomId;
        return this;
    }

    /**
     * The same at the channel manager.
     */
    public Long externalValue() {
        return externalValue;
    }

    /** Sets {@link #externalValue()}. */
    public ChannelDifference externalValue(long externalValue) {
        this.externalValue = externalValue;
        return this;
    }

    /**
     * When it was last found.
     */
    public Instant foundAt() {
        return foundAt;
    }

    /** Sets {@link #foundAt()}. */
    public ChannelDifference foundAt(Instant foundAt) {
        this.foundAt = foundAt;
        return this;
    }

    /**
     * The first night.
     */
    public LocalDate from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public ChannelDifference from(LocalDate from) {
        this.from = from;
        return this;
    }

    /**
     * Its subject. Staff has to handle {@code booking_gone}, {@code booking_unreadable} and {@code refused}; the others are corrected.
     */
    public String kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public ChannelDifference kind(String kind) {
        this.kind = kind;
        return this;
    }

    /**
     * The hotel's number of free rooms, or its {@code amount} for the rate. Absent for a closed rate.
     */
    public Long ownValue() {
        return ownValue;
    }

    /** Sets {@link #ownValue()}. */
    public ChannelDifference ownValue(long ownValue) {
        this.ownValue = ownValue;
        return this;
    }

    /**
     * With {@code refused}: the way in which the channel manager keeps differing.
     */
    public ChannelRefusal refusal() {
        return refusal;
    }

    /** Sets {@link #refusal()}. */
    public ChannelDifference refusal(ChannelRefusal refusal) {
        this.refusal = refusal;
        return this;
    }

    /**
     * The last night.
     */
    public LocalDate to() {
        return to;
    }

    /** Sets {@link #to()}. */
    public ChannelDifference to(LocalDate to) {
        this.to = to;
        return this;
    }
}
