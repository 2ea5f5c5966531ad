// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A request to recover a group.
 */
public final class GroupRecover {
    @JsonProperty("accept_data_loss") private boolean acceptDataLoss;

    @JsonProperty("force") private Boolean force;

    @JsonProperty("on") private String on;

    /**
     * Confirms that entries which this replica does not have are lost permanently: must be true
     */
    public boolean acceptDataLoss() {
        return acceptDataLoss;
    }

    /** Sets {@link #acceptDataLoss()}. */
    public GroupRecover acceptDataLoss(boolean acceptDataLoss) {
        this.acceptDataLoss = acceptDataLoss;
        return this;
    }

    /**
     * Whether to recover from this replica although another one that can be reached has more log entries
     */
    public Boolean force() {
        return force;
    }

    /** Sets {@link #force()}. */
    public GroupRecover force(boolean force) {
        this.force = force;
        return this;
    }

    /**
     * The node whose replica becomes the only voter
     */
    public String on() {
        return on;
    }

    /** Sets {@link #on()}. */
    public GroupRecover on(String on) {
        this.on = on;
        return this;
    }
}
