// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Optional;

/**
 * Changes. Absent members are unchanged.
 */
public final class ReservationUpdate {
    @JsonProperty("arrival_time") private Optional<String> arrivalTime;

    @JsonProperty("guest") private GuestUpdate guest;

    @JsonProperty("invoice_address") private Optional<InvoiceAddressUpdate> invoiceAddress;

    @JsonProperty("requests") private Optional<String> requests;

    @JsonProperty("stays") private List<StayUpdate> stays;

    /**
     * When the guest plans to arrive, in the hotel's time; null removes it.
     */
    public ReservationUpdate arrivalTime(String arrivalTime) {
        this.arrivalTime = Optional.ofNullable(arrivalTime);
        return this;
    }

    /**
     * Changes to the guest's details.
     */
    public ReservationUpdate guest(GuestUpdate guest) {
        this.guest = guest;
        return this;
    }

    /**
     * Who receives the invoice; null removes it. Once a payment has started it can only be added: alone, that is
     * possible after the stay too, and a simplified invoice is then replaced when the day closes.
     */
    public ReservationUpdate invoiceAddress(InvoiceAddressUpdate invoiceAddress) {
        this.invoiceAddress = Optional.ofNullable(invoiceAddress);
        return this;
    }

    /**
     * Special requests; null removes them.
     */
    public ReservationUpdate requests(String requests) {
        this.requests = Optional.ofNullable(requests);
        return this;
    }

    /**
     * The names of the guests in these rooms. Other rooms are unchanged.
     */
    public ReservationUpdate stays(List<StayUpdate> stays) {
        this.stays = stays;
        return this;
    }
}
