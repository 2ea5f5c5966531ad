//! The problem types of the API of `reservations`.

protocol::problems! {
    /// Not enough rooms are left on a night.
    SOLD_OUT = "sold-out", "No rooms are left for this stay", 409;
    /// A night is closed for sale.
    STOP_SELL = "stop-sell", "The hotel does not sell these rooms for this stay", 409;
    /// The hotel does not accept this arrival, departure or length of stay.
    RESTRICTED = "stay-restricted", "The hotel does not accept this arrival, departure or length of stay", 409;
    /// The hotel, room type or rate plan is off sale.
    INACTIVE = "inactive", "This is no longer on sale", 409;
    /// The quote has expired.
    OFFER_EXPIRED = "offer-expired", "The offer has expired", 410;
    /// The limit of unpaid reservations is reached.
    TOO_MANY_HOLDS = "too-many-holds", "Too many unpaid reservations", 409;
    /// The limit of enquiries that wait at a hotel is reached.
    TOO_MANY_ENQUIRIES = "too-many-enquiries", "Too many enquiries wait for an answer", 409;
    /// The status does not allow the action.
    WRONG_STATUS = "wrong-status", "The reservation's status does not allow this", 409;
    /// The date does not allow the action.
    WRONG_DAY = "wrong-day", "Not possible on this day", 409;
    /// The guest has stayed for nights that are not on the folio.
    OVERSTAYED = "overstayed", "The guest has stayed past the departure", 409;
    /// The reservation is not held, or a payment is open.
    NOT_PAYABLE = "not-payable", "The reservation cannot be paid now", 409;
    /// The reference is in use.
    REFERENCE_TAKEN = "reference-taken", "A hotel with this reference already exists", 409;
    /// The inventory would be less than the rooms held and sold.
    INVENTORY_BELOW_TAKEN = "inventory-below-taken", "The inventory would be below the rooms held and sold", 409;
    /// The check-in day is over or, for the hotel, the stay.
    CANCELLATION_CLOSED = "cancellation-closed", "The reservation can no longer be cancelled", 409;
    /// The rate plan or the date does not allow the change of the stay.
    CHANGE_CLOSED = "change-closed", "The stay can no longer be changed in this way", 409;
    /// The currency of a hotel changes only while it has no prices and no reservations in the old one.
    CURRENCY_IN_USE = "currency-in-use", "The hotel has prices or reservations in its currency", 409;
    /// The secret link was replaced or turned off.
    LINK_REPLACED = "link-replaced", "The link is no longer valid", 410;
    /// Test clocks need the sandbox bank.
    SANDBOX_ONLY = "sandbox-only", "Only available with the sandbox bank", 409;
    /// A hotel has at most one test clock.
    TEST_CLOCK_EXISTS = "test-clock-exists", "The hotel already has a test clock", 409;
    /// A later change of the calendar concerns the same nights.
    CHANGED_LATER = "changed-later", "A later change affects the same nights", 409;
    /// After an outage, documents wait until staff has said whether data is missing.
    LOST_PERIOD_OPEN = "lost-period-open", "The lost period has to be answered first", 409;
    /// A stay has one review, which cannot be changed.
    ALREADY_REVIEWED = "already-reviewed", "The stay already has a different review", 409;
    /// A hold is confirmed by a payment or a saved card only.
    PAYMENT_REQUIRED = "payment-required", "The reservation needs a payment or a card", 409;
    /// A guest who pays nothing in advance proves an email address.
    EMAIL_CODE_REQUIRED = "email-code-required", "The guest's email address has to be confirmed", 409;
    /// An anonymised reservation takes no new personal data.
    GUEST_ERASED = "guest-erased", "The guest's data has been erased", 409;
    /// Another stay has the room, or it is out of order.
    ROOM_TAKEN = "room-taken", "The room is not free", 409;
    /// A reference names one line of a folio.
    LINE_REFERENCE_TAKEN = "line-reference-taken", "Another folio line has this reference", 409;
    /// Only lines that staff has posted can be reversed.
    NOT_REVERSIBLE = "not-reversible", "This folio line cannot be reversed", 409;
    /// Only standing nights, extras, incidentals and fees that are on no invoice can be split.
    NOT_SPLITTABLE = "not-splittable", "This folio line cannot be split", 409;
    /// The reservation was never confirmed, was cancelled elsewhere, or its stay is over.
    NOT_REINSTATABLE = "not-reinstatable", "This reservation cannot be reinstated", 409;
    /// The charges, the hotel or the document do not allow it.
    NOT_INVOICEABLE = "not-invoiceable", "This invoice or credit note cannot be issued", 409;
}
