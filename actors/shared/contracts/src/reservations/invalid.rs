//! Why a field of a request is invalid.

use domain::Currency;
use domain::party::PartyError;
use serde::{Deserialize, Serialize};

use super::TextField;

/// Why a field is invalid. This is a code, not text, because replies are stored and wording changes between
/// versions.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[rustfmt::skip] // One line for each variant.
pub enum InvalidField {
    /// The caller cannot own a reservation: it is a service acting for itself, or the bearer of a link.
    NoOwner,
    Party(PartyError),
    /// The nights, the taxes and the total of a quote do not match.
    OfferPrices,
    /// The bearer of a link cannot change the address to which links are sent.
    EmailByLink,
    /// Changes of the email address are limited, because each new address gets an email.
    TooManyEmails { max: u32 },
    /// Guests and partners pay the fee that the policy sets.
    FeeNotByHotel,
    KeepPrice,
    FeeOfHold,
    FeeCurrency {
        /// The currency of the reservation.
        currency: Currency,
    },
    /// See [`Currency::rounding_increment`].
    FeeIncrement { currency: Currency, increment: i64 },
    FeeRange {
        /// Minor units.
        paid: i64,
    },
    NegativePrice,
    ZeroPrice,
    NightsBackwards,
    TooManyNights { max: u32 },
    NightOutOfRange,
    TooManyHotels { max: u32 },
    HotelId,
    NoSuchTimeZone,
    RoomTypeIds,
    RoomTypeOfOther,
    TooManyRoomTypes { max: u32 },
    RoomTypeNames,
    RoomTypeReferences,
    /// An existing room type has this name.
    NameTaken,
    /// An existing room type has this reference.
    ReferenceTaken,
    RatePlans,
    TooManyRatePlans { max: u32 },
    RatePlanNames,
    RatePlanReferences,
    /// A test clock would be too far ahead.
    TestClockTooFar { days_max: u32 },
    /// The offer for a change of stay is from another hotel.
    OfferOfOtherHotel,
    /// The fee for a change of stay exceeds the price difference.
    FeeAboveDifference {
        /// Minor units.
        difference: i64,
    },
    /// A staff note is empty or too long.
    Note { chars_max: u32 },
    TooManyNotes { max: u32 },
    /// The language for the guest's emails and documents is invalid.
    Language,
    InvoiceName { chars_max: u32 },
    InvoiceAddress { chars_max: u32 },
    VatId { chars_max: u32 },
    /// The invoice address is already on a receipt, and receipts never change.
    InvoiceFixed,
    /// A hotel has too many tourist taxes, or one whose amount is not positive.
    TouristTaxes { max: u32 },
    /// The hotel has no such code, or it has expired or is used up.
    UnknownPromoCode,
    PromoCodeForOtherStays,
    UnknownExtra,
    ExtraQuantity { max: u32 },
    TooManyParts { max: u32 },
    OffersOfSeveralHotels,
    RoomsApart,
    ChooseRoom,
    OnlyRoom,
    GuestName { chars_max: u32 },
    /// A payment link needs an email address.
    NoEmail,
    RoomNumber { chars_max: u32 },
    RoomNumberTaken,
    TooManyNumberedRooms { max: u32 },
    UnknownRoomType,
    UnknownRatePlan,
    FirstNight,
    NightOver,
    Reason { chars_max: u32 },
    TooManyOutages { max: u32 },
    Description { chars_max: u32 },
    Amount { min: i64, max: i64, increment: i64 },
    Quantity { max: u32 },
    FolioFull,
    Country,
    Total,
    Paid,
    Commission,
    ExternalId { chars_max: u32 },
    NotArrived,
    TooManyReservations { max: u32 },
    Line { of: TextField, chars_max: u32 },
    CountryOf { of: TextField },
    InvoiceLine { number: u32 },
    TooManyInvoiceLines { max: u32 },
    TooManyInvoices { max: u32 },
    InvoicePaid { min: i64, max: i64 },
    RegisteredGuests { max: u32 },
    BirthDate,
    /// `person` counts from 1.
    RegisterLacks { person: u32, detail: super::PersonDetail },
    DayUse,
    DayUseFixed,
    CalendarEdits { max: u32 },
    /// A night is not part of a closure of the feed.
    NotClosed,
    ExternalDetails { charges_max: u32 },
    InvoiceChanged,
    InvoiceOutOfOrder,
    InvoiceWithoutReservation,
    OfferForNewBooking,
    LineReference { chars_max: u32 },
    FreeExtra,
    /// Only a tip or a gift voucher takes an amount.
    FixedPrice,
    /// A portal collects at most the charges that it covers.
    CollectedAboveCharges { max: i64 },
    LineNotMovable { number: u32 },
    LineInvoiced { number: u32 },
    /// The reservation has no such stay, or the hotel no such company.
    UnknownPayer,
    /// A company cannot be the payer of a reservation's payment or invoice.
    PayerIsCompany,
    ReturnUrl,
    UnknownCancellationPolicy,
    UnknownPaymentTerms,
    PaymentTermsAtHotel,
    DepositDate,
    OptionDate,
    OptionPaid,
    NotAnOption,
    NoUnpaidDeposit,
    /// The hotel does not offer bank transfer for these rooms, or a limit on unpaid bookings has been
    /// reached.
    NoTransfer,
    /// A block's code does not work once it is closed, replaced or released, and a cancelled block takes no bookings at all.
    BlockClosed,
    OutsideBlock,
    OfferOfOtherBlock,
    BlockName { chars_max: u32 },
    BlockRooms { nights_max: u32 },
    BlockRatePlan,
    BlockHasPickUps,
    CutOff,
    NoOrganiser,
    RoomingLines { max: u32 },
    /// A line of a rooming list has too many guests for its room.
    RoomTooSmall,
    AlreadyInBlock,
    /// An exported record is not valid for its kind.
    RecordChanged,
    /// An exported record refers to one that has not been imported.
    RecordOutOfOrder,
    /// An exported record belongs to another hotel, or its id or code is already in use.
    RecordConflict,
    /// The line is not an unreversed charge, or its payer or stay differs from that of the discount or
    /// refund.
    DiscountLine { number: u32 },
    /// The stay has fewer guests than the waiver, or that many no longer owe tourist tax.
    NothingToWaive,
    WaiverStay,
    /// A discount without lines needs a payer, because the nights have several and none is the booker.
    DiscountPayer,
    /// A company's debts are written off on its account.
    WriteOffOfCompany,
    AmountCurrency { currency: Currency },
    /// The books of an export cannot replace those of a hotel that has postings.
    BooksInUse,
    /// The export's current business day is more than a year ago, or in the future.
    BooksOutOfDate,
    /// Another reservation has this portal and number.
    PortalNumberTaken { booking: super::BookingNumber },
    /// See [`DeskTerms::portal`](super::DeskTerms::portal).
    PortalTerms,
    /// See [`Reservation::may_set_portal`](super::Reservation::may_set_portal).
    SourceFixed,
    /// It came from a feed or a file, so it cannot become a booking of the front desk.
    PortalRequired,
    /// See [`BlockDetails::guest_rooms_max`](super::BlockDetails::guest_rooms_max).
    TooManyBlockRooms { max: u32 },
    TooManyFaults { max: u32 },
}

