// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The guests of a block.
 */
public final class RoomingList {
    @JsonProperty("csv") private String csv;

    @JsonProperty("file") private String file;

    /**
     * A line of headings and at most 200 rows, separated by commas, semicolons or tabs; or only names, one on each
     * line.
     */
    public String csv() {
        return csv;
    }

    /** Sets {@link #csv()}. */
    public RoomingList csv(String csv) {
        this.csv = csv;
        return this;
    }

    /**
     * In place of {@code csv}, the file in Base64: XLS, XLSX, or CSV in any common encoding.
     */
    public String file() {
        return file;
    }

    /** Sets {@link #file()}. */
    public RoomingList file(String file) {
        this.file = file;
        return this;
    }
}
