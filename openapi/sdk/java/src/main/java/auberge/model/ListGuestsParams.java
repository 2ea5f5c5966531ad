// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * Query parameters.
 */
public final class ListGuestsParams {
    @JsonProperty("q") private String q;

    @JsonProperty("in_register") private Boolean inRegister;

    @JsonProperty("updated_since") private Instant updatedSince;

    @JsonProperty("limit") private Integer limit;

    @JsonProperty("cursor") private String cursor;

    /**
     * The beginnings of words of the name or the postal address ({@code muller} and {@code mueller} find Müller), the phone
     * number in national or international form, the email address, a booking number, or the room of a guest in house
     */
    public String q() {
        return q;
    }

    /** Sets {@link #q()}. */
    public ListGuestsParams q(String q) {
        this.q = q;
        return this;
    }

    /**
     * Finds people in the guest register by the name in {@code q} instead, companions included. Their ids are not those of
     * records: only {@code exportPersonalData} and {@code erasePersonalData} take them
     */
    public Boolean inRegister() {
        return inRegister;
    }

    /** Sets {@link #inRegister()}. */
    public ListGuestsParams inRegister(boolean inRegister) {
        this.inRegister = inRegister;
        return this;
    }

    /**
     * Only if changed or deleted at or after this instant, in the order of the changes. Not with {@code q} or
     * {@code in_register}
     */
    public Instant updatedSince() {
        return updatedSince;
    }

    /** Sets {@link #updatedSince()}. */
    public ListGuestsParams updatedSince(Instant updatedSince) {
        this.updatedSince = updatedSince;
        return this;
    }

    /**
     * The maximum number of items of the page.
     */
    public Integer limit() {
        return limit;
    }

    /** Sets {@link #limit()}. */
    public ListGuestsParams limit(int limit) {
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
    public ListGuestsParams cursor(String cursor) {
        this.cursor = cursor;
        return this;
    }
}