impl InvalidField {
    /// The JSON pointer of the field, without the first slash.
    pub const fn field(self) -> &'static str {
        match self {
            Self::NoOwner => "owner",
            Self::Party(error) => error.field(),
            Self::OfferPrices | Self::OfferOfOtherHotel | Self::OfferForNewBooking => "offer",
            Self::EmailByLink | Self::TooManyEmails { .. } => "guest/email",
            Self::FeeNotByHotel
            | Self::FeeOfHold
            | Self::FeeAboveDifference { .. }
            | Self::FeeIncrement { .. }
            | Self::FeeRange { .. } => "fee",
            Self::FeeCurrency { .. } => "fee/currency",
            Self::KeepPrice => "keep_price",
            Self::NegativePrice => "prices",
            Self::ZeroPrice => "allow_zero_price",
            Self::NightsBackwards | Self::TooManyNights { .. } | Self::NightOutOfRange => "to",
            Self::TooManyHotels { .. } => "hotels",
            Self::HotelId => "id",
            Self::NoSuchTimeZone => "time_zone",
            Self::RoomTypeIds
            | Self::RoomTypeOfOther
            | Self::TooManyRoomTypes { .. }
            | Self::RoomTypeNames
            | Self::RoomTypeReferences => "room_types",
            Self::NameTaken => "name",
            Self::ReferenceTaken | Self::LineReference { .. } => "reference",
            Self::FreeExtra => "extra_id",
            Self::NothingToWaive => "exempt_persons",
            Self::WaiverStay => "stay_id",
            Self::AmountCurrency { .. } => "amount/currency",
            Self::LineNotMovable { .. } | Self::LineInvoiced { .. } | Self::DiscountLine { .. } => {
                "line_numbers"
            }
            Self::UnknownPayer | Self::PayerIsCompany | Self::DiscountPayer | Self::WriteOffOfCompany => {
                "payer"
            }
            Self::ReturnUrl => "return_url",
            Self::UnknownCancellationPolicy => "cancellation_policy",
            Self::UnknownPaymentTerms | Self::PaymentTermsAtHotel => "payment_terms_name",
            Self::DepositDate | Self::NoUnpaidDeposit => "deposit_due_on",
            Self::OptionDate | Self::OptionPaid | Self::NotAnOption => "option_until",
            Self::NoTransfer => "by_transfer",
            Self::RatePlans
            | Self::TooManyRatePlans { .. }
            | Self::RatePlanNames
            | Self::RatePlanReferences => "rate_plans",
            Self::TestClockTooFar { .. } => "now",
            Self::Note { .. } | Self::TooManyNotes { .. } => "text",
            Self::Language => "guest/language",
            Self::InvoiceName { .. } => "invoice_address/name",
            Self::InvoiceAddress { .. } => "invoice_address/address",
            Self::VatId { .. } => "invoice_address/vat_id",
            Self::InvoiceFixed => "invoice_address",
            Self::TouristTaxes { .. } => "tourist_taxes",
            Self::UnknownPromoCode | Self::PromoCodeForOtherStays => "promo_code",
            Self::TooManyParts { .. } | Self::OffersOfSeveralHotels | Self::RoomsApart => "stays",
            Self::ChooseRoom | Self::OnlyRoom => "stay_id",
            Self::GuestName { .. } => "guest_name",
            Self::NoEmail => "guest/email",
            Self::RoomNumber { .. } | Self::RoomNumberTaken | Self::TooManyNumberedRooms { .. } => "number",
            Self::UnknownRoomType => "room_type_id",
            Self::UnknownRatePlan => "rate_plan_id",
            Self::FirstNight | Self::NightOver | Self::TooManyOutages { .. } => "from",
            Self::Reason { .. } => "reason",
            Self::Description { .. } | Self::TooManyFaults { .. } | Self::FolioFull => "description",
            Self::Amount { .. } | Self::FixedPrice | Self::CollectedAboveCharges { .. } => "amount",
            Self::Quantity { .. } => "quantity",
            Self::Country => "guest/country",
            Self::Total => "total",
            Self::Commission => "commission",
            Self::Paid => "paid",
            Self::ExternalId { .. } => "reference",
            Self::PortalNumberTaken { .. } => "external_id",
            Self::PortalTerms | Self::SourceFixed | Self::PortalRequired => "portal",
            Self::NotArrived => "status",
            Self::TooManyReservations { .. } => "items",
            Self::Line { of, .. } | Self::CountryOf { of } => of.pointer(),
            Self::InvoiceLine { .. } | Self::TooManyInvoiceLines { .. } | Self::TooManyInvoices { .. } => {
                "line_numbers"
            }
            Self::InvoicePaid { .. } => "prepaid_amount",
            Self::InvoiceChanged | Self::InvoiceOutOfOrder | Self::InvoiceWithoutReservation => "original",
            Self::RegisteredGuests { .. } | Self::BirthDate | Self::RegisterLacks { .. } => "people",
            Self::DayUse => "day_use",
            Self::DayUseFixed => "offer",
            Self::CalendarEdits { .. } => "room_types",
            Self::NotClosed => "to",
            Self::ExternalDetails { .. } => "charges",
            Self::UnknownExtra | Self::ExtraQuantity { .. } => "extras",
            Self::BlockClosed => "promo_code",
            Self::OutsideBlock => "check_in",
            Self::OfferOfOtherBlock | Self::TooManyBlockRooms { .. } => "offer",
            Self::BlockName { .. } | Self::AlreadyInBlock => "name",
            Self::BlockRooms { .. } | Self::BlockRatePlan => "allotments",
            Self::BlockHasPickUps => "status",
            Self::CutOff => "cut_off",
            Self::NoOrganiser => "company_pays",
            Self::RoomingLines { .. } => "csv",
            Self::RoomTooSmall => "guests",
            Self::RecordChanged
            | Self::RecordOutOfOrder
            | Self::RecordConflict
            | Self::BooksInUse
            | Self::BooksOutOfDate => "original",
        }
    }
}

impl From<PartyError> for InvalidField {
    fn from(error: PartyError) -> Self {
        Self::Party(error)
    }
}
