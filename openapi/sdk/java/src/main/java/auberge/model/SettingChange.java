// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A setting that changes.
 */
public final class SettingChange {
    @JsonProperty("new_value") private String newValue;

    @JsonProperty("old_value") private String oldValue;

    @JsonProperty("setting") private String setting;

    /**
     * The new value
     */
    public String newValue() {
        return newValue;
    }

    /** Sets {@link #newValue()}. */
    public SettingChange newValue(String newValue) {
        this.newValue = newValue;
        return this;
    }

    /**
     * The old value
     */
    public String oldValue() {
        return oldValue;
    }

    /** Sets {@link #oldValue()}. */
    public SettingChange oldValue(String oldValue) {
        this.oldValue = oldValue;
        return this;
    }

    /**
     * {@code services.pdf.replicas}
     */
    public String setting() {
        return setting;
    }

    /** Sets {@link #setting()}. */
    public SettingChange setting(String setting) {
        this.setting = setting;
        return this;
    }
}
