// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The Stripe accounts of a hotel, without their secrets.
 */
public final class StripeAccounts {
    @JsonProperty("current_account") private StripeAccount currentAccount;

    @JsonProperty("earlier_accounts") private List<StripeAccount> earlierAccounts;

    @JsonProperty("webhook_events") private List<String> webhookEvents;

    /**
     * The account that new payments go to. Absent if they go to the server's.
     */
    public StripeAccount currentAccount() {
        return currentAccount;
    }

    /** Sets {@link #currentAccount()}. */
    public StripeAccounts currentAccount(StripeAccount currentAccount) {
        this.currentAccount = currentAccount;
        return this;
    }

    /**
     * Those that were replaced or removed, the latest first. They still refund their payments and charge their saved
     * cards.
     */
    public List<StripeAccount> earlierAccounts() {
        return earlierAccounts;
    }

    /** Sets {@link #earlierAccounts()}. */
    public StripeAccounts earlierAccounts(List<StripeAccount> earlierAccounts) {
        this.earlierAccounts = earlierAccounts;
        return this;
    }

    /**
     * The events that the endpoint of each account should send.
     */
    public List<String> webhookEvents() {
        return webhookEvents;
    }

    /** Sets {@link #webhookEvents()}. */
    public StripeAccounts webhookEvents(List<String> webhookEvents) {
        this.webhookEvents = webhookEvents;
        return this;
    }
}
