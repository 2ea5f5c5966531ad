// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * The state of scheduled backups.
 */
public final class BackupStatus {
    @JsonProperty("age_seconds") private Long ageSeconds;

    @JsonProperty("drilled_at") private Instant drilledAt;

    @JsonProperty("full_at") private Instant fullAt;

    @JsonProperty("good_until") private Instant goodUntil;

    @JsonProperty("lost_from") private Instant lostFrom;

    @JsonProperty("lost_until") private Instant lostUntil;

    @JsonProperty("node") private String node;

    @JsonProperty("off_site") private boolean offSite;

    @JsonProperty("target") private String target;

    /**
     * Seconds since then
     */
    public Long ageSeconds() {
        return ageSeconds;
    }

    /** Sets {@link #ageSeconds()}. */
    public BackupStatus ageSeconds(long ageSeconds) {
        this.ageSeconds = ageSeconds;
        return this;
    }

    /**
     * When a backup was last restored and checked in a drill
     */
    public Instant drilledAt() {
        return drilledAt;
    }

    /** Sets {@link #drilledAt()}. */
    public BackupStatus drilledAt(Instant drilledAt) {
        this.drilledAt = drilledAt;
        return this;
    }

    /**
     * The time of the newest full backup
     */
    public Instant fullAt() {
        return fullAt;
    }

    /** Sets {@link #fullAt()}. */
    public BackupStatus fullAt(Instant fullAt) {
        this.fullAt = fullAt;
        return this;
    }

    /**
     * The last good backup: a restore would have everything that was acknowledged until then; absent if there is
     * none
     */
    public Instant goodUntil() {
        return goodUntil;
    }

    /** Sets {@link #goodUntil()}. */
    public BackupStatus goodUntil(Instant goodUntil) {
        this.goodUntil = goodUntil;
        return this;
    }

    /**
     * For 30 days after a restore: the point that was restored. Later changes were lost
     */
    public Instant lostFrom() {
        return lostFrom;
    }

    /** Sets {@link #lostFrom()}. */
    public BackupStatus lostFrom(Instant lostFrom) {
        this.lostFrom = lostFrom;
        return this;
    }

    /**
     * The time of that restore
     */
    public Instant lostUntil() {
        return lostUntil;
    }

    /** Sets {@link #lostUntil()}. */
    public BackupStatus lostUntil(Instant lostUntil) {
        this.lostUntil = lostUntil;
        return this;
    }

    /**
     * The node that makes them
     */
    public String node() {
        return node;
    }

    /** Sets {@link #node()}. */
    public BackupStatus node(String node) {
        this.node = node;
        return this;
    }

    /**
     * Whether they outlast the loss of that node's machine
     */
    public boolean offSite() {
        return offSite;
    }

    /** Sets {@link #offSite()}. */
    public BackupStatus offSite(boolean offSite) {
        this.offSite = offSite;
        return this;
    }

    /**
     * A folder of that node, or {@code s3://BUCKET/PREFIX}
     */
    public String target() {
        return target;
    }

    /** Sets {@link #target()}. */
    public BackupStatus target(String target) {
        this.target = target;
        return this;
    }
}
