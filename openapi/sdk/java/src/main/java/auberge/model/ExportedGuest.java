// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * A guest record in an export.
 */
public final class ExportedGuest {
    @JsonProperty("contact_details") private ContactDetails contactDetails;

    @JsonProperty("created_at") private Instant createdAt;

    @JsonProperty("hotel_id") private String hotelId;

    @JsonProperty("id") private String id;

    @JsonProperty("note_texts") private List<String> noteTexts;

    @JsonProperty("other_texts") private List<String> otherTexts;

    /**
     * The name, and the ways to reach the guest
     */
    public ContactDetails contactDetails() {
        return contactDetails;
    }

    /** Sets {@link #contactDetails()}. */
    public ExportedGuest contactDetails(ContactDetails contactDetails) {
        this.contactDetails = contactDetails;
        return this;
    }

    /**
     * When it was made
     */
    public Instant createdAt() {
        return createdAt;
    }

    /** Sets {@link #createdAt()}. */
    public ExportedGuest createdAt(Instant createdAt) {
        this.createdAt = createdAt;
        return this;
    }

    /**
     * The hotel
     */
    public String hotelId() {
        return hotelId;
    }

    /** Sets {@link #hotelId()}. */
    public ExportedGuest hotelId(String hotelId) {
        this.hotelId = hotelId;
        return this;
    }

    /**
     * {@code gst_…}
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public ExportedGuest id(String id) {
        this.id = id;
        return this;
    }

    /**
     * Notes of the hotel's staff
     */
    public List<String> noteTexts() {
        return noteTexts;
    }

    /** Sets {@link #noteTexts()}. */
    public ExportedGuest noteTexts(List<String> noteTexts) {
        this.noteTexts = noteTexts;
        return this;
    }

    /**
     * Other names, addresses and phone numbers with which the guest has booked
     */
    public List<String> otherTexts() {
        return otherTexts;
    }

    /** Sets {@link #otherTexts()}. */
    public ExportedGuest otherTexts(List<String> otherTexts) {
        this.otherTexts = otherTexts;
        return this;
    }
}
