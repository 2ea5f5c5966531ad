//! The codes of the refusals of `reservations`.

use contracts::payments::NotPayable;
use contracts::reservations::{
    CASH_REASON_CHARS_MAX, CancelledBy, CashRefusal, CurrencyUse, EnquiryRefusal, InvalidField, MESSAGES_MAX,
    MessageRefusal, NotReinstatable, REINSTATEMENTS_MAX, Refusal, Restriction, SALE_LINES_MAX, SaleRefusal,
};
use domain::party::{PartyError, ROOMS_MAX};
use domain::{Money, StayDates, StayError};
use input::Code;
use language::Locale;

use crate::Coded;
use crate::variable::code;

impl Coded for Refusal {
    fn code(&self, locale: Locale) -> Code {
        match self {
            Self::NoSuchReservation | Self::NotPayable(NotPayable::NoSuchReservation) => {
                Code::new("refused-no-such-reservation")
            }
            Self::NoSuchHotel => Code::new("refused-no-such-hotel"),
            Self::NoSuchRoomType => Code::new("refused-no-such-room-type"),
            Self::NoSuchRatePlan => Code::new("refused-no-such-rate-plan"),
            Self::SoldOut { night: date } => code!(locale, "refused-sold-out", date),
            Self::StopSell { night: date } => code!(locale, "refused-stop-sell", date),
            Self::Inactive => Code::new("refused-inactive"),
            Self::OfferExpired => Code::new("refused-offer-expired"),
            Self::InThePast { today } => code!(locale, "refused-past", today),
            Self::BeyondHorizon { last: date } => code!(locale, "refused-horizon", date),
            Self::TooManyHolds { limit } => code!(locale, "refused-holds", limit),
            Self::UnusuallyLarge { .. } => Code::new("refused-unusually-large"),
            Self::Invalid(why) | Self::InvalidItem { why, .. } => why.code(locale),
            Self::InvalidReview(why) => why.code(locale),
            Self::Changed => Code::new("refused-changed"),
            Self::WrongStayStatus { status } => {
                code!(locale, "refused-wrong-stay-status", status = status.as_str())
            }
            Self::WrongStatus { status } => code!(locale, "refused-wrong-status", status = status.as_str()),
            Self::WrongDay { .. } => Code::new("refused-wrong-day"),
            Self::OutsideHours { from: time, until: Some(until) } => {
                code!(locale, "refused-outside-hours", time, until)
            }
            Self::OutsideHours { from: time, until: None } => code!(locale, "refused-too-early", time),
            Self::NotPayable(NotPayable::NotHeld) => Code::new("refused-not-held"),
            Self::NotPayable(NotPayable::PaymentOpen) => Code::new("refused-payment-open"),
            Self::NotPayable(NotPayable::NothingDue) => Code::new("refused-nothing-due"),
            Self::NotPayable(NotPayable::Paid) => Code::new("refused-already-paid"),
            Self::NotPayable(NotPayable::WrongAmount { due: amount, in_full: true }) => {
                code!(locale, "refused-part-payment", amount)
            }
            Self::NotPayable(NotPayable::WrongAmount { due: amount, in_full: false }) => {
                code!(locale, "refused-wrong-amount", amount)
            }
            Self::NotPayable(NotPayable::BeyondBankLimits { amount }) => {
                code!(locale, "refused-beyond-bank-limits", amount)
            }
            Self::MissingScope { scope } => Code::new("refused-missing-scope").with("scope", scope.clone()),
            Self::NotYourHotel => Code::new("refused-not-your-hotel"),
            Self::ReferenceTaken => Code::new("refused-reference-taken"),
            Self::InventoryBelowTaken { room_type, night: date, taken, rooms } => {
                code!(locale, "refused-inventory-below-taken", room_type, date, taken, rooms)
            }
            Self::Restricted { restriction } => restriction.code(locale),
            Self::TooLateToCancel { by: CancelledBy::Guest | CancelledBy::Partner, .. } => {
                Code::new("refused-late-cancellation")
            }
            Self::TooLateToCancel { by: CancelledBy::Hotel, .. } => Code::new("refused-stay-over"),
            Self::AddressLimitReached { .. } => Code::new("refused-address-limit"),
            Self::CurrencyInUse { currency, used: CurrencyUse::OnSale } => {
                code!(locale, "refused-currency-on-sale", currency)
            }
            Self::CurrencyInUse { currency, used: CurrencyUse::Calendar { night } } => {
                code!(locale, "refused-currency-in-calendar", currency, night)
            }
            Self::CurrencyInUse { currency, used: CurrencyUse::Reserved { night } } => {
                code!(locale, "refused-currency-booked", currency, night)
            }
            Self::LinkReplaced => Code::new("refused-link-replaced"),
            Self::NotTheGuest => Code::new("refused-not-the-guest"),
            Self::LinkJustSent { wait_secs: seconds } => code!(locale, "refused-link-just-sent", seconds),
            Self::NoSuchTestClock => Code::new("refused-no-such-test-clock"),
            Self::TestClockExists => Code::new("refused-test-clock-exists"),
            Self::TestClockIsLater { .. } => Code::new("refused-test-clock-is-later"),
            Self::TooLateToChange { .. } => Code::new("refused-late-change"),
            Self::TooManyChanges { limit } => code!(locale, "refused-too-many-changes", limit),
            Self::DatesAreFixed => Code::new("refused-fixed-dates"),
            Self::UnpaidGrowsTooMuch => Code::new("refused-unpaid-growth"),
            Self::InHouse { check_in: arrival, earliest } => {
                code!(locale, "refused-in-house", arrival, earliest)
            }
            Self::NothingChanges => Code::new("refused-no-change"),
            Self::NoSuchChange => Code::new("refused-no-such-change"),
            Self::ChangedLater { .. } => Code::new("refused-changed-later"),
            Self::StayNotOver { from: date } => code!(locale, "refused-stay-not-over", date),
            Self::AlreadyReviewed => Code::new("refused-already-reviewed"),
            Self::GuestErased => Code::new("refused-guest-erased"),
            Self::NoSuchStay => Code::new("refused-no-room"),
            Self::NoSavedCard => Code::new("refused-no-saved-card"),
            Self::TooManyUnpaidRooms => Code::new("refused-unpaid-rooms"),
            Self::UnpaidLimitReached => Code::new("refused-unpaid-limit"),
            Self::NoSuchRoom => Code::new("refused-no-such-room"),
            Self::RoomTaken { night: date } => code!(locale, "refused-room-taken", date),
            Self::UnlistedTaxRate { rates } if rates.is_empty() => Code::new("refused-no-tax-rates"),
            Self::UnlistedTaxRate { rates } => code!(locale, "refused-unlisted-tax-rate", rates),
            Self::NoSuchLine => Code::new("refused-no-such-line"),
            Self::LineReferenceTaken { line } => code!(locale, "refused-line-reference-taken", line),
            Self::NotReversible => Code::new("refused-not-reversible"),
            Self::NotSplittable { is_invoiced: false } => Code::new("refused-not-splittable"),
            Self::NotSplittable { is_invoiced: true } => Code::new("refused-split-invoiced"),
            Self::NotReinstatable(why) => why.code(locale),
            Self::BeyondCredit { credit: amount } => code!(locale, "refused-beyond-credit", amount),
            Self::NoSuchPayment => Code::new("refused-no-such-payment"),
            Self::NoSuchInvoice => Code::new("refused-no-such-invoice"),
            Self::NoSuchFeed => Code::new("refused-no-such-feed"),
            Self::NoSuchGuest => Code::new("refused-no-such-guest"),
            Self::SameGuest => Code::new("refused-same-guest"),
            Self::TooManyToMerge { max } => code!(locale, "refused-too-many-to-merge", max),
            Self::NothingToInvoice => Code::new("refused-nothing-to-invoice"),
            Self::NeedsBuyer { limit } => code!(locale, "refused-needs-buyer", limit),
            Self::InvoicesDisabled => Code::new("refused-invoices-disabled"),
            Self::IsCreditNote => Code::new("refused-is-credit-note"),
            Self::SalesPaused => Code::new("refused-sales-paused"),
            Self::ChargesPaused => Code::new("refused-charges-paused"),
            Self::NumbersInDoubt => Code::new("refused-numbers-in-doubt"),
            Self::NotAgreed { chargeable: amount } => code!(locale, "refused-not-agreed", amount),
            Self::Overstayed { .. } => Code::new("refused-overstayed"),
            Self::Enquiry(EnquiryRefusal::NoSuchEnquiry) => Code::new("refused-no-such-enquiry"),
            Self::Enquiry(EnquiryRefusal::Stay(why)) => why.code(locale),
            Self::Enquiry(EnquiryRefusal::TooMany) => Code::new("refused-too-many-enquiries"),
            Self::NoSuchBlock => Code::new("refused-no-such-block"),
            Self::BlockDoesNotFit { name: room_type, night: date, .. } => {
                code!(locale, "refused-block-does-not-fit", room_type, date)
            }
            Self::BelowPickUp { name: room_type, night: date, picked_up: rooms, .. } => {
                code!(locale, "refused-below-pick-up", room_type, date, rooms)
            }
            Self::InLine { why, .. } => why.code(locale),
            Self::Company(why) => why.code(locale),
            Self::NotPayable(NotPayable::CashTurnedOff) => CashRefusal::TurnedOff.code(locale),
            Self::NotPayable(NotPayable::NoSuchMethod) => Code::new("refused-no-such-method"),
            Self::NotPayable(NotPayable::InvalidAmount { currency }) => {
                code!(locale, "refused-invalid-amount", currency)
            }
            Self::NotPayable(NotPayable::NotForCredit) => Code::new("refused-not-for-credit"),
            Self::Cash(why) => why.code(locale),
            Self::Sale(SaleRefusal::NoSuchSale) => Code::new("refused-no-such-sale"),
            Self::Sale(SaleRefusal::LineCount) => {
                code!(locale, "invalid-sale-lines", max = SALE_LINES_MAX as u32)
            }
            Self::Sale(SaleRefusal::Line { number }) => code!(locale, "invalid-sale-line", number),
            Self::Message(MessageRefusal::NoAddress) => Code::new("invalid-message-address"),
            Self::MailLimitReached { retry_after_secs } => {
                code!(locale, "refused-mail-limit", hours = retry_after_secs.div_ceil(3600).min(24))
            }
            Self::Message(MessageRefusal::NoKeysText) => Code::new("refused-no-keys-text"),
            Self::Message(MessageRefusal::Empty) => Code::new("invalid-message-empty"),
            Self::Message(MessageRefusal::TooLong) => Code::new("invalid-message-length"),
            Self::Message(MessageRefusal::TooMany) => {
                code!(locale, "refused-too-many-messages", max = MESSAGES_MAX as u32)
            }
            Self::CurrencyInUse { currency, used: CurrencyUse::Accounts } => {
                code!(locale, "refused-currency-in-accounts", currency)
            }
            Self::CurrencyInUse { currency, used: CurrencyUse::Books } => {
                code!(locale, "refused-currency-in-books", currency)
            }
        }
    }

