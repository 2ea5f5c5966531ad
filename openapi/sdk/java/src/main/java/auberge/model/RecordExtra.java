// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * A booked extra in an export.
 */
public final class RecordExtra {
    @JsonProperty("amount") private long amount;

    @JsonProperty("charge_count") private int chargeCount;

    @JsonProperty("from") private LocalDate from;

    @JsonProperty("name") private String name;

    @JsonProperty("quantity") private int quantity;

    @JsonProperty("stay_index") private Integer stayIndex;

    /**
     * The price of one item and charge, as it was booked.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public RecordExtra amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The number of daily charges.
     */
    public int chargeCount() {
        return chargeCount;
    }

    /** Sets {@link #chargeCount()}. */
    public RecordExtra chargeCount(int chargeCount) {
        this.chargeCount = chargeCount;
        return this;
    }

    /**
     * The date of the first charge.
     */
    public LocalDate from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public RecordExtra from(LocalDate from) {
        this.from = from;
        return this;
    }

    /**
     * Its name on the price list.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public RecordExtra name(String name) {
        this.name = name;
        return this;
    }

    /**
     * The number of items or persons.
     */
    public int quantity() {
        return quantity;
    }

    /** Sets {@link #quantity()}. */
    public RecordExtra quantity(int quantity) {
        this.quantity = quantity;
        return this;
    }

    /**
     * For an extra of one room: the position of that room in {@code stays}, from 0.
     */
    public Integer stayIndex() {
        return stayIndex;
    }

    /** Sets {@link #stayIndex()}. */
    public RecordExtra stayIndex(int stayIndex) {
        this.stayIndex = stayIndex;
        return this;
    }
}
