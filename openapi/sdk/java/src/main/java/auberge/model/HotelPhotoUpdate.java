// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Optional;

/**
 * Changes. Absent members are unchanged.
 */
public final class HotelPhotoUpdate {
    @JsonProperty("alt_text") private String altText;

    @JsonProperty("position") private Integer position;

    @JsonProperty("room_type_id") private Optional<String> roomTypeId;

    /**
     * A description of the photo, for guests who cannot see it.
     */
    public HotelPhotoUpdate altText(String altText) {
        this.altText = altText;
        return this;
    }

    /**
     * The place among the photos of the hotel, from 1. Lists show the first photo.
     */
    public HotelPhotoUpdate position(int position) {
        this.position = position;
        return this;
    }

    /**
     * The room type that it shows; null for the hotel as a whole.
     */
    public HotelPhotoUpdate roomTypeId(String roomTypeId) {
        this.roomTypeId = Optional.ofNullable(roomTypeId);
        return this;
    }
}