    fn member(&self) -> Option<&'static str> {
        Some(match self {
            Self::Invalid(why) => why.field(),
            Self::InvalidReview(why) => why.field(),
            Self::InvalidItem { why, .. } => match why.field() {
                "room_type_id" | "rate_plan_id" | "total" | "guests" | "children" | "to" => "stays",
                field => field,
            },
            Self::NoSuchRatePlan => "prices",
            Self::InThePast { .. } => "check_in",
            Self::BeyondHorizon { .. } | Self::Enquiry(EnquiryRefusal::Stay(_)) => "check_out",
            Self::NotPayable(
                NotPayable::InvalidAmount { .. }
                | NotPayable::WrongAmount { .. }
                | NotPayable::BeyondBankLimits { .. },
            ) => "amount",
            Self::NothingChanges => "offer",
            Self::BeyondCredit { .. } => "beyond_credit",
            Self::NoSuchPayment => "payment_id",
            Self::UnlistedTaxRate { .. } => "tax_percent",
            Self::SameGuest | Self::TooManyToMerge { .. } => "duplicate_id",
            Self::Company(why) => why.field()?,
            Self::Message(MessageRefusal::NoAddress) => "email",
            Self::Message(MessageRefusal::Empty | MessageRefusal::TooLong | MessageRefusal::TooMany) => {
                "text"
            }
            Self::Cash(CashRefusal::Amount) => "amount",
            Self::Cash(CashRefusal::Reason) => "reason",
            Self::Sale(SaleRefusal::LineCount | SaleRefusal::Line { .. }) => "lines",
            Self::TestClockIsLater { .. } => "now",
            Self::CurrencyInUse { .. } => "currency",
            _ => return None,
        })
    }

    fn is_stale(&self) -> bool {
        matches!(self, Self::Changed)
    }
}

