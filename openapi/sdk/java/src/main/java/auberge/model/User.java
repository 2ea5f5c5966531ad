// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * An account.
 */
public final class User {
    @JsonProperty("administrator") private boolean administrator;

    @JsonProperty("created_at") private Instant createdAt;

    @JsonProperty("email") private String email;

    @JsonProperty("email_verified") private boolean emailVerified;

    @JsonProperty("hotel_ids") private List<String> hotelIds;

    @JsonProperty("id") private String id;

    @JsonProperty("language") private String language;

    @JsonProperty("name") private String name;

    @JsonProperty("pending_email") private String pendingEmail;

    /**
     * Whether the user is an administrator
     */
    public boolean administrator() {
        return administrator;
    }

    /** Sets {@link #administrator()}. */
    public User administrator(boolean administrator) {
        this.administrator = administrator;
        return this;
    }

    /**
     * When the account was created
     */
    public Instant createdAt() {
        return createdAt;
    }

    /** Sets {@link #createdAt()}. */
    public User createdAt(Instant createdAt) {
        this.createdAt = createdAt;
        return this;
    }

    /**
     * The email address
     */
    public String email() {
        return email;
    }

    /** Sets {@link #email()}. */
    public User email(String email) {
        this.email = email;
        return this;
    }

    /**
     * Whether the email address is verified
     */
    public boolean emailVerified() {
        return emailVerified;
    }

    /** Sets {@link #emailVerified()}. */
    public User emailVerified(boolean emailVerified) {
        this.emailVerified = emailVerified;
        return this;
    }

    /**
     * Hotels ({@code htl_…}) of which the user is staff, or only {@code *} for all hotels
     */
    public List<String> hotelIds() {
        return hotelIds;
    }

    /** Sets {@link #hotelIds()}. */
    public User hotelIds(List<String> hotelIds) {
        this.hotelIds = hotelIds;
        return this;
    }

    /**
     * {@code usr_…}
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public User id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The language of mails to the user. Only in your own account
     */
    public String language() {
        return language;
    }

    /** Sets {@link #language()}. */
    public User language(String language) {
        this.language = language;
        return this;
    }

    /**
     * The user's name
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public User name(String name) {
        this.name = name;
        return this;
    }

    /**
     * The address that replaces {@code email} when the link in the mail to it is opened
     */
    public String pendingEmail() {
        return pendingEmail;
    }

    /** Sets {@link #pendingEmail()}. */
    public User pendingEmail(String pendingEmail) {
        this.pendingEmail = pendingEmail;
        return this;
    }
}
