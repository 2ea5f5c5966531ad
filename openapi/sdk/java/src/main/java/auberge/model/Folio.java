// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The account of a reservation.
 */
public final class Folio {
    @JsonProperty("balance") private Balance balance;

    @JsonProperty("due_on_account") private Balance dueOnAccount;

    @JsonProperty("lines") private List<FolioLine> lines;

    @JsonProperty("payers") private List<FolioPayer> payers;

    @JsonProperty("routing") private FolioRouting routing;

    /**
     * The sum of the lines that no company pays.
     */
    public Balance balance() {
        return balance;
    }

    /** Sets {@link #balance()}. */
    public Folio balance(Balance balance) {
        this.balance = balance;
        return this;
    }

    /**
     * The part of the balance that the buyers of invoices pay later. The guest owes the rest.
     */
    public Balance dueOnAccount() {
        return dueOnAccount;
    }

    /** Sets {@link #dueOnAccount()}. */
    public Folio dueOnAccount(Balance dueOnAccount) {
        this.dueOnAccount = dueOnAccount;
        return this;
    }

    /**
     * In the order of their posting. Lines are only appended: a correction is a line that reverses another.
     */
    public List<FolioLine> lines() {
        return lines;
    }

    /** Sets {@link #lines()}. */
    public Folio lines(List<FolioLine> lines) {
        this.lines = lines;
        return this;
    }

    /**
     * The booker, and each other payer who has a line.
     */
    public List<FolioPayer> payers() {
        return payers;
    }

    /** Sets {@link #payers()}. */
    public Folio payers(List<FolioPayer> payers) {
        this.payers = payers;
        return this;
    }

    /**
     * The payers of new charges.
     */
    public FolioRouting routing() {
        return routing;
    }

    /** Sets {@link #routing()}. */
    public Folio routing(FolioRouting routing) {
        this.routing = routing;
        return this;
    }
}
