// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * A client to create for one hotel.
 */
public final class HotelClientCreate {
    @JsonProperty("name") private String name;

    @JsonProperty("scopes") private List<String> scopes;

    /**
     * The name that the hotel's logs show for its actions.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public HotelClientCreate name(String name) {
        this.name = name;
        return this;
    }

    /**
     * Its scopes: {@code hotel:manage}, any that this includes, or {@code staff:read}.
     */
    public List<String> scopes() {
        return scopes;
    }

    /** Sets {@link #scopes()}. */
    public HotelClientCreate scopes(List<String> scopes) {
        this.scopes = scopes;
        return this;
    }
}
