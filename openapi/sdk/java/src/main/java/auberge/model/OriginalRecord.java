// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A record of a hotel, in the form that an import takes over.
 */
public final class OriginalRecord {
    @JsonProperty("kind") private OriginalRecordKind kind;

    @JsonProperty("original") private String original;

    /**
     * The kind of a record in an export. A {@code reservation} can be an open option.
     */
    public OriginalRecordKind kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public OriginalRecord kind(OriginalRecordKind kind) {
        this.kind = kind;
        return this;
    }

    /**
     * Opaque: pass it on unchanged. Its content is no part of the API, and can change with any release.
     */
    public String original() {
        return original;
    }

    /** Sets {@link #original()}. */
    public OriginalRecord original(String original) {
        this.original = original;
        return this;
    }
}
