// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Query parameters.
 */
public final class ListHotelSecurityEntriesParams {
    @JsonProperty("kind") private String kind;

    @JsonProperty("actor") private String actor;

    @JsonProperty("limit") private Integer limit;

    @JsonProperty("cursor") private String cursor;

    /**
     * Only entries of this kind
     */
    public String kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public ListHotelSecurityEntriesParams kind(String kind) {
        this.kind = kind;
        return this;
    }

    /**
     * Only actions of this user, OAuth client or service
     */
    public String actor() {
        return actor;
    }

    /** Sets {@link #actor()}. */
    public ListHotelSecurityEntriesParams actor(String actor) {
        this.actor = actor;
        return this;
    }

    /**
     * The maximum number of items of the page.
     */
    public Integer limit() {
        return limit;
    }

    /** Sets {@link #limit()}. */
    public ListHotelSecurityEntriesParams limit(int limit) {
        this.limit = limit;
        return this;
    }

    /**
     * The {@code next_cursor} of the previous page. Valid for the same filters and order only.
     */
    public String cursor() {
        return cursor;
    }

    /** Sets {@link #cursor()}. */
    public ListHotelSecurityEntriesParams cursor(String cursor) {
        this.cursor = cursor;
        return this;
    }
}
