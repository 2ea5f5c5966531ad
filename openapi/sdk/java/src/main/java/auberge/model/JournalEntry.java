// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * An entry of the journal. Its postings add up to zero.
 */
public final class JournalEntry {
    @JsonProperty("currency") private String currency;

    @JsonProperty("date") private LocalDate date;

    @JsonProperty("id") private String id;

    @JsonProperty("kind") private String kind;

    @JsonProperty("postings") private List<JournalPosting> postings;

    @JsonProperty("preview") private Boolean preview;

    @JsonProperty("reservation_id") private String reservationId;

    @JsonProperty("sale_number") private Integer saleNumber;

    /**
     * The currency of its amounts (ISO 4217).
     */
    public String currency() {
        return currency;
    }

    /** Sets {@link #currency()}. */
    public JournalEntry currency(String currency) {
        this.currency = currency;
        return this;
    }

    /**
     * The business day.
     */
    public LocalDate date() {
        return date;
    }

    /** Sets {@link #date()}. */
    public JournalEntry date(LocalDate date) {
        this.date = date;
        return this;
    }

    /**
     * It is the same in each response and file.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public JournalEntry id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The reason for it. The guide Books explains each.
     */
    public String kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public JournalEntry kind(String kind) {
        this.kind = kind;
        return this;
    }

    /**
     * The debits, and then the credits.
     */
    public List<JournalPosting> postings() {
        return postings;
    }

    /** Sets {@link #postings()}. */
    public JournalEntry postings(List<JournalPosting> postings) {
        this.postings = postings;
        return this;
    }

    /**
     * Present and true if its day is still open. It can then change or vanish.
     */
    public Boolean preview() {
        return preview;
    }

    /** Sets {@link #preview()}. */
    public JournalEntry preview(boolean preview) {
        this.preview = preview;
        return this;
    }

    /**
     * The reservation that it comes from.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public JournalEntry reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }

    /**
     * The sale without a booking that it comes from.
     */
    public Integer saleNumber() {
        return saleNumber;
    }

    /** Sets {@link #saleNumber()}. */
    public JournalEntry saleNumber(int saleNumber) {
        this.saleNumber = saleNumber;
        return this;
    }
}
