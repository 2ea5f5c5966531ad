// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * A hotel without its settings.
 */
public final class HotelSummary {
    @JsonProperty("active") private boolean active;

    @JsonProperty("city") private String city;

    @JsonProperty("country") private String country;

    @JsonProperty("currency") private String currency;

    @JsonProperty("id") private String id;

    @JsonProperty("name") private String name;

    @JsonProperty("reference") private String reference;

    @JsonProperty("time_zone") private String timeZone;

    @JsonProperty("updated_at") private Instant updatedAt;

    /**
     * Whether it can be booked.
     */
    public boolean active() {
        return active;
    }

    /** Sets {@link #active()}. */
    public HotelSummary active(boolean active) {
        this.active = active;
        return this;
    }

    /**
     * The city, town or village.
     */
    public String city() {
        return city;
    }

    /** Sets {@link #city()}. */
    public HotelSummary city(String city) {
        this.city = city;
        return this;
    }

    /**
     * ISO 3166-1 alpha-2.
     */
    public String country() {
        return country;
    }

    /** Sets {@link #country()}. */
    public HotelSummary country(String country) {
        this.country = country;
        return this;
    }

    /**
     * The currency of its prices (ISO 4217).
     */
    public String currency() {
        return currency;
    }

    /** Sets {@link #currency()}. */
    public HotelSummary currency(String currency) {
        this.currency = currency;
        return this;
    }

    /**
     * {@code htl_…}
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public HotelSummary id(String id) {
        this.id = id;
        return this;
    }

    /**
     * Its name.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public HotelSummary name(String name) {
        this.name = name;
        return this;
    }

    /**
     * Its key in imports.
     */
    public String reference() {
        return reference;
    }

    /** Sets {@link #reference()}. */
    public HotelSummary reference(String reference) {
        this.reference = reference;
        return this;
    }

    /**
     * The IANA time zone of its dates.
     */
    public String timeZone() {
        return timeZone;
    }

    /** Sets {@link #timeZone()}. */
    public HotelSummary timeZone(String timeZone) {
        this.timeZone = timeZone;
        return this;
    }

    /**
     * When it or one of its room types, rate plans, extras or promotion codes was last changed.
     */
    public Instant updatedAt() {
        return updatedAt;
    }

    /** Sets {@link #updatedAt()}. */
    public HotelSummary updatedAt(Instant updatedAt) {
        this.updatedAt = updatedAt;
        return this;
    }
}
