//! Why a field of a request is invalid.

use domain::party::PartyError;
use domain::{Currency, Money};
use serde::{Deserialize, Serialize};

use super::TextField;
use crate::Explain;

/// Why a field is invalid. This is a code, not text, because replies are stored and wording changes between
/// versions.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, derive_more::From, Explain)]
#[rustfmt::skip] // One line for each variant.
pub enum InvalidField {
    /// The caller cannot own a reservation: it is a service acting for itself, or the bearer of a link.
    #[refusal("invalid-no-owner", field = "owner")]
    NoOwner,
    #[refusal(value)]
    #[from]
    Party(PartyError),
    /// The nights, the taxes and the total of a quote do not match.
    #[refusal("invalid-offer-prices", field = "offer")]
    OfferPrices,
    /// The bearer of a link cannot change the address to which links are sent.
    #[refusal("invalid-email-by-link", field = "guest/email")]
    EmailByLink,
    /// Changes of the email address are limited, because each new address gets an email.
    #[refusal("invalid-too-many-emails", max, field = "guest/email")]
    TooManyEmails { max: u32 },
    /// Guests and partners pay the fee that the policy sets.
    #[refusal("invalid-fee-not-by-hotel", field = "fee")]
    FeeNotByHotel,
    #[refusal("invalid-keep-price", field = "keep_price")]
    KeepPrice,
    #[refusal("invalid-fee-of-hold", field = "fee")]
    FeeOfHold,
    #[refusal("invalid-fee-currency", currency, field = "fee/currency")]
    FeeCurrency {
        /// The currency of the reservation.
        currency: Currency,
    },
    /// See [`Currency::rounding_increment`].
    #[refusal("invalid-increment", step = Money::new(*increment, *currency), field = "fee")]
    FeeIncrement { currency: Currency, increment: i64 },
    #[refusal("invalid-fee-range", max = paid, field = "fee")]
    FeeRange {
        /// [`Reservation::fee_max`](super::Reservation::fee_max).
        paid: i64,
    },
    #[refusal("invalid-negative-price", field = "prices")]
    NegativePrice,
    #[refusal("invalid-zero-price", field = "allow_zero_price")]
    ZeroPrice,
    #[refusal("invalid-nights-backwards", field = "to")]
    NightsBackwards,
    #[refusal("invalid-too-many-nights", max, field = "to")]
    TooManyNights { max: u32 },
    #[refusal("invalid-night-out-of-range", field = "to")]
    NightOutOfRange,
    #[refusal("invalid-too-many-hotels", max, field = "hotels")]
    TooManyHotels { max: u32 },
    #[refusal("invalid-hotel-id", field = "id")]
    HotelId,
    #[refusal("invalid-no-such-time-zone", field = "time_zone")]
    NoSuchTimeZone,
    #[refusal("invalid-room-type-ids", field = "room_types")]
    RoomTypeIds,
    #[refusal("invalid-unknown-room-type", field = "room_types")]
    RoomTypeOfOther,
    #[refusal("invalid-too-many-room-types", max, field = "room_types")]
    TooManyRoomTypes { max: u32 },
    #[refusal("invalid-room-type-name-taken", field = "room_types")]
    RoomTypeNames,
    #[refusal("invalid-room-type-reference-taken", field = "room_types")]
    RoomTypeReferences,
    /// An existing room type has this name.
    #[refusal("invalid-room-type-name-taken", field = "name")]
    NameTaken,
    /// An existing room type has this reference.
    #[refusal("invalid-room-type-reference-taken", field = "reference")]
    ReferenceTaken,
    #[refusal("invalid-rate-plans", field = "rate_plans")]
    RatePlans,
    #[refusal("invalid-too-many-rate-plans", max, field = "rate_plans")]
    TooManyRatePlans { max: u32 },
    #[refusal("invalid-rate-plan-name-taken", field = "rate_plans")]
    RatePlanNames,
    #[refusal("invalid-rate-plan-reference-taken", field = "rate_plans")]
    RatePlanReferences,
    /// A test clock would be too far ahead.
    #[refusal("invalid-test-clock-too-far", max = days_max, field = "now")]
    TestClockTooFar { days_max: u32 },
    /// The offer for a change of stay is from another hotel.
    #[refusal("invalid-offer-of-other-hotel", field = "offer")]
    OfferOfOtherHotel,
    /// The fee for a change of stay exceeds the price difference.
    #[refusal("invalid-fee-above-difference", max = difference, field = "fee")]
    FeeAboveDifference {
        /// Minor units.
        difference: i64,
    },
    /// A staff note is empty or too long.
    #[refusal("invalid-note", max = chars_max, field = "text")]
    Note { chars_max: u32 },
    #[refusal("invalid-too-many-notes", max, field = "text")]
    TooManyNotes { max: u32 },
    /// The language for the guest's emails and documents is invalid.
    #[refusal("invalid-language", field = "guest/language")]
    Language,
    #[refusal("invalid-invoice-name", max = chars_max, field = "invoice_address/name")]
    InvoiceName { chars_max: u32 },
    #[refusal("invalid-invoice-address", max = chars_max, field = "invoice_address/address")]
    InvoiceAddress { chars_max: u32 },
    #[refusal("invalid-vat-id", max = chars_max, field = "invoice_address/vat_id")]
    VatId { chars_max: u32 },
    /// The invoice address is already on a receipt, and receipts never change.
    #[refusal("invalid-invoice-fixed", field = "invoice_address")]
    InvoiceFixed,
    /// A hotel has too many tourist taxes, or one whose amount is not positive.
    #[refusal("invalid-tourist-taxes", max, field = "tourist_taxes")]
    TouristTaxes { max: u32 },
    /// The hotel has no such code, or it has expired or is used up.
    #[refusal("invalid-promo-code", field = "promo_code")]
    UnknownPromoCode,
    #[refusal("invalid-promo-code-stay", field = "promo_code")]
    PromoCodeForOtherStays,
    #[refusal("invalid-unknown-extra", field = "extras")]
    UnknownExtra,
    #[refusal("invalid-extra-quantity", max, field = "extras")]
    ExtraQuantity { max: u32 },
    #[refusal("invalid-too-many-parts", max, field = "stays")]
    TooManyParts { max: u32 },
    #[refusal("invalid-offers-of-several-hotels", field = "stays")]
    OffersOfSeveralHotels,
    #[refusal("invalid-rooms-apart", field = "stays")]
    RoomsApart,
    #[refusal("invalid-choose-room", field = "stay_id")]
    ChooseRoom,
    #[refusal("invalid-only-room", field = "stay_id")]
    OnlyRoom,
    #[refusal("invalid-name-long", max = chars_max, field = "guest_name")]
    GuestName { chars_max: u32 },
    /// A payment link needs an email address.
    #[refusal("invalid-no-email", field = "guest/email")]
    NoEmail,
    #[refusal("invalid-room-number", max = chars_max, field = "number")]
    RoomNumber { chars_max: u32 },
    #[refusal("invalid-room-number-taken", field = "number")]
    RoomNumberTaken,
    #[refusal("invalid-too-many-numbered-rooms", max, field = "number")]
    TooManyNumberedRooms { max: u32 },
    #[refusal("invalid-unknown-room-type", field = "room_type_id")]
    UnknownRoomType,
    #[refusal("refused-no-such-rate-plan", field = "rate_plan_id")]
    UnknownRatePlan,
    #[refusal("invalid-first-night", field = "from")]
    FirstNight,
    #[refusal("invalid-night-over", field = "from")]
    NightOver,
    #[refusal("invalid-reason", max = chars_max, field = "reason")]
    Reason { chars_max: u32 },
    #[refusal("invalid-too-many-outages", max, field = "from")]
    TooManyOutages { max: u32 },
    #[refusal("invalid-description", max = chars_max, field = "description")]
    Description { chars_max: u32 },
    #[refusal("invalid-amount", min, max, increment, field = "amount")]
    Amount { min: i64, max: i64, increment: i64 },
    #[refusal("invalid-quantity", max, field = "quantity")]
    Quantity { max: u32 },
    #[refusal("invalid-folio-full", field = "description")]
    FolioFull,
    #[refusal("invalid-country", field = "guest/country")]
    Country,
    #[refusal("invalid-total", field = "total")]
    Total,
    #[refusal("invalid-paid", field = "paid")]
    Paid,
    #[refusal("invalid-commission", field = "commission")]
    Commission,
    #[refusal("invalid-external-id", max = chars_max, field = "reference")]
    ExternalId { chars_max: u32 },
    #[refusal("invalid-not-arrived", field = "status")]
    NotArrived,
    #[refusal("invalid-too-many-reservations", max, field = "items")]
    TooManyReservations { max: u32 },
    #[refusal("invalid-line", max = chars_max, field = of.pointer())]
    Line { of: TextField, chars_max: u32 },
    #[refusal("invalid-country", field = of.pointer())]
    CountryOf { of: TextField },
    #[refusal("invalid-invoice-line", number, field = "line_numbers")]
    InvoiceLine { number: u32 },
    #[refusal("invalid-too-many-invoice-lines", max, field = "line_numbers")]
    TooManyInvoiceLines { max: u32 },
    #[refusal("invalid-too-many-invoices", max, field = "line_numbers")]
    TooManyInvoices { max: u32 },
    #[refusal("invalid-invoice-paid", min, max, field = "prepaid_amount")]
    InvoicePaid { min: i64, max: i64 },
    #[refusal("invalid-registered-guests", max, field = "people")]
    RegisteredGuests { max: u32 },
    #[refusal("invalid-birth-date", field = "people")]
    BirthDate,
    /// `person` counts from 1.
    #[refusal("invalid-register-lacks", person, path = detail.path(), field = "people")]
    RegisterLacks { person: u32, detail: super::PersonDetail },
    #[refusal("invalid-day-use", field = "day_use")]
    DayUse,
    #[refusal("invalid-day-use-fixed", field = "offer")]
    DayUseFixed,
    #[refusal("invalid-calendar-edits", max, field = "room_types")]
    CalendarEdits { max: u32 },
    /// A night is not part of a closure of the feed.
    #[refusal("invalid-not-closed", field = "to")]
    NotClosed,
    #[refusal("invalid-external-details", max = charges_max, field = "charges")]
    ExternalDetails { charges_max: u32 },
    #[refusal("invalid-invoice-changed", field = "original")]
    InvoiceChanged,
    #[refusal("invalid-invoice-out-of-order", field = "original")]
    InvoiceOutOfOrder,
    #[refusal("invalid-invoice-without-reservation", field = "original")]
    InvoiceWithoutReservation,
    #[refusal("invalid-offer-for-new-booking", field = "offer")]
    OfferForNewBooking,
    #[refusal("invalid-line-reference", max = chars_max, field = "reference")]
    LineReference { chars_max: u32 },
    #[refusal("invalid-free-extra", field = "extra_id")]
    FreeExtra,
    /// Only a tip or a gift voucher takes an amount.
    #[refusal("invalid-fixed-price", field = "amount")]
    FixedPrice,
    /// A portal collects at most the charges that it covers.
    #[refusal("invalid-collected-above-charges", max, field = "amount")]
    CollectedAboveCharges { max: i64 },
    #[refusal("invalid-line-not-movable", number, field = "line_numbers")]
    LineNotMovable { number: u32 },
    #[refusal("invalid-line-invoiced", number, field = "line_numbers")]
    LineInvoiced { number: u32 },
    /// The reservation has no such stay, or the hotel no such company.
    #[refusal("invalid-unknown-payer", field = "payer")]
    UnknownPayer,
    /// A company cannot be the payer of a reservation's payment or invoice.
    #[refusal("invalid-payer-is-company", field = "payer")]
    PayerIsCompany,
    #[refusal("invalid-return-url", field = "return_url")]
    ReturnUrl,
    #[refusal("invalid-unknown-terms", field = "cancellation_policy")]
    UnknownCancellationPolicy,
    #[refusal("invalid-unknown-terms", field = "payment_terms_name")]
    UnknownPaymentTerms,
    #[refusal("invalid-terms-at-hotel", field = "payment_terms_name")]
    PaymentTermsAtHotel,
    #[refusal("invalid-deadline", field = "deposit_due_on")]
    DepositDate,
    #[refusal("invalid-deadline", field = "option_until")]
    OptionDate,
    #[refusal("invalid-option-paid", field = "option_until")]
    OptionPaid,
    #[refusal("invalid-not-an-option", field = "option_until")]
    NotAnOption,
    #[refusal("invalid-no-unpaid-deposit", field = "deposit_due_on")]
    NoUnpaidDeposit,
    /// The hotel does not offer bank transfer for these rooms, or a limit on unpaid bookings has been
    /// reached.
    #[refusal("invalid-no-transfer", field = "by_transfer")]
    NoTransfer,
    /// A block's code does not work once it is closed, replaced or released, and a cancelled block takes no bookings at all.
    #[refusal("invalid-block-closed", field = "promo_code")]
    BlockClosed,
    #[refusal("invalid-outside-block", field = "check_in")]
    OutsideBlock,
    #[refusal("invalid-offer-of-other-block", field = "offer")]
    OfferOfOtherBlock,
    #[refusal("invalid-name-long", max = chars_max, field = "name")]
    BlockName { chars_max: u32 },
    #[refusal("invalid-block-rooms", nights = nights_max, field = "allotments")]
    BlockRooms { nights_max: u32 },
    #[refusal("refused-no-such-rate-plan", field = "allotments")]
    BlockRatePlan,
    #[refusal("invalid-block-has-pick-ups", field = "status")]
    BlockHasPickUps,
    #[refusal("invalid-cut-off", field = "cut_off")]
    CutOff,
    #[refusal("invalid-no-organiser", field = "company_pays")]
    NoOrganiser,
    #[refusal("invalid-rooming-lines", max, field = "csv")]
    RoomingLines { max: u32 },
    /// A line of a rooming list has too many guests for its room.
    #[refusal("invalid-room-too-small", field = "guests")]
    RoomTooSmall,
    #[refusal("invalid-already-in-block", field = "name")]
    AlreadyInBlock,
    /// An exported record is not valid for its kind.
    #[refusal("invalid-record-changed", field = "original")]
    RecordChanged,
    /// An exported record refers to one that has not been imported.
    #[refusal("invalid-record-out-of-order", field = "original")]
    RecordOutOfOrder,
    /// An exported record belongs to another hotel, or its id or code is already in use.
    #[refusal("invalid-record-conflict", field = "original")]
    RecordConflict,
    /// The line is not an unreversed charge, or its payer or stay differs from that of the discount or
    /// refund.
    #[refusal("invalid-discount-line", number, field = "line_numbers")]
    DiscountLine { number: u32 },
    /// The stay has fewer guests than the waiver, or that many no longer owe tourist tax.
    #[refusal("invalid-nothing-to-waive", field = "exempt_persons")]
    NothingToWaive,
    #[refusal("invalid-waiver-stay", field = "stay_id")]
    WaiverStay,
    /// A discount without lines needs a payer, because the nights have several and none is the booker.
    #[refusal("invalid-discount-payer", field = "payer")]
    DiscountPayer,
    /// A company's debts are written off on its account.
    #[refusal("invalid-write-off-of-company", field = "payer")]
    WriteOffOfCompany,
    #[refusal("invalid-fee-currency", currency, field = "amount/currency")]
    AmountCurrency { currency: Currency },
    /// The books of an export cannot replace those of a hotel that has postings.
    #[refusal("invalid-books-in-use", field = "original")]
    BooksInUse,
    /// The export's current business day is more than a year ago, or in the future.
    #[refusal("invalid-books-out-of-date", field = "original")]
    BooksOutOfDate,
    /// Another reservation has this portal and number.
    #[refusal("invalid-portal-number-taken", number = booking.to_string(), field = "external_id")]
    PortalNumberTaken { booking: super::BookingNumber },
    /// See [`DeskTerms::portal`](super::DeskTerms::portal).
    #[refusal("invalid-portal-terms", field = "portal")]
    PortalTerms,
    /// See [`Reservation::may_set_portal`](super::Reservation::may_set_portal).
    #[refusal("invalid-source-fixed", field = "portal")]
    SourceFixed,
    /// It came from a feed or a file, so it cannot become a booking of the front desk.
    #[refusal("invalid-portal-required", field = "portal")]
    PortalRequired,
    /// See [`BlockDetails::guest_rooms_max`](super::BlockDetails::guest_rooms_max).
    #[refusal("invalid-many-block-rooms", rooms = max, field = "offer")]
    TooManyBlockRooms { max: u32 },
    #[refusal("invalid-too-many-faults", max, field = "description")]
    TooManyFaults { max: u32 },
}

impl InvalidField {
    /// Whether a reservation in a batch has this field within its `stays`.
    pub(super) fn is_of_stay(self) -> bool {
        matches!(self.field(), "room_type_id" | "rate_plan_id" | "total" | "guests" | "children" | "to")
    }
}
