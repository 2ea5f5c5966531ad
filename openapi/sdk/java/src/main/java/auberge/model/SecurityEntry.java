// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * An entry of the security log. It has ids and amounts only, and no names or addresses.
 */
public final class SecurityEntry {
    @JsonProperty("actor") private String actor;

    @JsonProperty("amount") private Long amount;

    @JsonProperty("backup_id") private String backupId;

    @JsonProperty("client_id") private String clientId;

    @JsonProperty("created_at") private Instant createdAt;

    @JsonProperty("currency") private String currency;

    @JsonProperty("from_release") private String fromRelease;

    @JsonProperty("hotel_id") private String hotelId;

    @JsonProperty("id") private String id;

    @JsonProperty("kind") private String kind;

    @JsonProperty("occurrences") private long occurrences;

    @JsonProperty("payment_id") private String paymentId;

    @JsonProperty("person_count") private Long personCount;

    @JsonProperty("refund_id") private String refundId;

    @JsonProperty("reservation_id") private String reservationId;

    @JsonProperty("role") private String role;

    @JsonProperty("to_release") private String toRelease;

    @JsonProperty("user_id") private String userId;

    /**
     * The id of the user or OAuth client who acted, or {@code svc:…} for a service. Absent for failed sign-ins.
     */
    public String actor() {
        return actor;
    }

    /** Sets {@link #actor()}. */
    public SecurityEntry actor(String actor) {
        this.actor = actor;
        return this;
    }

    /**
     * The amount that was charged, given back, paid out or taken off a price, in minor units
     */
    public Long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public SecurityEntry amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The backup, if a node keeps it
     */
    public String backupId() {
        return backupId;
    }

    /** Sets {@link #backupId()}. */
    public SecurityEntry backupId(String backupId) {
        this.backupId = backupId;
        return this;
    }

    /**
     * The OAuth client that it concerns; for a sign-in, the app or the website
     */
    public String clientId() {
        return clientId;
    }

    /** Sets {@link #clientId()}. */
    public SecurityEntry clientId(String clientId) {
        this.clientId = clientId;
        return this;
    }

    /**
     * When it happened
     */
    public Instant createdAt() {
        return createdAt;
    }

    /** Sets {@link #createdAt()}. */
    public SecurityEntry createdAt(Instant createdAt) {
        this.createdAt = createdAt;
        return this;
    }

    /**
     * The currency of {@code amount} (ISO 4217)
     */
    public String currency() {
        return currency;
    }

    /** Sets {@link #currency()}. */
    public SecurityEntry currency(String currency) {
        this.currency = currency;
        return this;
    }

    /**
     * The release before an upgrade
     */
    public String fromRelease() {
        return fromRelease;
    }

    /** Sets {@link #fromRelease()}. */
    public SecurityEntry fromRelease(String fromRelease) {
        this.fromRelease = fromRelease;
        return this;
    }

    /**
     * The hotel of a role, an invitation, an export, bank details, or money
     */
    public String hotelId() {
        return hotelId;
    }

    /** Sets {@link #hotelId()}. */
    public SecurityEntry hotelId(String hotelId) {
        this.hotelId = hotelId;
        return this;
    }

    /**
     * {@code log_…}. Ids grow with time.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public SecurityEntry id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The action, such as {@code sign_in.failed}. More kinds will be added.
     */
    public String kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public SecurityEntry kind(String kind) {
        this.kind = kind;
        return this;
    }

    /**
     * How often it happened: failed sign-ins of one account within ten minutes share an entry, and so do one
     * person's {@code mails.sent}.
     */
    public long occurrences() {
        return occurrences;
    }

    /** Sets {@link #occurrences()}. */
    public SecurityEntry occurrences(long occurrences) {
        this.occurrences = occurrences;
        return this;
    }

    /**
     * The payment of a refund, or of a charge of a saved card
     */
    public String paymentId() {
        return paymentId;
    }

    /** Sets {@link #paymentId()}. */
    public SecurityEntry paymentId(String paymentId) {
        this.paymentId = paymentId;
        return this;
    }

    /**
     * The number of people whose contact details or identity documents were read until this entry. Further reads
     * within ten minutes, or by a client within a day, have no entry.
     */
    public Long personCount() {
        return personCount;
    }

    /** Sets {@link #personCount()}. */
    public SecurityEntry personCount(long personCount) {
        this.personCount = personCount;
        return this;
    }

    /**
     * The refund
     */
    public String refundId() {
        return refundId;
    }

    /** Sets {@link #refundId()}. */
    public SecurityEntry refundId(String refundId) {
        this.refundId = refundId;
        return this;
    }

    /**
     * The reservation that it concerns; for an export or an erasure, the person's latest at the hotel
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public SecurityEntry reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }

    /**
     * The role that was granted, revoked or offered
     */
    public String role() {
        return role;
    }

    /** Sets {@link #role()}. */
    public SecurityEntry role(String role) {
        this.role = role;
        return this;
    }

    /**
     * The release after it
     */
    public String toRelease() {
        return toRelease;
    }

    /** Sets {@link #toRelease()}. */
    public SecurityEntry toRelease(String toRelease) {
        this.toRelease = toRelease;
        return this;
    }

    /**
     * The account that it concerns
     */
    public String userId() {
        return userId;
    }

    /** Sets {@link #userId()}. */
    public SecurityEntry userId(String userId) {
        this.userId = userId;
        return this;
    }
}
