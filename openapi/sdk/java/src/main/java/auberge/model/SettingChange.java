// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A setting that changes.
 */
public final class SettingChange {
    @JsonProperty("from") private String from;

    @JsonProperty("setting") private String setting;

    @JsonProperty("to") private String to;

    /**
     * The old value
     */
    public String from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public SettingChange from(String from) {
        this.from = from;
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

    /**
     * The new value
     */
    public String to() {
        return to;
    }

    /** Sets {@link #to()}. */
    public SettingChange to(String to) {
        this.to = to;
        return this;
    }
}
