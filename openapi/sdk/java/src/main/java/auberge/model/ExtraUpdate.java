// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Optional;

/**
 * Changes. Absent members are unchanged.
 */
public final class ExtraUpdate {
    @JsonProperty("amount") private Long amount;

    @JsonProperty("compulsory") private Boolean compulsory;

    @JsonProperty("max_quantity") private Optional<Integer> maxQuantity;

    @JsonProperty("name") private String name;

    @JsonProperty("per") private ExtraUnit per;

    @JsonProperty("room_type_names") private List<String> roomTypeNames;

    @JsonProperty("tax") private Optional<ExtraTaxUpdate> tax;

    /**
     * The price of one, in minor units.
     */
    public ExtraUpdate amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * Whether each room that is booked has it: once, or for each of its guests aged 2 and over. It is then in every
     * total, and cannot be chosen or removed.
     */
    public ExtraUpdate compulsory(boolean compulsory) {
        this.compulsory = compulsory;
        return this;
    }

    /**
     * The most items or persons in one reservation. Absent: 9 items, or all guests.
     */
    public ExtraUpdate maxQuantity(Integer maxQuantity) {
        this.maxQuantity = Optional.ofNullable(maxQuantity);
        return this;
    }

    /**
     * The name that guests see; unique within the hotel.
     */
    public ExtraUpdate name(String name) {
        this.name = name;
        return this;
    }

    /**
     * The unit.
     */
    public ExtraUpdate per(ExtraUnit per) {
        this.per = per;
        return this;
    }

    /**
     * The room types that have a compulsory charge, by name. It follows one that is renamed. Absent: all of them.
     */
    public ExtraUpdate roomTypeNames(List<String> roomTypeNames) {
        this.roomTypeNames = roomTypeNames;
        return this;
    }

    /**
     * Its only tax: one of the hotel's {@code taxes}, whose changes it follows.
     */
    public ExtraUpdate tax(ExtraTaxUpdate tax) {
        this.tax = Optional.ofNullable(tax);
        return this;
    }
}
