// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * An entry of the audit log.
 */
public final class AuditRecord {
    @JsonProperty("at") private Instant at;

    @JsonProperty("by") private String by;

    @JsonProperty("detail") private String detail;

    @JsonProperty("record_number") private long recordNumber;

    @JsonProperty("subject") private String subject;

    @JsonProperty("verb") private String verb;

    /**
     * Time
     */
    public Instant at() {
        return at;
    }

    /** Sets {@link #at()}. */
    public AuditRecord at(Instant at) {
        this.at = at;
        return this;
    }

    /**
     * The caller: an account, a client, or a service of the cluster
     */
    public String by() {
        return by;
    }

    /** Sets {@link #by()}. */
    public AuditRecord by(String by) {
        this.by = by;
        return this;
    }

    /**
     * Details
     */
    public String detail() {
        return detail;
    }

    /** Sets {@link #detail()}. */
    public AuditRecord detail(String detail) {
        this.detail = detail;
        return this;
    }

    /**
     * Sequence number
     */
    public long recordNumber() {
        return recordNumber;
    }

    /** Sets {@link #recordNumber()}. */
    public AuditRecord recordNumber(long recordNumber) {
        this.recordNumber = recordNumber;
        return this;
    }

    /**
     * The node, group or move that it concerns
     */
    public String subject() {
        return subject;
    }

    /** Sets {@link #subject()}. */
    public AuditRecord subject(String subject) {
        this.subject = subject;
        return this;
    }

    /**
     * The action: {@code move}, {@code drain}, {@code lost}, …
     */
    public String verb() {
        return verb;
    }

    /** Sets {@link #verb()}. */
    public AuditRecord verb(String verb) {
        this.verb = verb;
        return this;
    }
}
