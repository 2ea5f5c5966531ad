// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * An invoice of a reservation in an export.
 */
public final class RecordInvoice {
    @JsonProperty("charge_indexes") private List<Long> chargeIndexes;

    @JsonProperty("issued_on") private LocalDate issuedOn;

    @JsonProperty("number") private String number;

    @JsonProperty("on_account") private boolean onAccount;

    @JsonProperty("open") private Money open;

    @JsonProperty("room_nights") private List<LocalDate> roomNights;

    @JsonProperty("tax_nights") private List<LocalDate> taxNights;

    /**
     * The positions of its other charges in {@code charges}, from 0.
     */
    public List<Long> chargeIndexes() {
        return chargeIndexes;
    }

    /** Sets {@link #chargeIndexes()}. */
    public RecordInvoice chargeIndexes(List<Long> chargeIndexes) {
        this.chargeIndexes = chargeIndexes;
        return this;
    }

    /**
     * Its date.
     */
    public LocalDate issuedOn() {
        return issuedOn;
    }

    /** Sets {@link #issuedOn()}. */
    public RecordInvoice issuedOn(LocalDate issuedOn) {
        this.issuedOn = issuedOn;
        return this;
    }

    /**
     * Its number.
     */
    public String number() {
        return number;
    }

    /** Sets {@link #number()}. */
    public RecordInvoice number(String number) {
        this.number = number;
        return this;
    }

    /**
     * Whether its buyer has time to pay.
     */
    public boolean onAccount() {
        return onAccount;
    }

    /** Sets {@link #onAccount()}. */
    public RecordInvoice onAccount(boolean onAccount) {
        this.onAccount = onAccount;
        return this;
    }

    /**
     * The amount that is not paid.
     */
    public Money open() {
        return open;
    }

    /** Sets {@link #open()}. */
    public RecordInvoice open(Money open) {
        this.open = open;
        return this;
    }

    /**
     * The nights whose rooms are on it.
     */
    public List<LocalDate> roomNights() {
        return roomNights;
    }

    /** Sets {@link #roomNights()}. */
    public RecordInvoice roomNights(List<LocalDate> roomNights) {
        this.roomNights = roomNights;
        return this;
    }

    /**
     * The nights whose tourist taxes are on it.
     */
    public List<LocalDate> taxNights() {
        return taxNights;
    }

    /** Sets {@link #taxNights()}. */
    public RecordInvoice taxNights(List<LocalDate> taxNights) {
        this.taxNights = taxNights;
        return this;
    }
}