impl Coded for CashRefusal {
    fn code(&self, locale: Locale) -> Code {
        match self {
            Self::TurnedOff => Code::new("refused-cash-turned-off"),
            Self::NotByHand => Code::new("refused-cash-not-by-hand"),
            Self::Amount => Code::new("invalid-cash-amount"),
            Self::Reason => code!(locale, "invalid-cash-reason", max = CASH_REASON_CHARS_MAX as u32),
            Self::Overdraft { balance: amount } => code!(locale, "refused-overdraft", amount),
            Self::NotEnough { balance: amount } => code!(locale, "refused-not-enough-cash", amount),
            Self::NoSuchEntry => Code::new("refused-no-such-cash-entry"),
        }
    }
}

impl Coded for NotReinstatable {
    fn code(&self, locale: Locale) -> Code {
        match self {
            Self::NotConfirmed => Code::new("refused-reinstate-unconfirmed"),
            Self::CancelledElsewhere => Code::new("refused-reinstate-elsewhere"),
            Self::StayOver => Code::new("refused-reinstate-stay-over"),
            Self::OtherCurrency => Code::new("refused-reinstate-currency"),
            Self::TooOften => code!(locale, "refused-reinstate-too-often", max = REINSTATEMENTS_MAX),
        }
    }
}

impl Coded for Restriction {
    fn code(&self, locale: Locale) -> Code {
        match self {
            Self::ClosedToArrival { day: date } => code!(locale, "refused-arrival", date),
            Self::ClosedToDeparture { day: date } => code!(locale, "refused-departure", date),
            Self::MinStay { day: date, nights } => code!(locale, "refused-min-stay", date, nights),
            Self::MaxStay { day: date, nights } => code!(locale, "refused-max-stay", date, nights),
        }
    }
}

