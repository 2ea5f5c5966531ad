// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The result of an erasure.
 */
public final class PrivacyErasure {
    @JsonProperty("account") private boolean account;

    @JsonProperty("kept") private List<PrivacyKept> kept;

    @JsonProperty("payments") private long payments;

    @JsonProperty("reservations") private long reservations;

    @JsonProperty("reviews") private long reviews;

    /**
     * Whether an account was closed
     */
    public boolean account() {
        return account;
    }

    /** Sets {@link #account()}. */
    public PrivacyErasure account(boolean account) {
        this.account = account;
        return this;
    }

    /**
     * The data that stays
     */
    public List<PrivacyKept> kept() {
        return kept;
    }

    /** Sets {@link #kept()}. */
    public PrivacyErasure kept(List<PrivacyKept> kept) {
        this.kept = kept;
        return this;
    }

    /**
     * The number of payments that were anonymised
     */
    public long payments() {
        return payments;
    }

    /** Sets {@link #payments()}. */
    public PrivacyErasure payments(long payments) {
        this.payments = payments;
        return this;
    }

    /**
     * The number of reservations that were anonymised
     */
    public long reservations() {
        return reservations;
    }

    /** Sets {@link #reservations()}. */
    public PrivacyErasure reservations(long reservations) {
        this.reservations = reservations;
        return this;
    }

    /**
     * The number of reviews that were removed
     */
    public long reviews() {
        return reviews;
    }

    /** Sets {@link #reviews()}. */
    public PrivacyErasure reviews(long reviews) {
        this.reviews = reviews;
        return this;
    }
}
