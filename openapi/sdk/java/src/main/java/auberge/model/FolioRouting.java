// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The payers of new charges. A {@code guest} is the guest of the charge's stay; the booker then pays the charges
 * without a stay.
 */
public final class FolioRouting {
    @JsonProperty("other_charges") private Payer otherCharges;

    @JsonProperty("room_charges") private Payer roomCharges;

    /**
     * Extras, incidentals, and taxes that are paid at the hotel.
     */
    public Payer otherCharges() {
        return otherCharges;
    }

    /** Sets {@link #otherCharges()}. */
    public FolioRouting otherCharges(Payer otherCharges) {
        this.otherCharges = otherCharges;
        return this;
    }

    /**
     * Nights with the taxes in their price. Fees and discounts go to the payer of the nights that they concern.
     */
    public Payer roomCharges() {
        return roomCharges;
    }

    /** Sets {@link #roomCharges()}. */
    public FolioRouting roomCharges(Payer roomCharges) {
        this.roomCharges = roomCharges;
        return this;
    }
}
