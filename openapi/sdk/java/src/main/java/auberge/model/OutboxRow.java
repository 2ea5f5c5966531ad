// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * A mail, a call to the bank or a message that waits or has failed.
 */
public final class OutboxRow {
    @JsonProperty("failed_attempts") private long failedAttempts;

    @JsonProperty("group") private String group;

    @JsonProperty("kind") private OutboxRowKind kind;

    @JsonProperty("name") private String name;

    @JsonProperty("next_attempt_at") private Instant nextAttemptAt;

    @JsonProperty("recipient") private String recipient;

    @JsonProperty("row") private long row;

    @JsonProperty("state") private OutboxRowState state;

    @JsonProperty("subject") private String subject;

    @JsonProperty("why") private String why;

    /**
     * Number of attempts that have failed since the group has its current leader
     */
    public long failedAttempts() {
        return failedAttempts;
    }

    /** Sets {@link #failedAttempts()}. */
    public OutboxRow failedAttempts(long failedAttempts) {
        this.failedAttempts = failedAttempts;
        return this;
    }

    /**
     * Its group: {@code reservations/0}
     */
    public String group() {
        return group;
    }

    /** Sets {@link #group()}. */
    public OutboxRow group(String group) {
        this.group = group;
        return this;
    }

    /**
     * Its purpose
     */
    public OutboxRowKind kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public OutboxRow kind(OutboxRowKind kind) {
        this.kind = kind;
        return this;
    }

    /**
     * Its action, such as {@code receipt} or {@code refund}; for a message, the receiving service
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public OutboxRow name(String name) {
        this.name = name;
        return this;
    }

    /**
     * When it is tried again
     */
    public Instant nextAttemptAt() {
        return nextAttemptAt;
    }

    /** Sets {@link #nextAttemptAt()}. */
    public OutboxRow nextAttemptAt(Instant nextAttemptAt) {
        this.nextAttemptAt = nextAttemptAt;
        return this;
    }

    /**
     * The first letter and the domain of the address to which a mail goes
     */
    public String recipient() {
        return recipient;
    }

    /** Sets {@link #recipient()}. */
    public OutboxRow recipient(String recipient) {
        this.recipient = recipient;
        return this;
    }

    /**
     * Row number within the group's outbox
     */
    public long row() {
        return row;
    }

    /** Sets {@link #row()}. */
    public OutboxRow row(long row) {
        this.row = row;
        return this;
    }

    /**
     * The state of a row of an outbox.
     */
    public OutboxRowState state() {
        return state;
    }

    /** Sets {@link #state()}. */
    public OutboxRow state(OutboxRowState state) {
        this.state = state;
        return this;
    }

    /**
     * Id of the reservation, payment or refund
     */
    public String subject() {
        return subject;
    }

    /** Sets {@link #subject()}. */
    public OutboxRow subject(String subject) {
        this.subject = subject;
        return this;
    }

    /**
     * Why the last attempt failed
     */
    public String why() {
        return why;
    }

    /** Sets {@link #why()}. */
    public OutboxRow why(String why) {
        this.why = why;
        return this;
    }
}
