// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A guest in a list.
 */
public final class GuestItem {
    @JsonProperty("email") private String email;

    @JsonProperty("id") private String id;

    @JsonProperty("name") private String name;

    @JsonProperty("phone") private String phone;

    /**
     * The email address.
     */
    public String email() {
        return email;
    }

    /** Sets {@link #email()}. */
    public GuestItem email(String email) {
        this.email = email;
        return this;
    }

    /**
     * {@code gue_…}
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public GuestItem id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The full name.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public GuestItem name(String name) {
        this.name = name;
        return this;
    }

    /**
     * The phone number.
     */
    public String phone() {
        return phone;
    }

    /** Sets {@link #phone()}. */
    public GuestItem phone(String phone) {
        this.phone = phone;
        return this;
    }
}
