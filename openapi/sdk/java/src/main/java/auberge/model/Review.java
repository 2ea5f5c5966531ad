// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;

/**
 * The review of a stay.
 */
public final class Review {
    @JsonProperty("answer") private ReviewAnswer answer;

    @JsonProperty("author") private String author;

    @JsonProperty("hotel_id") private String hotelId;

    @JsonProperty("hotel_name") private String hotelName;

    @JsonProperty("id") private String id;

    @JsonProperty("rejected_because") private String rejectedBecause;

    @JsonProperty("score") private int score;

    @JsonProperty("status") private ReviewStatus status;

    @JsonProperty("stayed_until") private LocalDate stayedUntil;

    @JsonProperty("text") private String text;

    @JsonProperty("title") private String title;

    @JsonProperty("written_at") private Instant writtenAt;

    /**
     * The hotel's answer. Omitted if there is no answer.
     */
    public ReviewAnswer answer() {
        return answer;
    }

    /** Sets {@link #answer()}. */
    public Review answer(ReviewAnswer answer) {
        this.answer = answer;
        return this;
    }

    /**
     * The name under which the guest writes.
     */
    public String author() {
        return author;
    }

    /** Sets {@link #author()}. */
    public Review author(String author) {
        this.author = author;
        return this;
    }

    /**
     * The hotel.
     */
    public String hotelId() {
        return hotelId;
    }

    /** Sets {@link #hotelId()}. */
    public Review hotelId(String hotelId) {
        this.hotelId = hotelId;
        return this;
    }

    /**
     * The name of the hotel.
     */
    public String hotelName() {
        return hotelName;
    }

    /** Sets {@link #hotelName()}. */
    public Review hotelName(String hotelName) {
        this.hotelName = hotelName;
        return this;
    }

    /**
     * The id.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public Review id(String id) {
        this.id = id;
        return this;
    }

    /**
     * Why it is not published. Only for rejected reviews.
     */
    public String rejectedBecause() {
        return rejectedBecause;
    }

    /** Sets {@link #rejectedBecause()}. */
    public Review rejectedBecause(String rejectedBecause) {
        this.rejectedBecause = rejectedBecause;
        return this;
    }

    /**
     * How the guest rates the stay, from 1 to 10.
     */
    public int score() {
        return score;
    }

    /** Sets {@link #score()}. */
    public Review score(int score) {
        this.score = score;
        return this;
    }

    /**
     * Whether it is published.
     */
    public ReviewStatus status() {
        return status;
    }

    /** Sets {@link #status()}. */
    public Review status(ReviewStatus status) {
        this.status = status;
        return this;
    }

    /**
     * The check-out date.
     */
    public LocalDate stayedUntil() {
        return stayedUntil;
    }

    /** Sets {@link #stayedUntil()}. */
    public Review stayedUntil(LocalDate stayedUntil) {
        this.stayedUntil = stayedUntil;
        return this;
    }

    /**
     * The text. Omitted if the guest only rated the stay.
     */
    public String text() {
        return text;
    }

    /** Sets {@link #text()}. */
    public Review text(String text) {
        this.text = text;
        return this;
    }

    /**
     * The title. Omitted if there is none.
     */
    public String title() {
        return title;
    }

    /** Sets {@link #title()}. */
    public Review title(String title) {
        this.title = title;
        return this;
    }

    /**
     * When it was written.
     */
    public Instant writtenAt() {
        return writtenAt;
    }

    /** Sets {@link #writtenAt()}. */
    public Review writtenAt(Instant writtenAt) {
        this.writtenAt = writtenAt;
        return this;
    }
}
