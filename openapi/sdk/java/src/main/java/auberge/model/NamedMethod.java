// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A payment method that the hotel takes beside {@code cash}, {@code card_terminal} and {@code bank_transfer}.
 */
public final class NamedMethod {
    @JsonProperty("active") private Boolean active;

    @JsonProperty("id") private String id;

    @JsonProperty("kind") private MethodKind kind;

    @JsonProperty("name") private String name;

    /**
     * Whether staff can choose it.
     */
    public Boolean active() {
        return active;
    }

    /** Sets {@link #active()}. */
    public NamedMethod active(boolean active) {
        this.active = active;
        return this;
    }

    /**
     * Its code in payments, and part of the name of its account in the journal: a small letter, then also digits and
     * {@code _}. Send it again with a new name. Absent: one that is made of the name.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public NamedMethod id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The account of its money.
     */
    public MethodKind kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public NamedMethod kind(MethodKind kind) {
        this.kind = kind;
        return this;
    }

    /**
     * The name at the desk, and on receipts and invoices. Scripts other than the Latin one allow fewer characters.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public NamedMethod name(String name) {
        this.name = name;
        return this;
    }
}
