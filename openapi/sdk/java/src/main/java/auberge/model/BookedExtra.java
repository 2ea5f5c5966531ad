// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * An extra of an offer or a reservation. One whose quantity has changed during the stay is listed once for each
 * period.
 */
public final class BookedExtra {
    @JsonProperty("amount") private long amount;

    @JsonProperty("compulsory") private Boolean compulsory;

    @JsonProperty("date") private LocalDate date;

    @JsonProperty("extra_id") private String extraId;

    @JsonProperty("name") private String name;

    @JsonProperty("night_count") private Integer nightCount;

    @JsonProperty("quantity") private int quantity;

    /**
     * Its price for all of these, in minor units, without a tax that is added.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public BookedExtra amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * True for a compulsory charge, which cannot be removed. Absent for an extra that was chosen.
     */
    public Boolean compulsory() {
        return compulsory;
    }

    /** Sets {@link #compulsory()}. */
    public BookedExtra compulsory(boolean compulsory) {
        this.compulsory = compulsory;
        return this;
    }

    /**
     * The date of its first charge.
     */
    public LocalDate date() {
        return date;
    }

    /** Sets {@link #date()}. */
    public BookedExtra date(LocalDate date) {
        this.date = date;
        return this;
    }

    /**
     * The extra.
     */
    public String extraId() {
        return extraId;
    }

    /** Sets {@link #extraId()}. */
    public BookedExtra extraId(String extraId) {
        this.extraId = extraId;
        return this;
    }

    /**
     * Its name at the time of booking.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public BookedExtra name(String name) {
        this.name = name;
        return this;
    }

    /**
     * The number of nights. Absent if it is charged once.
     */
    public Integer nightCount() {
        return nightCount;
    }

    /** Sets {@link #nightCount()}. */
    public BookedExtra nightCount(int nightCount) {
        this.nightCount = nightCount;
        return this;
    }

    /**
     * The number of items or persons.
     */
    public int quantity() {
        return quantity;
    }

    /** Sets {@link #quantity()}. */
    public BookedExtra quantity(int quantity) {
        this.quantity = quantity;
        return this;
    }
}
