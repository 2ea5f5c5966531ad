// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The rooms of a hotel, and their stays.
 */
public final class TapeChart {
    @JsonProperty("bars") private List<TapeChartBar> bars;

    @JsonProperty("closures") private List<Closure> closures;

    @JsonProperty("numbered_rooms") private List<Room> numberedRooms;

    /**
     * By their first night.
     */
    public List<TapeChartBar> bars() {
        return bars;
    }

    /** Sets {@link #bars()}. */
    public TapeChart bars(List<TapeChartBar> bars) {
        this.bars = bars;
        return this;
    }

    /**
     * The nights without a stay that portals have closed, each under one feed.
     */
    public List<Closure> closures() {
        return closures;
    }

    /** Sets {@link #closures()}. */
    public TapeChart closures(List<Closure> closures) {
        this.closures = closures;
        return this;
    }

    /**
     * By number.
     */
    public List<Room> numberedRooms() {
        return numberedRooms;
    }

    /** Sets {@link #numberedRooms()}. */
    public TapeChart numberedRooms(List<Room> numberedRooms) {
        this.numberedRooms = numberedRooms;
        return this;
    }
}
