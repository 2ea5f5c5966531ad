// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The result of an erasure.
 */
public final class PrivacyErasure {
    @JsonProperty("account_closed") private boolean accountClosed;

    @JsonProperty("guest_record_count") private long guestRecordCount;

    @JsonProperty("kept") private List<PrivacyKept> kept;

    @JsonProperty("payment_count") private long paymentCount;

    @JsonProperty("register_entry_count") private long registerEntryCount;

    @JsonProperty("reservation_count") private long reservationCount;

    @JsonProperty("review_count") private long reviewCount;

    /**
     * Whether an account was closed
     */
    public boolean accountClosed() {
        return accountClosed;
    }

    /** Sets {@link #accountClosed()}. */
    public PrivacyErasure accountClosed(boolean accountClosed) {
        this.accountClosed = accountClosed;
        return this;
    }

    /**
     * The number of guest records that were removed
     */
    public long guestRecordCount() {
        return guestRecordCount;
    }

    /** Sets {@link #guestRecordCount()}. */
    public PrivacyErasure guestRecordCount(long guestRecordCount) {
        this.guestRecordCount = guestRecordCount;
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
    public long paymentCount() {
        return paymentCount;
    }

    /** Sets {@link #paymentCount()}. */
    public PrivacyErasure paymentCount(long paymentCount) {
        this.paymentCount = paymentCount;
        return this;
    }

    /**
     * The number of stays from whose entries in the guest register one person was removed
     */
    public long registerEntryCount() {
        return registerEntryCount;
    }

    /** Sets {@link #registerEntryCount()}. */
    public PrivacyErasure registerEntryCount(long registerEntryCount) {
        this.registerEntryCount = registerEntryCount;
        return this;
    }

    /**
     * The number of reservations that were anonymised
     */
    public long reservationCount() {
        return reservationCount;
    }

    /** Sets {@link #reservationCount()}. */
    public PrivacyErasure reservationCount(long reservationCount) {
        this.reservationCount = reservationCount;
        return this;
    }

    /**
     * The number of reviews that were removed
     */
    public long reviewCount() {
        return reviewCount;
    }

    /** Sets {@link #reviewCount()}. */
    public PrivacyErasure reviewCount(long reviewCount) {
        this.reviewCount = reviewCount;
        return this;
    }
}
