// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * A hotel's connection to a channel manager.
 */
public final class ChannelConnection {
    @JsonProperty("active") private boolean active;

    @JsonProperty("backlog_nights") private int backlogNights;

    @JsonProperty("closing") private boolean closing;

    @JsonProperty("compared_at") private Instant comparedAt;

    @JsonProperty("comparing") private boolean comparing;

    @JsonProperty("credits_left") private Long creditsLeft;

    @JsonProperty("differences") private List<ChannelDifference> differences;

    @JsonProperty("exchanged_at") private Instant exchangedAt;

    @JsonProperty("failure") private ChannelFailure failure;

    @JsonProperty("listings") private List<ChannelListing> listings;

    @JsonProperty("mapping") private ChannelMapping mapping;

    @JsonProperty("omitted_count") private long omittedCount;

    @JsonProperty("status") private ChannelConnectionStatus status;

    @JsonProperty("webhook_url") private String webhookUrl;

    /**
     * Whether it is on.
     */
    public boolean active() {
        return active;
    }

    /** Sets {@link #active()}. */
    public ChannelConnection active(boolean active) {
        this.active = active;
        return this;
    }

    /**
     * The nights, counted for each room, that may have changed and are not sent yet.
     */
    public int backlogNights() {
        return backlogNights;
    }

    /** Sets {@link #backlogNights()}. */
    public ChannelConnection backlogNights(int backlogNights) {
        this.backlogNights = backlogNights;
        return this;
    }

    /**
     * Whether its rooms are being closed, after which it switches off.
     */
    public boolean closing() {
        return closing;
    }

    /** Sets {@link #closing()}. */
    public ChannelConnection closing(boolean closing) {
        this.closing = closing;
        return this;
    }

    /**
     * The end of the last comparison of all nights and bookings.
     */
    public Instant comparedAt() {
        return comparedAt;
    }

    /** Sets {@link #comparedAt()}. */
    public ChannelConnection comparedAt(Instant comparedAt) {
        this.comparedAt = comparedAt;
        return this;
    }

    /**
     * Whether the listings are being read again, or all nights compared.
     */
    public boolean comparing() {
        return comparing;
    }

    /** Sets {@link #comparing()}. */
    public ChannelConnection comparing(boolean comparing) {
        this.comparing = comparing;
        return this;
    }

    /**
     * The credits of the channel manager's rate limit that the last exchange left.
     */
    public Long creditsLeft() {
        return creditsLeft;
    }

    /** Sets {@link #creditsLeft()}. */
    public ChannelConnection creditsLeft(long creditsLeft) {
        this.creditsLeft = creditsLeft;
        return this;
    }

    /**
     * Values at the channel manager that were not as expected: the open ones first, then the newest.
     */
    public List<ChannelDifference> differences() {
        return differences;
    }

    /** Sets {@link #differences()}. */
    public ChannelConnection differences(List<ChannelDifference> differences) {
        this.differences = differences;
        return this;
    }

    /**
     * The last exchange without a failure.
     */
    public Instant exchangedAt() {
        return exchangedAt;
    }

    /** Sets {@link #exchangedAt()}. */
    public ChannelConnection exchangedAt(Instant exchangedAt) {
        this.exchangedAt = exchangedAt;
        return this;
    }

    /**
     * Absent while exchanges succeed.
     */
    public ChannelFailure failure() {
        return failure;
    }

    /** Sets {@link #failure()}. */
    public ChannelConnection failure(ChannelFailure failure) {
        this.failure = failure;
        return this;
    }

    /**
     * The listings of the account at the channel manager, as they were last read.
     */
    public List<ChannelListing> listings() {
        return listings;
    }

    /** Sets {@link #listings()}. */
    public ChannelConnection listings(List<ChannelListing> listings) {
        this.listings = listings;
        return this;
    }

    /**
     * Absent until rooms are mapped.
     */
    public ChannelMapping mapping() {
        return mapping;
    }

    /** Sets {@link #mapping()}. */
    public ChannelConnection mapping(ChannelMapping mapping) {
        this.mapping = mapping;
        return this;
    }

    /**
     * The differences beyond those listed. They are corrected like the others.
     */
    public long omittedCount() {
        return omittedCount;
    }

    /** Sets {@link #omittedCount()}. */
    public ChannelConnection omittedCount(long omittedCount) {
        this.omittedCount = omittedCount;
        return this;
    }

    /**
     * Its stage.
     */
    public ChannelConnectionStatus status() {
        return status;
    }

    /** Sets {@link #status()}. */
    public ChannelConnection status(ChannelConnectionStatus status) {
        this.status = status;
        return this;
    }

    /**
     * The address to enter as the channel manager's booking webhook. Without it, bookings arrive by polling.
     */
    public String webhookUrl() {
        return webhookUrl;
    }

    /** Sets {@link #webhookUrl()}. */
    public ChannelConnection webhookUrl(String webhookUrl) {
        this.webhookUrl = webhookUrl;
        return this;
    }
}
