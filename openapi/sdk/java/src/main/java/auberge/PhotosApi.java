// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class PhotosApi {
    private final Transport transport;

    PhotosApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * List the photos of a hotel.
     *
     * In their order, without those of other servers, which the hotel names itself.
     *
     * Scope: {@code hotel:read} or {@code hotel:write} or {@code connections:write} or {@code exports:read} or {@code hotel:manage}.
     */
    public HotelPhotoPage list(String hotelId) {
        return list(hotelId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public HotelPhotoPage list(String hotelId, ListPhotosParams params) {
        return list(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public HotelPhotoPage list(String hotelId, ListPhotosParams params, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/photos", List.of(hotelId), params, null, false), options, HotelPhotoPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<HotelPhoto> listAll(String hotelId, ListPhotosParams params) {
        return new Listing<>(
                transport, new Call("GET", "/v1/hotels/{hotel_id}/photos", List.of(hotelId), params, null, false), HotelPhoto.class, false);
    }

    /**
     * Add a photo to a hotel.
     *
     * It is stored as JPEG, in up to three widths and without metadata such as the place where it was taken. A hotel
     * has at most 60 photos, with those of its room types. A file is not added twice for the same place.
     *
     * Scope: {@code hotel:write} or {@code hotel:manage}.
     */
    public HotelPhoto create(String hotelId, HotelPhotoCreate body) {
        return create(hotelId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public HotelPhoto create(String hotelId, HotelPhotoCreate body, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/hotels/{hotel_id}/photos", List.of(hotelId), null, body, true), options, HotelPhoto.class);
    }

    /**
     * Remove a photo.
     *
     * Its files are deleted as well.
     *
     * Scope: {@code hotel:write} or {@code hotel:manage}.
     */
    public void delete(String hotelId, String photoId) {
        delete(hotelId, photoId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void delete(String hotelId, String photoId, RequestOptions options) {
        transport.sendForBytes(
                new Call("DELETE", "/v1/hotels/{hotel_id}/photos/{photo_id}", List.of(hotelId, photoId), null, null, false), options);
    }

    /**
     * Get a photo.
     *
     * Its description and its size. The file is at {@code path}.
     *
     * Scope: {@code hotel:read} or {@code hotel:write} or {@code connections:write} or {@code exports:read} or {@code hotel:manage}.
     */
    public HotelPhoto get(String hotelId, String photoId) {
        return get(hotelId, photoId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public HotelPhoto get(String hotelId, String photoId, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/photos/{photo_id}", List.of(hotelId, photoId), null, null, false),
                options, HotelPhoto.class);
    }

    /**
     * Change a photo.
     *
     * Its description, its room type, or its place among the photos of the hotel.
     *
     * Scope: {@code hotel:write} or {@code hotel:manage}.
     */
    public HotelPhoto update(String hotelId, String photoId, HotelPhotoUpdate body) {
        return update(hotelId, photoId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public HotelPhoto update(String hotelId, String photoId, HotelPhotoUpdate body, RequestOptions options) {
        return transport.send(new Call("PATCH", "/v1/hotels/{hotel_id}/photos/{photo_id}", List.of(hotelId, photoId), null, body, false),
                options, HotelPhoto.class);
    }
}
