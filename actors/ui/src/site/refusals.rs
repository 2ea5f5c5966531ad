//! The refusals of `reservations`, in words.

use contracts::reservations::{InvalidField, PartyError, Refusal, Restriction};

use crate::kit::{PageContext, format, text};

/// The text of a refusal for guests.
pub(super) fn refusal_text(context: &PageContext, refusal: &Refusal) -> String {
    let locale = context.locale;
    let day = |date| format::day(locale, date);
    match refusal {
        Refusal::SoldOut { night } => text!(locale, "refused-sold-out", date = day(*night)),
        Refusal::StopSell { night } => text!(locale, "refused-stop-sell", date = day(*night)),
        Refusal::Restricted { restriction } => match restriction {
            Restriction::ClosedToArrival { day: arrival } => {
                text!(locale, "refused-arrival", date = day(*arrival))
            }
            Restriction::ClosedToDeparture { day: departure } => {
                text!(locale, "refused-departure", date = day(*departure))
            }
            Restriction::MinStay { day: arrival, nights } => {
                text!(locale, "refused-min-stay", date = day(*arrival), nights = *nights)
            }
        },
        Refusal::InThePast { today } => text!(locale, "refused-past", today = day(*today)),
        Refusal::BeyondHorizon { last } => text!(locale, "refused-horizon", date = day(*last)),
        Refusal::OfferExpired => text!(locale, "refused-offer-expired"),
        Refusal::Inactive => text!(locale, "refused-inactive"),
        Refusal::TooManyHolds { limit } => text!(locale, "refused-holds", limit = *limit),
        Refusal::TooManyRooms { limit } => text!(locale, "refused-many-rooms", rooms = *limit),
        Refusal::Invalid(InvalidField::Party(PartyError::Children)) => text!(locale, "search-children-wrong"),
        Refusal::Invalid(InvalidField::Party(_)) => text!(locale, "search-guests-below-rooms"),
        Refusal::Invalid(InvalidField::UnknownPromoCode) => text!(locale, "promo-code-unknown"),
        Refusal::Invalid(InvalidField::PromoCodeForOtherStays) => text!(locale, "promo-code-other-stays"),
        Refusal::TooLateToCancel { .. } => text!(locale, "refused-late-cancellation"),
        Refusal::TooLateToChange { .. } | Refusal::TooManyChanges { .. } => {
            text!(locale, "refused-late-change")
        }
        Refusal::DatesAreFixed => text!(locale, "refused-fixed-dates"),
        Refusal::UnpaidGrowsTooMuch => text!(locale, "refused-unpaid-growth"),
        Refusal::InHouse { check_in, earliest } => {
            text!(locale, "refused-in-house", arrival = day(*check_in), earliest = day(*earliest))
        }
        Refusal::NothingChanges => text!(locale, "refused-no-change"),
        Refusal::TooManyUnpaidRooms => text!(locale, "refused-unpaid-rooms"),
        Refusal::UnpaidLimitReached => text!(locale, "refused-unpaid-limit"),
        Refusal::NoSuchStay => text!(locale, "refused-no-room"),
        Refusal::Invalid(InvalidField::OnlyRoom) => text!(locale, "refused-only-room"),
        Refusal::Invalid(InvalidField::ChooseRoom) => text!(locale, "change-rule-all-rooms"),
        Refusal::Invalid(InvalidField::RoomsApart) => text!(locale, "refused-rooms-apart"),
        Refusal::Invalid(InvalidField::TooManyParts { .. }) => text!(locale, "refused-late-change"),
        Refusal::Invalid(InvalidField::GuestName { chars_max }) => {
            text!(locale, "invalid-name-long", max = *chars_max)
        }
        Refusal::Invalid(_)
        | Refusal::ChargesPaused
        | Refusal::NoSavedCard
        | Refusal::NotAgreed { .. }
        | Refusal::NoSuchReservation
        | Refusal::NoSuchHotel
        | Refusal::NoSuchRoomType
        | Refusal::NoSuchRatePlan
        | Refusal::Changed
        | Refusal::WrongStatus { .. }
        | Refusal::NotAdmitted
        | Refusal::WrongDay { .. }
        | Refusal::OutsideHours { .. }
        | Refusal::NotPayable(_)
        | Refusal::NotYourHotel
        | Refusal::ReferenceTaken
        | Refusal::CurrencyInUse { .. }
        | Refusal::InventoryBelowTaken { .. }
        | Refusal::LinkReplaced
        | Refusal::NotTheGuest
        | Refusal::LinkJustSent { .. }
        | Refusal::NoSuchTestClock
        | Refusal::TestClockExists
        | Refusal::TestClockIsLater { .. }
        | Refusal::NoSuchChange
        | Refusal::NoSuchRoom
        | Refusal::RoomTaken { .. }
        | Refusal::NoSuchLine
        | Refusal::NotReversible
        | Refusal::NoSuchInvoice
        | Refusal::NoSuchFeed
        | Refusal::NothingToInvoice
        | Refusal::NoTaxNumber
        | Refusal::IsCreditNote
        | Refusal::Overstayed { .. }
        | Refusal::InvalidItem { .. }
        | Refusal::ChangedLater { .. }
        | Refusal::StayNotOver { .. }
        | Refusal::AlreadyReviewed
        | Refusal::GuestErased
        | Refusal::InvalidReview(_) => text!(locale, "refused-other"),
    }
}
