// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A photo to add.
 */
public final class HotelPhotoCreate {
    @JsonProperty("alt_text") private String altText;

    @JsonProperty("image") private String image;

    @JsonProperty("logo") private Boolean logo;

    @JsonProperty("room_type_id") private String roomTypeId;

    /**
     * A description of the photo, for guests who cannot see it, such as {@code Terrace with a view of the lake}.
     */
    public String altText() {
        return altText;
    }

    /** Sets {@link #altText()}. */
    public HotelPhotoCreate altText(String altText) {
        this.altText = altText;
        return this;
    }

    /**
     * A JPEG, PNG or WebP file in base 64 (RFC 4648): at most 25 MB, and at least 480 pixels wide and high. A
     * baseline JPEG can have 210 megapixels, and other files 50.
     */
    public String image() {
        return image;
    }

    /** Sets {@link #image()}. */
    public HotelPhotoCreate image(String image) {
        this.image = image;
        return this;
    }

    /**
     * Whether it is the logo for pages, mails and documents. It replaces the earlier logo, and can be as small as 32
     * pixels.
     */
    public Boolean logo() {
        return logo;
    }

    /** Sets {@link #logo()}. */
    public HotelPhotoCreate logo(boolean logo) {
        this.logo = logo;
        return this;
    }

    /**
     * The room type that it shows. Without it, it shows the hotel as a whole.
     */
    public String roomTypeId() {
        return roomTypeId;
    }

    /** Sets {@link #roomTypeId()}. */
    public HotelPhotoCreate roomTypeId(String roomTypeId) {
        this.roomTypeId = roomTypeId;
        return this;
    }
}
