// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * A numbered room on the hotel's business date.
 */
public final class Room {
    @JsonProperty("arrival") private boolean arrival;

    @JsonProperty("condition") private RoomCondition condition;

    @JsonProperty("condition_set_at") private Instant conditionSetAt;

    @JsonProperty("condition_set_by") private String conditionSetBy;

    @JsonProperty("departure") private boolean departure;

    @JsonProperty("id") private String id;

    @JsonProperty("number") private String number;

    @JsonProperty("occupied") private boolean occupied;

    @JsonProperty("outages") private List<RoomOutage> outages;

    @JsonProperty("room_type_id") private String roomTypeId;

    @JsonProperty("stayover") private boolean stayover;

    @JsonProperty("updated_at") private Instant updatedAt;

    /**
     * Whether new guests have it tonight.
     */
    public boolean arrival() {
        return arrival;
    }

    /** Sets {@link #arrival()}. */
    public Room arrival(boolean arrival) {
        this.arrival = arrival;
        return this;
    }

    /**
     * A check-out and each night in the room make it {@code dirty}.
     */
    public RoomCondition condition() {
        return condition;
    }

    /** Sets {@link #condition()}. */
    public Room condition(RoomCondition condition) {
        this.condition = condition;
        return this;
    }

    /**
     * When the condition was last set.
     */
    public Instant conditionSetAt() {
        return conditionSetAt;
    }

    /** Sets {@link #conditionSetAt()}. */
    public Room conditionSetAt(Instant conditionSetAt) {
        this.conditionSetAt = conditionSetAt;
        return this;
    }

    /**
     * The user or client that last set it.
     */
    public String conditionSetBy() {
        return conditionSetBy;
    }

    /** Sets {@link #conditionSetBy()}. */
    public Room conditionSetBy(String conditionSetBy) {
        this.conditionSetBy = conditionSetBy;
        return this;
    }

    /**
     * Whether last night's guests leave it today, or have left it.
     */
    public boolean departure() {
        return departure;
    }

    /** Sets {@link #departure()}. */
    public Room departure(boolean departure) {
        this.departure = departure;
        return this;
    }

    /**
     * {@code rom_…}
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public Room id(String id) {
        this.id = id;
        return this;
    }

    /**
     * As on the door.
     */
    public String number() {
        return number;
    }

    /** Sets {@link #number()}. */
    public Room number(String number) {
        this.number = number;
        return this;
    }

    /**
     * Whether guests are checked in to it.
     */
    public boolean occupied() {
        return occupied;
    }

    /** Sets {@link #occupied()}. */
    public Room occupied(boolean occupied) {
        this.occupied = occupied;
        return this;
    }

    /**
     * Its periods out of order, past ones included.
     */
    public List<RoomOutage> outages() {
        return outages;
    }

    /** Sets {@link #outages()}. */
    public Room outages(List<RoomOutage> outages) {
        this.outages = outages;
        return this;
    }

    /**
     * The room type.
     */
    public String roomTypeId() {
        return roomTypeId;
    }

    /** Sets {@link #roomTypeId()}. */
    public Room roomTypeId(String roomTypeId) {
        this.roomTypeId = roomTypeId;
        return this;
    }

    /**
     * Whether last night's guests stay tonight too.
     */
    public boolean stayover() {
        return stayover;
    }

    /** Sets {@link #stayover()}. */
    public Room stayover(boolean stayover) {
        this.stayover = stayover;
        return this;
    }

    /**
     * When it was last changed, or its condition set.
     */
    public Instant updatedAt() {
        return updatedAt;
    }

    /** Sets {@link #updatedAt()}. */
    public Room updatedAt(Instant updatedAt) {
        this.updatedAt = updatedAt;
        return this;
    }
}
