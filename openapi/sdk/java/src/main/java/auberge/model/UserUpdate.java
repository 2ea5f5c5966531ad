// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Changes. Absent members are unchanged.
 */
public final class UserUpdate {
    @JsonProperty("language") private String language;

    @JsonProperty("name") private String name;

    /**
     * The language of mails to you, a tag of BCP 47 such as {@code ja}
     */
    public UserUpdate language(String language) {
        this.language = language;
        return this;
    }

    /**
     * A new name
     */
    public UserUpdate name(String name) {
        this.name = name;
        return this;
    }
}
