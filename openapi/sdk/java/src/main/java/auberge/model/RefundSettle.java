// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * How a guest was paid in another way.
 */
public final class RefundSettle {
    @JsonProperty("method") private String method;

    @JsonProperty("note") private String note;

    /**
     * The way in which the money went out, for the books: not {@code card}. By default that of a payment at the hotel, or
     * else {@code bank_transfer}.
     */
    public String method() {
        return method;
    }

    /** Sets {@link #method()}. */
    public RefundSettle method(String method) {
        this.method = method;
        return this;
    }

    /**
     * For example {@code Bank transfer of 24 November}.
     */
    public String note() {
        return note;
    }

    /** Sets {@link #note()}. */
    public RefundSettle note(String note) {
        this.note = note;
        return this;
    }
}
