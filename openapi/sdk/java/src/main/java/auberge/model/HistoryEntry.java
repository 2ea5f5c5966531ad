// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * An entry in the history of a reservation.
 */
public final class HistoryEntry {
    @JsonProperty("at") private Instant at;

    @JsonProperty("by") private String by;

    @JsonProperty("by_name") private String byName;

    @JsonProperty("list_total") private Balance listTotal;

    @JsonProperty("sent_message") private ReservationMessage sentMessage;

    @JsonProperty("stay_id") private String stayId;

    @JsonProperty("text") private String text;

    @JsonProperty("total") private Balance total;

    @JsonProperty("what") private String what;

    /**
     * When it happened.
     */
    public Instant at() {
        return at;
    }

    /** Sets {@link #at()}. */
    public HistoryEntry at(Instant at) {
        this.at = at;
        return this;
    }

    /**
     * Who did it: a user, a client, a guest's session or the bearer of the secret link. Absent if a service or a
     * timer did it.
     */
    public String by() {
        return by;
    }

    /** Sets {@link #by()}. */
    public HistoryEntry by(String by) {
        this.by = by;
        return this;
    }

    /**
     * The name that the hotel keeps for that user.
     */
    public String byName() {
        return byName;
    }

    /** Sets {@link #byName()}. */
    public HistoryEntry byName(String byName) {
        this.byName = byName;
        return this;
    }

    /**
     * The total that the reservation would have had without that agreement.
     */
    public Balance listTotal() {
        return listTotal;
    }

    /** Sets {@link #listTotal()}. */
    public HistoryEntry listTotal(Balance listTotal) {
        this.listTotal = listTotal;
        return this;
    }

    /**
     * The email that staff has written.
     */
    public ReservationMessage sentMessage() {
        return sentMessage;
    }

    /** Sets {@link #sentMessage()}. */
    public HistoryEntry sentMessage(ReservationMessage sentMessage) {
        this.sentMessage = sentMessage;
        return this;
    }

    /**
     * The room, if it happened to one of several, or if a line was posted to one.
     */
    public String stayId() {
        return stayId;
    }

    /** Sets {@link #stayId()}. */
    public HistoryEntry stayId(String stayId) {
        this.stayId = stayId;
        return this;
    }

    /**
     * The text of a note, the reason for an override, or the description of a line.
     */
    public String text() {
        return text;
    }

    /** Sets {@link #text()}. */
    public HistoryEntry text(String text) {
        this.text = text;
        return this;
    }

    /**
     * The total that staff has agreed.
     */
    public Balance total() {
        return total;
    }

    /** Sets {@link #total()}. */
    public HistoryEntry total(Balance total) {
        this.total = total;
        return this;
    }

    /**
     * The event, as in {@code timeline} of the reservation; {@code note} for a note; {@code message} for an email of staff;
     * {@code restrictions_overridden}, {@code price_agreed}, {@code line_posted}, {@code line_moved} and {@code line_split}.
     */
    public String what() {
        return what;
    }

    /** Sets {@link #what()}. */
    public HistoryEntry what(String what) {
        this.what = what;
        return this;
    }
}
