// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The rooms to add.
 */
public final class ReservationStaysCreate {
    @JsonProperty("offer") private String offer;

    @JsonProperty("stays") private List<StayCreate> stays;

    /**
     * A sealed offer for a new booking, from `GET /v1/hotels/{hotel_id}/offers{@code  without }reservation_id`.
     */
    public String offer() {
        return offer;
    }

    /** Sets {@link #offer()}. */
    public ReservationStaysCreate offer(String offer) {
        this.offer = offer;
        return this;
    }

    /**
     * In place of {@code offer}: up to ten offers, each with the name of its guest.
     */
    public List<StayCreate> stays() {
        return stays;
    }

    /** Sets {@link #stays()}. */
    public ReservationStaysCreate stays(List<StayCreate> stays) {
        this.stays = stays;
        return this;
    }
}
