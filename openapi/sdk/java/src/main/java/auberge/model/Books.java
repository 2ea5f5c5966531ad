// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * The state of a hotel's books.
 */
public final class Books {
    @JsonProperty("closed_days") private List<ClosedDay> closedDays;

    @JsonProperty("currency") private String currency;

    @JsonProperty("first_day") private LocalDate firstDay;

    @JsonProperty("open_day") private LocalDate openDay;

    @JsonProperty("test") private boolean test;

    /**
     * Those of the requested period, by date.
     */
    public List<ClosedDay> closedDays() {
        return closedDays;
    }

    /** Sets {@link #closedDays()}. */
    public Books closedDays(List<ClosedDay> closedDays) {
        this.closedDays = closedDays;
        return this;
    }

    /**
     * The currency of all their amounts (ISO 4217).
     */
    public String currency() {
        return currency;
    }

    /** Sets {@link #currency()}. */
    public Books currency(String currency) {
        this.currency = currency;
        return this;
    }

    /**
     * The day on which they begin.
     */
    public LocalDate firstDay() {
        return firstDay;
    }

    /** Sets {@link #firstDay()}. */
    public Books firstDay(LocalDate firstDay) {
        this.firstDay = firstDay;
        return this;
    }

    /**
     * The first day that is not closed.
     */
    public LocalDate openDay() {
        return openDay;
    }

    /** Sets {@link #openDay()}. */
    public Books openDay(LocalDate openDay) {
        this.openDay = openDay;
        return this;
    }

    /**
     * Whether the server's bank is one for tests. Going live then starts new books.
     */
    public boolean test() {
        return test;
    }

    /** Sets {@link #test()}. */
    public Books test(boolean test) {
        this.test = test;
        return this;
    }
}
