// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The payers of new charges.
 */
public final class FolioRoutingCreate {
    @JsonProperty("move_lines") private Boolean moveLines;

    @JsonProperty("other_charges") private RoutingPayer otherCharges;

    @JsonProperty("room_charges") private RoutingPayer roomCharges;

    /**
     * Whether the charges that are on no valid invoice move to these payers too.
     */
    public Boolean moveLines() {
        return moveLines;
    }

    /** Sets {@link #moveLines()}. */
    public FolioRoutingCreate moveLines(boolean moveLines) {
        this.moveLines = moveLines;
        return this;
    }

    /**
     * Chosen extras, incidentals, and taxes that are paid at the hotel.
     */
    public RoutingPayer otherCharges() {
        return otherCharges;
    }

    /** Sets {@link #otherCharges()}. */
    public FolioRoutingCreate otherCharges(RoutingPayer otherCharges) {
        this.otherCharges = otherCharges;
        return this;
    }

    /**
     * Nights with the taxes in their price, and compulsory charges. Fees and discounts go to the payer of the nights
     * that they concern.
     */
    public RoutingPayer roomCharges() {
        return roomCharges;
    }

    /** Sets {@link #roomCharges()}. */
    public FolioRoutingCreate roomCharges(RoutingPayer roomCharges) {
        this.roomCharges = roomCharges;
        return this;
    }
}
