// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The reservations to settle with a portal or an agent.
 */
public final class CompanySettlementCreate {
    @JsonProperty("payout") private CompanyPayoutCreate payout;

    @JsonProperty("reservation_ids") private List<String> reservationIds;

    /**
     * The money that has moved for them, if any.
     */
    public CompanyPayoutCreate payout() {
        return payout;
    }

    /** Sets {@link #payout()}. */
    public CompanySettlementCreate payout(CompanyPayoutCreate payout) {
        this.payout = payout;
        return this;
    }

    /**
     * Some of the account's {@code unsettled_reservations}.
     */
    public List<String> reservationIds() {
        return reservationIds;
    }

    /** Sets {@link #reservationIds()}. */
    public CompanySettlementCreate reservationIds(List<String> reservationIds) {
        this.reservationIds = reservationIds;
        return this;
    }
}
