// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;

/**
 * A change of the stay, and its cost.
 */
public final class StayChange {
    @JsonProperty("check_in") private LocalDate checkIn;

    @JsonProperty("check_out") private LocalDate checkOut;

    @JsonProperty("discount_used") private Money discountUsed;

    @JsonProperty("due_at_hotel") private Money dueAtHotel;

    @JsonProperty("fee") private Money fee;

    @JsonProperty("guests") private int guests;

    @JsonProperty("hold_expires_at") private Instant holdExpiresAt;

    @JsonProperty("payable") private Money payable;

    @JsonProperty("rate_plan_name") private String ratePlanName;

    @JsonProperty("refundable") private Money refundable;

    @JsonProperty("room_type_name") private String roomTypeName;

    @JsonProperty("rooms") private int rooms;

    @JsonProperty("status") private StayChangeStatus status;

    @JsonProperty("total") private Money total;

    @JsonProperty("total_before") private Money totalBefore;

    /**
     * The check-in date of the new stay.
     */
    public LocalDate checkIn() {
        return checkIn;
    }

    /** Sets {@link #checkIn()}. */
    public StayChange checkIn(LocalDate checkIn) {
        this.checkIn = checkIn;
        return this;
    }

    /**
     * The check-out date of the new stay.
     */
    public LocalDate checkOut() {
        return checkOut;
    }

    /** Sets {@link #checkOut()}. */
    public StayChange checkOut(LocalDate checkOut) {
        this.checkOut = checkOut;
        return this;
    }

    /**
     * The discounts that lapse with the nights that are given up. They are deducted from the refund.
     */
    public Money discountUsed() {
        return discountUsed;
    }

    /** Sets {@link #discountUsed()}. */
    public StayChange discountUsed(Money discountUsed) {
        this.discountUsed = discountUsed;
        return this;
    }

    /**
     * The amount that is still due afterwards, without {@code taxes_at_hotel}. The reservation's {@code payment} tells when.
     */
    public Money dueAtHotel() {
        return dueAtHotel;
    }

    /** Sets {@link #dueAtHotel()}. */
    public StayChange dueAtHotel(Money dueAtHotel) {
        this.dueAtHotel = dueAtHotel;
        return this;
    }

    /**
     * The part of the difference that the hotel keeps: the fee of the rate plan for the released nights.
     */
    public Money fee() {
        return fee;
    }

    /** Sets {@link #fee()}. */
    public StayChange fee(Money fee) {
        this.fee = fee;
        return this;
    }

    /**
     * The number of guests.
     */
    public int guests() {
        return guests;
    }

    /** Sets {@link #guests()}. */
    public StayChange guests(int guests) {
        this.guests = guests;
        return this;
    }

    /**
     * Until when it has to be paid. Then the reservation stays as it was.
     */
    public Instant holdExpiresAt() {
        return holdExpiresAt;
    }

    /** Sets {@link #holdExpiresAt()}. */
    public StayChange holdExpiresAt(Instant holdExpiresAt) {
        this.holdExpiresAt = holdExpiresAt;
        return this;
    }

    /**
     * The amount due for the change to take effect: {@code POST /v1/payments} with the reservation. 0 for a hold, of which
     * the new total has to be paid.
     */
    public Money payable() {
        return payable;
    }

    /** Sets {@link #payable()}. */
    public StayChange payable(Money payable) {
        this.payable = payable;
        return this;
    }

    /**
     * The name of the rate plan.
     */
    public String ratePlanName() {
        return ratePlanName;
    }

    /** Sets {@link #ratePlanName()}. */
    public StayChange ratePlanName(String ratePlanName) {
        this.ratePlanName = ratePlanName;
        return this;
    }

    /**
     * The amount refunded to the guest.
     */
    public Money refundable() {
        return refundable;
    }

    /** Sets {@link #refundable()}. */
    public StayChange refundable(Money refundable) {
        this.refundable = refundable;
        return this;
    }

    /**
     * The name of the room type.
     */
    public String roomTypeName() {
        return roomTypeName;
    }

    /** Sets {@link #roomTypeName()}. */
    public StayChange roomTypeName(String roomTypeName) {
        this.roomTypeName = roomTypeName;
        return this;
    }

    /**
     * The number of rooms.
     */
    public int rooms() {
        return rooms;
    }

    /** Sets {@link #rooms()}. */
    public StayChange rooms(int rooms) {
        this.rooms = rooms;
        return this;
    }

    /**
     * {@code preview} for a dry run; {@code awaiting_payment} while the rooms of both stays are held; {@code done} when the
     * reservation has the new stay.
     */
    public StayChangeStatus status() {
        return status;
    }

    /** Sets {@link #status()}. */
    public StayChange status(StayChangeStatus status) {
        this.status = status;
        return this;
    }

    /**
     * The total of the new stay.
     */
    public Money total() {
        return total;
    }

    /** Sets {@link #total()}. */
    public StayChange total(Money total) {
        this.total = total;
        return this;
    }

    /**
     * The total of the stay before the change.
     */
    public Money totalBefore() {
        return totalBefore;
    }

    /** Sets {@link #totalBefore()}. */
    public StayChange totalBefore(Money totalBefore) {
        this.totalBefore = totalBefore;
        return this;
    }
}
