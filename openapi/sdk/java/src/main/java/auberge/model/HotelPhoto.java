// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A photo that staff has uploaded.
 */
public final class HotelPhoto {
    @JsonProperty("alt_text") private String altText;

    @JsonProperty("height") private int height;

    @JsonProperty("id") private String id;

    @JsonProperty("logo") private boolean logo;

    @JsonProperty("path") private String path;

    @JsonProperty("room_type_id") private String roomTypeId;

    @JsonProperty("width") private int width;

    /**
     * A description of the photo, for guests who cannot see it.
     */
    public String altText() {
        return altText;
    }

    /** Sets {@link #altText()}. */
    public HotelPhoto altText(String altText) {
        this.altText = altText;
        return this;
    }

    /**
     * The height of the largest file, in pixels.
     */
    public int height() {
        return height;
    }

    /** Sets {@link #height()}. */
    public HotelPhoto height(int height) {
        this.height = height;
        return this;
    }

    /**
     * Its id.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public HotelPhoto id(String id) {
        this.id = id;
        return this;
    }

    /**
     * Whether it is the logo of the hotel.
     */
    public boolean logo() {
        return logo;
    }

    /** Sets {@link #logo()}. */
    public HotelPhoto logo(boolean logo) {
        this.logo = logo;
        return this;
    }

    /**
     * The path of the largest file on this server. In place of its width, the path can have another one: it leads to
     * the smallest file that is at least as wide. Up to 400, that is a coarse preview of the middle of the photo.
     */
    public String path() {
        return path;
    }

    /** Sets {@link #path()}. */
    public HotelPhoto path(String path) {
        this.path = path;
        return this;
    }

    /**
     * The room type that it shows. Omitted for a photo of the hotel as a whole.
     */
    public String roomTypeId() {
        return roomTypeId;
    }

    /** Sets {@link #roomTypeId()}. */
    public HotelPhoto roomTypeId(String roomTypeId) {
        this.roomTypeId = roomTypeId;
        return this;
    }

    /**
     * The width of the largest file, in pixels.
     */
    public int width() {
        return width;
    }

    /** Sets {@link #width()}. */
    public HotelPhoto width(int width) {
        this.width = width;
        return this;
    }
}
