// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A service that guests can add to a stay, such as breakfast or parking.
 */
public final class Extra {
    @JsonProperty("amount") private long amount;

    @JsonProperty("id") private String id;

    @JsonProperty("max_quantity") private Integer maxQuantity;

    @JsonProperty("name") private String name;

    @JsonProperty("per") private ExtraUnit per;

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
     * Its id. It changes with the name.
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
     * The name that guests see; unique within the property.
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
     * Its tax. The hotel's taxes on rooms do not apply.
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
