// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The hotel's own texts for emails to guests, in one language. Without a text in their language, guests get the
 * English one, else the one in the hotel's language.
 */
public final class MailTexts {
    @JsonProperty("after_departure") private String afterDeparture;

    @JsonProperty("before_arrival") private String beforeArrival;

    @JsonProperty("keys") private String keys;

    @JsonProperty("language") private String language;

    @JsonProperty("on_confirmation") private String onConfirmation;

    /**
     * Plain text for the email on the day after departure.
     */
    public String afterDeparture() {
        return afterDeparture;
    }

    /** Sets {@link #afterDeparture()}. */
    public MailTexts afterDeparture(String afterDeparture) {
        this.afterDeparture = afterDeparture;
        return this;
    }

    /**
     * Plain text for the email before arrival. Guests who book too late for that email get it with their
     * confirmation. Everybody who books gets it, so it must have no secrets: see {@code keys}.
     */
    public String beforeArrival() {
        return beforeArrival;
    }

    /** Sets {@link #beforeArrival()}. */
    public MailTexts beforeArrival(String beforeArrival) {
        this.beforeArrival = beforeArrival;
        return this;
    }

    /**
     * Plain text on keys and door codes. It is an email of its own, from two days before arrival, once the stay is
     * paid or guaranteed, or when staff sends it.
     */
    public String keys() {
        return keys;
    }

    /** Sets {@link #keys()}. */
    public MailTexts keys(String keys) {
        this.keys = keys;
        return this;
    }

    /**
     * The language of the texts (ISO 639-1).
     */
    public String language() {
        return language;
    }

    /** Sets {@link #language()}. */
    public MailTexts language(String language) {
        this.language = language;
        return this;
    }

    /**
     * Plain text for the confirmation.
     */
    public String onConfirmation() {
        return onConfirmation;
    }

    /** Sets {@link #onConfirmation()}. */
    public MailTexts onConfirmation(String onConfirmation) {
        this.onConfirmation = onConfirmation;
        return this;
    }
}
