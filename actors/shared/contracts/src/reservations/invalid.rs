//! Why a field of a request is invalid.

use domain::Currency;
use domain::party::PartyError;
use serde::{Deserialize, Serialize};

use super::TextField;

/// Why a field is invalid: a code, because replies are stored and versions of the program word them differently.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum InvalidField {
    /// The caller is a service in its own name, or the bearer of a link.
    #[error("a reservation needs an owner: a user, a guest session or a client")]
    NoOwner,
    #[error(transparent)]
    Party(PartyError),
    /// The nights, the taxes and the total of a quote do not match.
    #[error("its prices do not add up")]
    OfferPrices,
    /// The bearer of a link cannot change the address to which links are sent.
    #[error("the email address cannot be changed through the booking's link: contact the hotel")]
    EmailByLink,
    /// Each new address gets a mail.
    #[error("the email address can be changed at most {max} times")]
    TooManyEmails { max: u32 },
    /// Guests and partners pay the fee that the policy sets.
    #[error("only the hotel may set the cancellation fee")]
    FeeNotByHotel,
    #[error("only the hotel may keep the price, of a confirmed reservation, and not together with `penalty`")]
    KeepPrice,
    #[error("nothing has been paid yet: a hold is cancelled free of charge")]
    FeeOfHold,
    #[error("the reservation is in {currency}")]
    FeeCurrency {
        /// The currency of the reservation.
        currency: Currency,
    },
    /// See [`Currency::rounding_increment`].
    #[error("amounts in {currency} must be a multiple of {increment} minor units")]
    FeeIncrement { currency: Currency, increment: i64 },
    #[error("between 0 and {paid}, the amount paid")]
    FeeRange {
        /// Minor units.
        paid: i64,
    },
    #[error("a price must not be negative")]
    NegativePrice,
    #[error("the last night must not be before the first")]
    NightsBackwards,
    #[error("at most {max} nights at a time")]
    TooManyNights { max: u32 },
    #[error("a night between 1970 and 2100")]
    NightOutOfRange,
    #[error("at most {max} at a time")]
    TooManyHotels { max: u32 },
    #[error("not the id of this reference")]
    HotelId,
    #[error("no such time zone")]
    NoSuchTimeZone,
    #[error("an id is a duplicate or belongs to another hotel")]
    RoomTypeIds,
    #[error("a room type of another hotel")]
    RoomTypeOfOther,
    #[error("at most {max} room types on sale")]
    TooManyRoomTypes { max: u32 },
    #[error("two room types on sale have the same name")]
    RoomTypeNames,
    #[error("two room types have the same reference")]
    RoomTypeReferences,
    /// Of a room type that is added.
    #[error("another room type of the property that is on sale has this name")]
    NameTaken,
    /// Of a room type that is added.
    #[error("another room type of the property has this reference")]
    ReferenceTaken,
    #[error("an id is a duplicate or an amount is negative")]
    RatePlans,
    #[error("at most {max} rate plans on sale")]
    TooManyRatePlans { max: u32 },
    #[error("two rate plans on sale have the same name")]
    RatePlanNames,
    #[error("two rate plans have the same reference")]
    RatePlanReferences,
    /// The time of a test clock.
    #[error("at most {days_max} days after the server's time")]
    TestClockTooFar { days_max: u32 },
    /// Of a change of the stay.
    #[error("an offer of another hotel")]
    OfferOfOtherHotel,
    /// Of a change of the stay.
    #[error("between 0 and {difference}, the amount by which the new stay costs less")]
    FeeAboveDifference {
        /// Minor units.
        difference: i64,
    },
    /// Of a note of staff.
    #[error("1 to {chars_max} characters")]
    Note { chars_max: u32 },
    #[error("at most {max} notes")]
    TooManyNotes { max: u32 },
    /// Of the guest's mails and documents.
    #[error("a language tag such as `ja` or `en-US`")]
    Language,
    /// Not sent any more: a [`domain::TimeOfDay`] is always valid.
    #[error("a time of day such as 22:30")]
    ArrivalTime,
    #[error("the company or person, 1 to {chars_max} characters")]
    InvoiceName { chars_max: u32 },
    #[error("street, city and country, 1 to {chars_max} characters")]
    InvoiceAddress { chars_max: u32 },
    #[error("1 to {chars_max} characters, or no id at all")]
    VatId { chars_max: u32 },
    /// The receipt has the address, and is never changed.
    #[error("it cannot be changed once a payment has started: ask the hotel for an invoice")]
    InvoiceFixed,
    /// Of a hotel.
    #[error("at most {max}, each with an amount above 0")]
    TouristTaxes { max: u32 },
    /// The hotel has no such code, or it has expired or is used up.
    #[error("not a valid promotion code at this hotel")]
    UnknownPromoCode,
    #[error("the promotion code is not valid for these dates or this length of stay")]
    PromoCodeForOtherStays,
    #[error("an extra is listed twice, or is not sold by this hotel")]
    UnknownExtra,
    #[error("at most {max} of this extra")]
    ExtraQuantity { max: u32 },
    #[error("1 to {max} offers can be booked together")]
    TooManyParts { max: u32 },
    #[error("all offers have to be of the same hotel, and in its present currency")]
    OffersOfSeveralHotels,
    #[error(
        "the rooms of one reservation have to form one stay of at most {} nights, with a room in each night",
        domain::StayDates::NIGHTS_MAX
    )]
    RoomsApart,
    #[error("the reservation has different rooms: name the stay whose room, guests or dates change")]
    ChooseRoom,
    #[error("this is the only room: cancel the reservation")]
    OnlyRoom,
    #[error("a name of 1 to {chars_max} characters, for a room of the reservation")]
    GuestName { chars_max: u32 },
    /// A payment link needs it.
    #[error("the guest has no email address: add one first")]
    NoEmail,
    #[error("a room number has 1 to {chars_max} characters")]
    RoomNumber { chars_max: u32 },
    #[error("another room has this number")]
    RoomNumberTaken,
    #[error("a hotel can have at most {max} numbered rooms")]
    TooManyNumberedRooms { max: u32 },
    #[error("not a room type of this hotel")]
    UnknownRoomType,
    #[error("the room type has no such rate plan")]
    UnknownRatePlan,
    #[error("not a room of this room type")]
    UnknownRoom,
    #[error("the first night must be one of the stay, and must not be over")]
    FirstNight,
    #[error("this night is over")]
    NightOver,
    #[error("a reason has 1 to {chars_max} characters")]
    Reason { chars_max: u32 },
    #[error("a room can be out of order in at most {max} future periods")]
    TooManyOutages { max: u32 },
    #[error("a description has 1 to {chars_max} characters")]
    Description { chars_max: u32 },
    #[error("the amount must be from {min} to {max} minor units, in steps of {increment}")]
    Amount { min: i64, max: i64, increment: i64 },
    #[error("the quantity must be from 1 to {max}")]
    Quantity { max: u32 },
    #[error("the folio is full")]
    FolioFull,
    #[error("a country code such as `DE`")]
    Country,
    #[error("the amount must not be negative, and must cover the tourist tax in the price")]
    Total,
    #[error("the amount paid must be between 0 and the total")]
    Paid,
    #[error("a commission must not be negative")]
    Commission,
    #[error("an id has 1 to {chars_max} characters")]
    ExternalId { chars_max: u32 },
    #[error("a guest cannot have checked in or out before the check-in date")]
    NotArrived,
    #[error("at most {max} reservations at a time")]
    TooManyReservations { max: u32 },
    #[error("one line of 1 to {chars_max} characters")]
    Line { of: TextField, chars_max: u32 },
    #[error("a country code such as `DE`")]
    CountryOf { of: TextField },
    #[error("line {number} of the folio is no charge, or was reversed, or is on an invoice already")]
    InvoiceLine { number: u32 },
    #[error("an invoice has at most {max} different charges: choose some of the folio's lines")]
    TooManyInvoiceLines { max: u32 },
    #[error("a reservation has at most {max} invoices")]
    TooManyInvoices { max: u32 },
    #[error("the amount paid must be from {min} to {max} minor units")]
    InvoicePaid { min: i64, max: i64 },
    #[error("1 to {max} guests, as many as are booked")]
    RegisteredGuests { max: u32 },
    #[error("a date of birth must be in the past")]
    BirthDate,
    #[error("day use needs an offer for one night without extras, and payment at the hotel")]
    DayUse,
    #[error("a day use cannot be changed: cancel it, and book again")]
    DayUseFixed,
    #[error("1 to {max} changes at a time")]
    CalendarEdits { max: u32 },
    #[error("a hotel can have at most {max} feeds")]
    TooManyFeeds { max: u32 },
    #[error("at most {charges_max} charges and {notes_max} notes, each with a valid text and amount")]
    ExternalDetails { charges_max: u32, notes_max: u32 },
    #[error("the document was changed after its issue")]
    InvoiceChanged,
    #[error("the document does not follow the last invoice of this property")]
    InvoiceOutOfOrder,
    #[error("the document's reservation is not here: import the reservations first")]
    InvoiceWithoutReservation,
    #[error(
        "a cancellation fee applies, so the booked nights cannot earn its discount: list the offers for this reservation"
    )]
    OfferForNewBooking,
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
            | Self::FeeRange { .. } => "penalty",
            Self::FeeCurrency { .. } => "penalty/currency",
            Self::KeepPrice => "keep_price",
            Self::NegativePrice => "prices",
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
            Self::ReferenceTaken => "reference",
            Self::RatePlans
            | Self::TooManyRatePlans { .. }
            | Self::RatePlanNames
            | Self::RatePlanReferences => "rate_plans",
            Self::TestClockTooFar { .. } => "now",
            Self::Note { .. } | Self::TooManyNotes { .. } => "text",
            Self::Language => "guest/language",
            Self::ArrivalTime => "arrival_time",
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
            Self::UnknownRoom => "room_id",
            Self::FirstNight | Self::NightOver | Self::TooManyOutages { .. } => "from",
            Self::Reason { .. } => "reason",
            Self::Description { .. } | Self::FolioFull => "description",
            Self::Amount { .. } => "amount",
            Self::Quantity { .. } => "quantity",
            Self::Country => "guest/country",
            Self::Total => "total",
            Self::Commission => "commission",
            Self::Paid => "paid",
            Self::ExternalId { .. } => "reference",
            Self::NotArrived => "status",
            Self::TooManyReservations { .. } => "items",
            Self::Line { of, .. } | Self::CountryOf { of } => of.pointer(),
            Self::InvoiceLine { .. } | Self::TooManyInvoiceLines { .. } | Self::TooManyInvoices { .. } => {
                "lines"
            }
            Self::InvoicePaid { .. } => "paid",
            Self::InvoiceChanged | Self::InvoiceOutOfOrder | Self::InvoiceWithoutReservation => "original",
            Self::RegisteredGuests { .. } | Self::BirthDate => "guests",
            Self::DayUse => "day_use",
            Self::DayUseFixed => "offer",
            Self::CalendarEdits { .. } => "room_types",
            Self::TooManyFeeds { .. } => "url",
            Self::ExternalDetails { .. } => "charges",
            Self::UnknownExtra | Self::ExtraQuantity { .. } => "extras",
        }
    }
}

impl From<PartyError> for InvalidField {
    fn from(error: PartyError) -> Self {
        Self::Party(error)
    }
}