impl Coded for InvalidField {
    fn code(&self, locale: Locale) -> Code {
        match self {
            Self::NoOwner => Code::new("invalid-no-owner"),
            Self::Party(why) => why.code(locale),
            Self::OfferPrices => Code::new("invalid-offer-prices"),
            Self::EmailByLink => Code::new("invalid-email-by-link"),
            Self::TooManyEmails { max } => code!(locale, "invalid-too-many-emails", max),
            Self::FeeNotByHotel => Code::new("invalid-fee-not-by-hotel"),
            Self::KeepPrice => Code::new("invalid-keep-price"),
            Self::FeeOfHold => Code::new("invalid-fee-of-hold"),
            Self::FeeCurrency { currency } | Self::AmountCurrency { currency } => {
                code!(locale, "invalid-fee-currency", currency)
            }
            Self::FeeIncrement { currency, increment } => {
                code!(locale, "invalid-increment", step = Money::new(*increment, *currency))
            }
            Self::FeeRange { paid: max } => code!(locale, "invalid-fee-range", max),
            Self::FeeAboveDifference { difference: max } => {
                code!(locale, "invalid-fee-above-difference", max)
            }
            Self::NegativePrice => Code::new("invalid-negative-price"),
            Self::ZeroPrice => Code::new("invalid-zero-price"),
            Self::NightsBackwards => Code::new("invalid-nights-backwards"),
            Self::TooManyNights { max } => code!(locale, "invalid-too-many-nights", max),
            Self::NightOutOfRange => Code::new("invalid-night-out-of-range"),
            Self::TooManyHotels { max } => code!(locale, "invalid-too-many-hotels", max),
            Self::HotelId => Code::new("invalid-hotel-id"),
            Self::NoSuchTimeZone => Code::new("invalid-no-such-time-zone"),
            Self::RoomTypeIds => Code::new("invalid-room-type-ids"),
            Self::RoomTypeOfOther | Self::UnknownRoomType => Code::new("invalid-unknown-room-type"),
            Self::TooManyRoomTypes { max } => code!(locale, "invalid-too-many-room-types", max),
            Self::RoomTypeNames | Self::NameTaken => Code::new("invalid-room-type-name-taken"),
            Self::RoomTypeReferences | Self::ReferenceTaken => Code::new("invalid-room-type-reference-taken"),
            Self::RatePlans => Code::new("invalid-rate-plans"),
            Self::TooManyRatePlans { max } => code!(locale, "invalid-too-many-rate-plans", max),
            Self::RatePlanNames => Code::new("invalid-rate-plan-name-taken"),
            Self::RatePlanReferences => Code::new("invalid-rate-plan-reference-taken"),
            Self::TestClockTooFar { days_max: max } => code!(locale, "invalid-test-clock-too-far", max),
            Self::OfferOfOtherHotel => Code::new("invalid-offer-of-other-hotel"),
            Self::LineReference { chars_max: max } => code!(locale, "invalid-line-reference", max),
            Self::FixedPrice => Code::new("invalid-fixed-price"),
            Self::CollectedAboveCharges { max } => code!(locale, "invalid-collected-above-charges", max),
            Self::FreeExtra => Code::new("invalid-free-extra"),
            Self::LineNotMovable { number } => code!(locale, "invalid-line-not-movable", number),
            Self::LineInvoiced { number } => code!(locale, "invalid-line-invoiced", number),
            Self::DiscountLine { number } => code!(locale, "invalid-discount-line", number),
            Self::NothingToWaive => Code::new("invalid-nothing-to-waive"),
            Self::WaiverStay => Code::new("invalid-waiver-stay"),
            Self::DiscountPayer => Code::new("invalid-discount-payer"),
            Self::WriteOffOfCompany => Code::new("invalid-write-off-of-company"),
            Self::UnknownPayer => Code::new("invalid-unknown-payer"),
            Self::PayerIsCompany => Code::new("invalid-payer-is-company"),
            Self::ReturnUrl => Code::new("invalid-return-url"),
            Self::UnknownCancellationPolicy | Self::UnknownPaymentTerms => Code::new("invalid-unknown-terms"),
            Self::PaymentTermsAtHotel => Code::new("invalid-terms-at-hotel"),
            Self::DepositDate | Self::OptionDate => Code::new("invalid-deadline"),
            Self::OptionPaid => Code::new("invalid-option-paid"),
            Self::NoUnpaidDeposit => Code::new("invalid-no-unpaid-deposit"),
            Self::NotAnOption => Code::new("invalid-not-an-option"),
            Self::NoTransfer => Code::new("invalid-no-transfer"),
            Self::Note { chars_max: max } => code!(locale, "invalid-note", max),
            Self::TooManyNotes { max } => code!(locale, "invalid-too-many-notes", max),
            Self::Language => Code::new("invalid-language"),
            Self::InvoiceName { chars_max: max } => code!(locale, "invalid-invoice-name", max),
            Self::InvoiceAddress { chars_max: max } => code!(locale, "invalid-invoice-address", max),
            Self::VatId { chars_max: max } => code!(locale, "invalid-vat-id", max),
            Self::InvoiceFixed => Code::new("invalid-invoice-fixed"),
            Self::TouristTaxes { max } => code!(locale, "invalid-tourist-taxes", max),
            Self::UnknownPromoCode => Code::new("invalid-promo-code"),
            Self::PromoCodeForOtherStays => Code::new("invalid-promo-code-stay"),
            Self::UnknownExtra => Code::new("invalid-unknown-extra"),
            Self::ExtraQuantity { max } => code!(locale, "invalid-extra-quantity", max),
            Self::TooManyParts { max } => code!(locale, "invalid-too-many-parts", max),
            Self::OffersOfSeveralHotels => Code::new("invalid-offers-of-several-hotels"),
            Self::RoomsApart => Code::new("invalid-rooms-apart"),
            Self::ChooseRoom => Code::new("invalid-choose-room"),
            Self::OnlyRoom => Code::new("invalid-only-room"),
            Self::GuestName { chars_max: max } => code!(locale, "invalid-name-long", max),
            Self::NoEmail => Code::new("invalid-no-email"),
            Self::RoomNumber { chars_max: max } => code!(locale, "invalid-room-number", max),
            Self::RoomNumberTaken => Code::new("invalid-room-number-taken"),
            Self::TooManyNumberedRooms { max } => code!(locale, "invalid-too-many-numbered-rooms", max),
            Self::UnknownRatePlan => Code::new("refused-no-such-rate-plan"),
            Self::FirstNight => Code::new("invalid-first-night"),
            Self::NightOver => Code::new("invalid-night-over"),
            Self::Reason { chars_max: max } => code!(locale, "invalid-reason", max),
            Self::TooManyFaults { max } => code!(locale, "invalid-too-many-faults", max),
            Self::TooManyOutages { max } => code!(locale, "invalid-too-many-outages", max),
            Self::Description { chars_max: max } => code!(locale, "invalid-description", max),
            Self::Amount { min, max, increment } => code!(locale, "invalid-amount", min, max, increment),
            Self::Quantity { max } => code!(locale, "invalid-quantity", max),
            Self::FolioFull => Code::new("invalid-folio-full"),
            Self::Country | Self::CountryOf { .. } => Code::new("invalid-country"),
            Self::Total => Code::new("invalid-total"),
            Self::Paid => Code::new("invalid-paid"),
            Self::Commission => Code::new("invalid-commission"),
            Self::ExternalId { chars_max: max } => code!(locale, "invalid-external-id", max),
            Self::NotArrived => Code::new("invalid-not-arrived"),
            Self::TooManyReservations { max } => code!(locale, "invalid-too-many-reservations", max),
            Self::Line { chars_max: max, .. } => code!(locale, "invalid-line", max),
            Self::InvoiceLine { number } => code!(locale, "invalid-invoice-line", number),
            Self::TooManyInvoiceLines { max } => code!(locale, "invalid-too-many-invoice-lines", max),
            Self::TooManyInvoices { max } => code!(locale, "invalid-too-many-invoices", max),
            Self::InvoicePaid { min, max } => code!(locale, "invalid-invoice-paid", min, max),
            Self::RegisteredGuests { max } => code!(locale, "invalid-registered-guests", max),
            Self::RegisterLacks { person, detail } => {
                Code::new("invalid-register-lacks").with("person", *person).with("path", detail.path())
            }
            Self::BirthDate => Code::new("invalid-birth-date"),
            Self::DayUse => Code::new("invalid-day-use"),
            Self::DayUseFixed => Code::new("invalid-day-use-fixed"),
            Self::CalendarEdits { max } => code!(locale, "invalid-calendar-edits", max),
            Self::NotClosed => Code::new("invalid-not-closed"),
            Self::ExternalDetails { charges_max: max } => code!(locale, "invalid-external-details", max),
            Self::RecordChanged => Code::new("invalid-record-changed"),
            Self::RecordOutOfOrder => Code::new("invalid-record-out-of-order"),
            Self::BooksInUse => Code::new("invalid-books-in-use"),
            Self::BooksOutOfDate => Code::new("invalid-books-out-of-date"),
            Self::PortalNumberTaken { booking } => {
                code!(locale, "invalid-portal-number-taken", number = booking.to_string())
            }
            Self::PortalTerms => Code::new("invalid-portal-terms"),
            Self::SourceFixed => Code::new("invalid-source-fixed"),
            Self::PortalRequired => Code::new("invalid-portal-required"),
            Self::RecordConflict => Code::new("invalid-record-conflict"),
            Self::InvoiceChanged => Code::new("invalid-invoice-changed"),
            Self::InvoiceOutOfOrder => Code::new("invalid-invoice-out-of-order"),
            Self::InvoiceWithoutReservation => Code::new("invalid-invoice-without-reservation"),
            Self::OfferForNewBooking => Code::new("invalid-offer-for-new-booking"),
            Self::BlockClosed => Code::new("invalid-block-closed"),
            Self::TooManyBlockRooms { max: rooms } => code!(locale, "invalid-many-block-rooms", rooms),
            Self::OutsideBlock => Code::new("invalid-outside-block"),
            Self::OfferOfOtherBlock => Code::new("invalid-offer-of-other-block"),
            Self::BlockName { chars_max: max } => code!(locale, "invalid-name-long", max),
            Self::BlockRooms { nights_max: nights } => code!(locale, "invalid-block-rooms", nights),
            Self::BlockRatePlan => Code::new("refused-no-such-rate-plan"),
            Self::BlockHasPickUps => Code::new("invalid-block-has-pick-ups"),
            Self::CutOff => Code::new("invalid-cut-off"),
            Self::NoOrganiser => Code::new("invalid-no-organiser"),
            Self::RoomingLines { max } => code!(locale, "invalid-rooming-lines", max),
            Self::RoomTooSmall => Code::new("invalid-room-too-small"),
            Self::AlreadyInBlock => Code::new("invalid-already-in-block"),
        }
    }

    fn member(&self) -> Option<&'static str> {
        Some(self.field())
    }
}

impl Coded for PartyError {
    fn code(&self, locale: Locale) -> Code {
        match self {
            Self::Rooms => code!(locale, "invalid-party-rooms", max = ROOMS_MAX),
            Self::Guests => Code::new("invalid-party-guests"),
            Self::Children => Code::new("invalid-party-children"),
        }
    }

    fn member(&self) -> Option<&'static str> {
        Some(self.field())
    }
}

impl Coded for StayError {
    fn code(&self, locale: Locale) -> Code {
        match self {
            Self::Backwards => Code::new("invalid-stay-backwards"),
            Self::TooLong => code!(locale, "invalid-stay-too-long", nights = StayDates::NIGHTS_MAX),
        }
    }
}
