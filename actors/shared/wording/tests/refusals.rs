//! The words of refusals for guests, staff and developers.

use contracts::reservations::{CancelledBy, InvalidField, Refusal, Restriction};
use contracts::users;
use domain::party::PartyError;
use domain::{Currency, Date, Money};
use language::{Language, Locale};
use protocol::Timestamp;
use wording::{Worded, for_developers, for_guests, for_staff};

const DAY: Date = Date(20_800);

/// The refusals that a guest can cause by booking, changing or cancelling.
fn of_guests() -> Vec<Refusal> {
    let until = Timestamp::default();
    let restrictions = [
        Restriction::ClosedToArrival { day: DAY },
        Restriction::ClosedToDeparture { day: DAY },
        Restriction::MinStay { day: DAY, nights: 3 },
        Restriction::MaxStay { day: DAY, nights: 3 },
    ];
    let fields = [
        PartyError::Rooms.into(),
        PartyError::Guests.into(),
        PartyError::Children.into(),
        InvalidField::UnknownPromoCode,
        InvalidField::PromoCodeForOtherStays,
        InvalidField::BlockClosed,
        InvalidField::TooManyBlockRooms { max: 3 },
        InvalidField::OnlyRoom,
        InvalidField::ChooseRoom,
        InvalidField::RoomsApart,
        InvalidField::TooManyParts { max: 9 },
        InvalidField::GuestName { chars_max: 80 },
    ];
    let mut all = vec![
        Refusal::SoldOut { night: DAY },
        Refusal::StopSell { night: DAY },
        Refusal::InThePast { today: DAY },
        Refusal::BeyondHorizon { last: DAY },
        Refusal::OfferExpired,
        Refusal::Inactive,
        Refusal::TooManyHolds { limit: 3 },
        Refusal::UnusuallyLarge { rooms_max: 3, room_nights_max: 30 },
        Refusal::TooLateToCancel { until, by: CancelledBy::Guest },
        Refusal::TooLateToChange { until },
        Refusal::TooManyChanges { limit: 9 },
        Refusal::DatesAreFixed,
        Refusal::NeedsSavedCard,
        Refusal::UnpaidGrowsTooMuch,
        Refusal::InHouse { check_in: DAY, earliest: DAY },
        Refusal::NothingChanges,
        Refusal::TooManyUnpaidRooms,
        Refusal::UnpaidLimitReached,
        Refusal::NoSuchStay,
        contracts::reservations::EnquiryRefusal::TooMany.into(),
        contracts::reservations::EnquiryRefusal::Stay(domain::StayError::Backwards).into(),
        contracts::reservations::EnquiryRefusal::Stay(domain::StayError::TooLong).into(),
        Refusal::Changed,
        Refusal::StayNotOver { from: DAY },
        Refusal::AlreadyReviewed,
    ];
    all.extend(restrictions.map(|restriction| Refusal::Restricted { restriction }));
    all.extend(fields.map(Refusal::Invalid));
    all
}

#[test]
fn guests_are_told_why_in_their_language() {
    for locale in Language::ALL.map(Locale::from) {
        let general = for_guests(locale, &Refusal::InvoicesDisabled);
        for refusal in of_guests() {
            let text = for_guests(locale, &refusal);
            assert!(text != general && !text.contains('{'), "{refusal:?}: {text}");
            let is_english = text == for_guests(Locale::DEFAULT, &refusal);
            assert_eq!(is_english, locale == Locale::DEFAULT, "{refusal:?}: {text}");
        }
    }
}

#[test]
fn a_refusal_for_staff_is_not_shown_in_english_on_a_page_in_another_language() {
    let dutch = Locale::from(Language::Dutch);
    assert_eq!(for_guests(Locale::DEFAULT, &Refusal::InvoicesDisabled), "This is no longer possible.");
    assert_eq!(Refusal::InvoicesDisabled.words(dutch), for_guests(dutch, &Refusal::InvoicesDisabled));
}

#[test]
fn staff_get_their_remedy_and_amounts_in_their_locale() {
    assert!(
        for_staff(Locale::DEFAULT, &Refusal::StopSell { night: DAY })
            .ends_with("You can open it under Rates.")
    );
    let refusal = Refusal::NotAgreed { chargeable: Money::new(14_050, Currency::EUR) };
    assert!(for_staff(Language::German.into(), &refusal).contains("140,50"));
}

#[test]
fn only_developers_get_the_names_of_members() {
    let refusal = Refusal::Overstayed { departure: DAY, today: DAY };
    assert!(for_developers(&refusal).contains("`keep_price`"));
    assert!(!refusal.words(Locale::DEFAULT).contains('`'));
}

#[test]
fn refusals_name_their_field_and_conflicts() {
    assert_eq!(Refusal::Invalid(InvalidField::NoEmail).path().as_deref(), Some("/guest/email"));
    assert_eq!(Refusal::Inactive.path(), None);
    assert!(Refusal::Changed.is_conflict() && users::Refusal::Stale(2).is_conflict());
    assert!(!Refusal::Inactive.is_conflict());
}
