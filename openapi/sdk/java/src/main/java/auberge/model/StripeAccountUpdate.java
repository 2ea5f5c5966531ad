// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The keys of a Stripe account, its webhook secret, or both.
 */
public final class StripeAccountUpdate {
    @JsonProperty("only_earlier_payments") private Boolean onlyEarlierPayments;

    @JsonProperty("publishable_key") private String publishableKey;

    @JsonProperty("secret_key") private String secretKey;

    @JsonProperty("webhook_secret") private String webhookSecret;

    /**
     * Whether the keys are only for the account's earlier payments. New payments then go where they went before.
     */
    public StripeAccountUpdate onlyEarlierPayments(boolean onlyEarlierPayments) {
        this.onlyEarlierPayments = onlyEarlierPayments;
        return this;
    }

    /**
     * The publishable key of the same account.
     */
    public StripeAccountUpdate publishableKey(String publishableKey) {
        this.publishableKey = publishableKey;
        return this;
    }

    /**
     * The secret or a restricted key, in the server's mode. Without both keys, those of the current account stay.
     */
    public StripeAccountUpdate secretKey(String secretKey) {
        this.secretKey = secretKey;
        return this;
    }

    /**
     * The signing secret of the endpoint at the account's {@code webhook_url}. Without it, the stored one stays.
     */
    public StripeAccountUpdate webhookSecret(String webhookSecret) {
        this.webhookSecret = webhookSecret;
        return this;
    }
}
