// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * The balances of all accounts at the end of a day. They add up to zero.
 */
public final class TrialBalance {
    @JsonProperty("accounts") private List<JournalPosting> accounts;

    @JsonProperty("currency") private String currency;

    @JsonProperty("date") private LocalDate date;

    @JsonProperty("preview") private boolean preview;

    /**
     * An account has one for each rate, company and portal. Balances of 0 are left out.
     */
    public List<JournalPosting> accounts() {
        return accounts;
    }

    /** Sets {@link #accounts()}. */
    public TrialBalance accounts(List<JournalPosting> accounts) {
        this.accounts = accounts;
        return this;
    }

    /**
     * The currency of the amounts (ISO 4217).
     */
    public String currency() {
        return currency;
    }

    /** Sets {@link #currency()}. */
    public TrialBalance currency(String currency) {
        this.currency = currency;
        return this;
    }

    /**
     * The requested day, or the open day if that is earlier.
     */
    public LocalDate date() {
        return date;
    }

    /** Sets {@link #date()}. */
    public TrialBalance date(LocalDate date) {
        this.date = date;
        return this;
    }

    /**
     * Whether that day is still open. Its balances can then change.
     */
    public boolean preview() {
        return preview;
    }

    /** Sets {@link #preview()}. */
    public TrialBalance preview(boolean preview) {
        this.preview = preview;
        return this;
    }
}
