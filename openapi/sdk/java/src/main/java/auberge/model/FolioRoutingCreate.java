// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The payers of new charges. A {@code guest}, without {@code stay_id}, is the guest of each charge's stay.
 */
public final class FolioRoutingCreate {
    @JsonProperty("move_lines") private Boolean moveLines;

    @JsonProperty("other_charges") private Payer otherCharges;

    @JsonProperty("room_charges") private Payer roomCharges;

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
    public Payer otherCharges() {
        return otherCharges;
    }

    /** Sets {@link #otherCharges()}. */
    public FolioRoutingCreate otherCharges(Payer otherCharges) {
        this.otherCharges = otherCharges;
        return this;
    }

    /**
     * Nights with the taxes in their price, and compulsory charges. Fees and discounts go to the payer of the nights
     * that they concern.
     */
    public Payer roomCharges() {
        return roomCharges;
    }

    /** Sets {@link #roomCharges()}. */
    public FolioRoutingCreate roomCharges(Payer roomCharges) {
        this.roomCharges = roomCharges;
        return this;
    }
}
