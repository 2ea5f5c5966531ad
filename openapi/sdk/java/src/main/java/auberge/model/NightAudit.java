// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * The decisions that the past business days have left to staff.
 */
public final class NightAudit {
    @JsonProperty("date") private LocalDate date;

    @JsonProperty("overbookings") private List<Overbooking> overbookings;

    @JsonProperty("stale_feed_room_ids") private List<String> staleFeedRoomIds;

    @JsonProperty("tasks") private List<NightAuditTask> tasks;

    /**
     * The present business date.
     */
    public LocalDate date() {
        return date;
    }

    /** Sets {@link #date()}. */
    public NightAudit date(LocalDate date) {
        this.date = date;
        return this;
    }

    /**
     * By night, from today on.
     */
    public List<Overbooking> overbookings() {
        return overbookings;
    }

    /** Sets {@link #overbookings()}. */
    public NightAudit overbookings(List<Overbooking> overbookings) {
        this.overbookings = overbookings;
        return this;
    }

    /**
     * The rooms with a portal's calendar feed that could not be read for two hours.
     */
    public List<String> staleFeedRoomIds() {
        return staleFeedRoomIds;
    }

    /** Sets {@link #staleFeedRoomIds()}. */
    public NightAudit staleFeedRoomIds(List<String> staleFeedRoomIds) {
        this.staleFeedRoomIds = staleFeedRoomIds;
        return this;
    }

    /**
     * By kind.
     */
    public List<NightAuditTask> tasks() {
        return tasks;
    }

    /** Sets {@link #tasks()}. */
    public NightAudit tasks(List<NightAuditTask> tasks) {
        this.tasks = tasks;
        return this;
    }
}
