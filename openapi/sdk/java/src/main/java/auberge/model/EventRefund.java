// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * A refund.
 */
public final class EventRefund {
    @JsonProperty("amount") private long amount;

    @JsonProperty("created_at") private Instant createdAt;

    @JsonProperty("currency") private String currency;

    @JsonProperty("hotel_id") private String hotelId;

    @JsonProperty("id") private String id;

    @JsonProperty("object") private String object;

    @JsonProperty("payment_id") private String paymentId;

    @JsonProperty("reservation_id") private String reservationId;

    @JsonProperty("status") private String status;

    @JsonProperty("test") private boolean test;

    /**
     * In minor units.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public EventRefund amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * When it was created.
     */
    public Instant createdAt() {
        return createdAt;
    }

    /** Sets {@link #createdAt()}. */
    public EventRefund createdAt(Instant createdAt) {
        this.createdAt = createdAt;
        return this;
    }

    /**
     * The currency of {@code amount}.
     */
    public String currency() {
        return currency;
    }

    /** Sets {@link #currency()}. */
    public EventRefund currency(String currency) {
        this.currency = currency;
        return this;
    }

    /**
     * The hotel.
     */
    public String hotelId() {
        return hotelId;
    }

    /** Sets {@link #hotelId()}. */
    public EventRefund hotelId(String hotelId) {
        this.hotelId = hotelId;
        return this;
    }

    /**
     * Unique among all objects of this server, and the same in each event of the object.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public EventRefund id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The kind of object.
     */
    public String object() {
        return object;
    }

    /** Sets {@link #object()}. */
    public EventRefund object(String object) {
        this.object = object;
        return this;
    }

    /**
     * The payment.
     */
    public String paymentId() {
        return paymentId;
    }

    /** Sets {@link #paymentId()}. */
    public EventRefund paymentId(String paymentId) {
        this.paymentId = paymentId;
        return this;
    }

    /**
     * The reservation.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public EventRefund reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }

    /**
     * The status.
     */
    public String status() {
        return status;
    }

    /** Sets {@link #status()}. */
    public EventRefund status(String status) {
        this.status = status;
        return this;
    }

    /**
     * Whether it is a test: as the event's {@code test}.
     */
    public boolean test() {
        return test;
    }

    /** Sets {@link #test()}. */
    public EventRefund test(boolean test) {
        this.test = test;
        return this;
    }
}
