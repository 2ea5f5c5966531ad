// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The balance of a reservation, a company or a portal.
 */
public final class LedgerBalance {
    @JsonProperty("accounts") private List<JournalPosting> accounts;

    @JsonProperty("balance") private Balance balance;

    @JsonProperty("company_id") private String companyId;

    @JsonProperty("company_name") private String companyName;

    @JsonProperty("reservation_id") private String reservationId;

    /**
     * Its parts. A deposit has one for each rate of VAT.
     */
    public List<JournalPosting> accounts() {
        return accounts;
    }

    /** Sets {@link #accounts()}. */
    public LedgerBalance accounts(List<JournalPosting> accounts) {
        this.accounts = accounts;
        return this;
    }

    /**
     * Positive if it is owed to the hotel. A deposit is negative.
     */
    public Balance balance() {
        return balance;
    }

    /** Sets {@link #balance()}. */
    public LedgerBalance balance(Balance balance) {
        this.balance = balance;
        return this;
    }

    /**
     * In the ledger {@code companies}, which includes portals and agents.
     */
    public String companyId() {
        return companyId;
    }

    /** Sets {@link #companyId()}. */
    public LedgerBalance companyId(String companyId) {
        this.companyId = companyId;
        return this;
    }

    /**
     * The present name of that company.
     */
    public String companyName() {
        return companyName;
    }

    /** Sets {@link #companyName()}. */
    public LedgerBalance companyName(String companyName) {
        this.companyName = companyName;
        return this;
    }

    /**
     * In the ledgers {@code deposits} and {@code guests}.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public LedgerBalance reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }
}
