// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A template to store.
 */
public final class TemplateCreate {
    @JsonProperty("source") private String source;

    /**
     * Markdown with Jinja values: `{{ hotel.name }}{@code , }{% for … %}{@code , }{{ total|money }}`; at most 64 KiB.
     */
    public String source() {
        return source;
    }

    /** Sets {@link #source()}. */
    public TemplateCreate source(String source) {
        this.source = source;
        return this;
    }
}
