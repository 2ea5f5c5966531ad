// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Query parameters.
 */
public final class ListSecurityEntriesParams {
    @JsonProperty("kind") private String kind;

    @JsonProperty("actor") private String actor;

    @JsonProperty("user_id") private String userId;

    @JsonProperty("limit") private Integer limit;

    @JsonProperty("cursor") private String cursor;

    /**
     * Only entries of this kind
     */
    public String kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public ListSecurityEntriesParams kind(String kind) {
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
    public ListSecurityEntriesParams actor(String actor) {
        this.actor = actor;
        return this;
    }

    /**
     * Only entries about this account
     */
    public String userId() {
        return userId;
    }

    /** Sets {@link #userId()}. */
    public ListSecurityEntriesParams userId(String userId) {
        this.userId = userId;
        return this;
    }

    /**
     * The maximum number of items of the page.
     */
    public Integer limit() {
        return limit;
    }

    /** Sets {@link #limit()}. */
    public ListSecurityEntriesParams limit(int limit) {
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
    public ListSecurityEntriesParams cursor(String cursor) {
        this.cursor = cursor;
        return this;
    }
}
