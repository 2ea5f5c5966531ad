// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * A service that guests can add to a stay, such as breakfast or parking, or a compulsory charge, such as final
 * cleaning.
 */
public final class Extra {
    @JsonProperty("amount") private long amount;

    @JsonProperty("compulsory") private boolean compulsory;

    @JsonProperty("id") private String id;

    @JsonProperty("max_quantity") private Integer maxQuantity;

    @JsonProperty("name") private String name;

    @JsonProperty("per") private ExtraUnit per;

    @JsonProperty("room_type_names") private List<String> roomTypeNames;

    @JsonProperty("tax") private ExtraTax tax;

    /**
     * The price of one, in minor units.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public Extra amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * Whether each room that is booked has it: once, or for each of its guests aged 2 and over. It is then in every
     * total, and cannot be chosen or removed.
     */
    public boolean compulsory() {
        return compulsory;
    }

    /** Sets {@link #compulsory()}. */
    public Extra compulsory(boolean compulsory) {
        this.compulsory = compulsory;
        return this;
    }

    /**
     * Its id. Send it again with a new name. Absent: that of the stored item with the same name, or else a new one.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public Extra id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The most items or persons in one reservation. Absent: 9 items, or all guests.
     */
    public Integer maxQuantity() {
        return maxQuantity;
    }

    /** Sets {@link #maxQuantity()}. */
    public Extra maxQuantity(int maxQuantity) {
        this.maxQuantity = maxQuantity;
        return this;
    }

    /**
     * The name that guests see; unique within the hotel.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public Extra name(String name) {
        this.name = name;
        return this;
    }

    /**
     * The unit.
     */
    public ExtraUnit per() {
        return per;
    }

    /** Sets {@link #per()}. */
    public Extra per(ExtraUnit per) {
        this.per = per;
        return this;
    }

    /**
     * The room types that have a compulsory charge, by name. It follows one that is renamed. Absent: all of them.
     */
    public List<String> roomTypeNames() {
        return roomTypeNames;
    }

    /** Sets {@link #roomTypeNames()}. */
    public Extra roomTypeNames(List<String> roomTypeNames) {
        this.roomTypeNames = roomTypeNames;
        return this;
    }

    /**
     * Its only tax: one of the hotel's {@code taxes}, whose changes it follows.
     */
    public ExtraTax tax() {
        return tax;
    }

    /** Sets {@link #tax()}. */
    public Extra tax(ExtraTax tax) {
        this.tax = tax;
        return this;
    }
}
