// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * The time whose changes may be lost. Card payments and portals' bookings come back by themselves or as
 * findings. Enter these again: cash, bookings at the desk or without a card, check-ins, prices, the removal of
 * staff and clients, passwords and erasures. Invoices of that time are missing.
 */
public final class LostPeriod {
    @JsonProperty("bank_caught_up") private boolean bankCaughtUp;

    @JsonProperty("data_lost") private boolean dataLost;

    @JsonProperty("days_open_until") private Instant daysOpenUntil;

    @JsonProperty("documents_paused") private boolean documentsPaused;

    @JsonProperty("ended_at") private Instant endedAt;

    @JsonProperty("held_charge_reservation_ids") private List<String> heldChargeReservationIds;

    @JsonProperty("last_invoice_number") private String lastInvoiceNumber;

    @JsonProperty("portals_caught_up") private boolean portalsCaughtUp;

    @JsonProperty("sales_paused") private boolean salesPaused;

    @JsonProperty("started_at") private Instant startedAt;

    @JsonProperty("unread_portals") private List<String> unreadPortals;

    /**
     * Whether the payments have been compared with the bank. The differences are findings.
     */
    public boolean bankCaughtUp() {
        return bankCaughtUp;
    }

    /** Sets {@link #bankCaughtUp()}. */
    public LostPeriod bankCaughtUp(boolean bankCaughtUp) {
        this.bankCaughtUp = bankCaughtUp;
        return this;
    }

    /**
     * {@code false} if the server may only have been off. Then enter the work that was done on paper.
     */
    public boolean dataLost() {
        return dataLost;
    }

    /** Sets {@link #dataLost()}. */
    public LostPeriod dataLost(boolean dataLost) {
        this.dataLost = dataLost;
        return this;
    }

    /**
     * No business day closes before this time, unless the period is closed. Absent once it has passed.
     */
    public Instant daysOpenUntil() {
        return daysOpenUntil;
    }

    /** Sets {@link #daysOpenUntil()}. */
    public LostPeriod daysOpenUntil(Instant daysOpenUntil) {
        this.daysOpenUntil = daysOpenUntil;
        return this;
    }

    /**
     * Whether invoices and receipts wait, because later numbers may have been issued.
     */
    public boolean documentsPaused() {
        return documentsPaused;
    }

    /** Sets {@link #documentsPaused()}. */
    public LostPeriod documentsPaused(boolean documentsPaused) {
        this.documentsPaused = documentsPaused;
        return this;
    }

    /**
     * When work went on.
     */
    public Instant endedAt() {
        return endedAt;
    }

    /** Sets {@link #endedAt()}. */
    public LostPeriod endedAt(Instant endedAt) {
        this.endedAt = endedAt;
        return this;
    }

    /**
     * The reservations whose saved cards are charged when the period is closed.
     */
    public List<String> heldChargeReservationIds() {
        return heldChargeReservationIds;
    }

    /** Sets {@link #heldChargeReservationIds()}. */
    public LostPeriod heldChargeReservationIds(List<String> heldChargeReservationIds) {
        this.heldChargeReservationIds = heldChargeReservationIds;
        return this;
    }

    /**
     * The number of the last invoice or credit note. If you have a later one, use {@code reportMissingData}.
     */
    public String lastInvoiceNumber() {
        return lastInvoiceNumber;
    }

    /** Sets {@link #lastInvoiceNumber()}. */
    public LostPeriod lastInvoiceNumber(String lastInvoiceNumber) {
        this.lastInvoiceNumber = lastInvoiceNumber;
        return this;
    }

    /**
     * Whether the portals and calendar feeds have been read again.
     */
    public boolean portalsCaughtUp() {
        return portalsCaughtUp;
    }

    /** Sets {@link #portalsCaughtUp()}. */
    public LostPeriod portalsCaughtUp(boolean portalsCaughtUp) {
        this.portalsCaughtUp = portalsCaughtUp;
        return this;
    }

    /**
     * Whether online sales and the export of availability wait for them.
     */
    public boolean salesPaused() {
        return salesPaused;
    }

    /** Sets {@link #salesPaused()}. */
    public LostPeriod salesPaused(boolean salesPaused) {
        this.salesPaused = salesPaused;
        return this;
    }

    /**
     * The time of the last change that was kept.
     */
    public Instant startedAt() {
        return startedAt;
    }

    /** Sets {@link #startedAt()}. */
    public LostPeriod startedAt(Instant startedAt) {
        this.startedAt = startedAt;
        return this;
    }

    /**
     * The names of the portals that have not answered yet.
     */
    public List<String> unreadPortals() {
        return unreadPortals;
    }

    /** Sets {@link #unreadPortals()}. */
    public LostPeriod unreadPortals(List<String> unreadPortals) {
        this.unreadPortals = unreadPortals;
        return this;
    }
}
