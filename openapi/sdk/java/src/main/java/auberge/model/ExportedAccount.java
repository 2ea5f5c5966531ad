// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * An account in an export.
 */
public final class ExportedAccount {
    @JsonProperty("created_at") private Instant createdAt;

    @JsonProperty("email") private String email;

    @JsonProperty("former_name") private String formerName;

    @JsonProperty("id") private String id;

    @JsonProperty("language") private String language;

    @JsonProperty("name") private String name;

    @JsonProperty("passkeys") private List<String> passkeys;

    @JsonProperty("pending_email") private String pendingEmail;

    @JsonProperty("staff_names") private List<String> staffNames;

    @JsonProperty("two_step") private boolean twoStep;

    /**
     * When it was created
     */
    public Instant createdAt() {
        return createdAt;
    }

    /** Sets {@link #createdAt()}. */
    public ExportedAccount createdAt(Instant createdAt) {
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
    public ExportedAccount email(String email) {
        this.email = email;
        return this;
    }

    /**
     * The name that the account had before
     */
    public String formerName() {
        return formerName;
    }

    /** Sets {@link #formerName()}. */
    public ExportedAccount formerName(String formerName) {
        this.formerName = formerName;
        return this;
    }

    /**
     * {@code usr_…}
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public ExportedAccount id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The language of mails; empty if it is not known
     */
    public String language() {
        return language;
    }

    /** Sets {@link #language()}. */
    public ExportedAccount language(String language) {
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
    public ExportedAccount name(String name) {
        this.name = name;
        return this;
    }

    /**
     * The names of its passkeys
     */
    public List<String> passkeys() {
        return passkeys;
    }

    /** Sets {@link #passkeys()}. */
    public ExportedAccount passkeys(List<String> passkeys) {
        this.passkeys = passkeys;
        return this;
    }

    /**
     * The address that is to replace it
     */
    public String pendingEmail() {
        return pendingEmail;
    }

    /** Sets {@link #pendingEmail()}. */
    public ExportedAccount pendingEmail(String pendingEmail) {
        this.pendingEmail = pendingEmail;
        return this;
    }

    /**
     * The names that hotels keep for it as a member of staff. An erasure leaves them for as long as invoices are
     * kept
     */
    public List<String> staffNames() {
        return staffNames;
    }

    /** Sets {@link #staffNames()}. */
    public ExportedAccount staffNames(List<String> staffNames) {
        this.staffNames = staffNames;
        return this;
    }

    /**
     * Whether two-step verification is on
     */
    public boolean twoStep() {
        return twoStep;
    }

    /** Sets {@link #twoStep()}. */
    public ExportedAccount twoStep(boolean twoStep) {
        this.twoStep = twoStep;
        return this;
    }
}
