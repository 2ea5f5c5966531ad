// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The rooms to book.
 */
public final class ReservationStaysCreate {
    @JsonProperty("offer") private String offer;

    @JsonProperty("stays") private List<StayCreate> stays;

    /**
     * A sealed offer, from `GET /v1/hotels/{hotel_id}/offers{@code  without }reservation_id{@code . Required without }stays`.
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
     * In place of {@code offer}: several offers of one hotel, whose dates leave no night out. All are booked, or none.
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
