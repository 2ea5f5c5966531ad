// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The payers of new charges. A {@code guest} is the guest of the charge's stay; the booker then pays the charges
 * without a stay.
 */
public final class FolioRouting {
    @JsonProperty("other_charges") private RoutingPayer otherCharges;

    @JsonProperty("room_charges") private RoutingPayer roomCharges;

    /**
     * Extras, incidentals, and taxes that are paid at the hotel.
     */
    public RoutingPayer otherCharges() {
        return otherCharges;
    }

    /** Sets {@link #otherCharges()}. */
    public FolioRouting otherCharges(RoutingPayer otherCharges) {
        this.otherCharges = otherCharges;
        return this;
    }

    /**
     * Nights with the taxes in their price. Fees and discounts go to the payer of the nights that they concern.
     */
    public RoutingPayer roomCharges() {
        return roomCharges;
    }

    /** Sets {@link #roomCharges()}. */
    public FolioRouting roomCharges(RoutingPayer roomCharges) {
        this.roomCharges = roomCharges;
        return this;
    }
}
