//! Front desk wording: statuses, and explanations of refusals.

use contracts::payments::NotPayable;
use contracts::reservations::{
    InvalidField, LocalTime, Nights, Refusal, Reservation, RoomStatus, RoomWarning, Status, Stay,
};

use domain::Date;
use language::Language;

use crate::kit::format::{self, amount};
use crate::kit::{Locale, PageContext, text};

/// Some Monday.
pub(super) const MONDAY: Date = Date(4);

/// The label of a status, and the CSS class of its pill.
pub(super) fn status(locale: Locale, status: Status) -> (String, &'static str) {
    let (label, pill) = match status {
        Status::Held => ("desk-held", "heed"),
        Status::Confirmed => ("desk-expected", ""),
        Status::CheckedIn => ("desk-in-house", "good"),
        Status::CheckedOut => ("desk-departed", ""),
        Status::Expired => ("desk-expired", ""),
        Status::Cancelled => ("desk-cancelled", "bad"),
        Status::NoShow => ("desk-no-show", "bad"),
    };
    (text!(locale, label), pill)
}

/// The rooms of a reservation: `Double room`, `Double room, 2 × Twin room`.
pub(super) fn rooms(reservation: &Reservation) -> String {
    reservation.as_quote().rooms_text()
}

/// The numbered rooms of some stays, in the order of their nights: `12`, `12 → 14, 15`. Empty if they have none.
pub(super) fn room_numbers<'a>(stays: impl IntoIterator<Item = &'a Stay>, rooms: &[RoomStatus]) -> String {
    let number =
        |id| rooms.iter().find(|status| status.room.id == id).map(|status| status.room.number.as_str());
    let of_stay = |stay: &Stay| {
        let mut numbers: Vec<_> = stay.nights.iter().filter_map(|night| number(night.room?)).collect();
        numbers.dedup();
        (!numbers.is_empty()).then(|| numbers.join(" → "))
    };
    stays.into_iter().filter_map(of_stay).collect::<Vec<_>>().join(", ")
}

/// `3 Jun`, `3 Jun to 5 Jun`
pub(super) fn nights(context: &PageContext, Nights { from, to }: Nights) -> String {
    let day = |date| format::day_month(context.locale, date);
    if from == to {
        day(from)
    } else {
        text!(context.locale, "desk-from-to-to", from = day(from), to = day(to))
    }
}

/// The reasons to hesitate before the next check-in or check-out of a reservation.
pub(super) fn warnings(
    context: &PageContext,
    reservation: &Reservation,
    rooms: &[RoomStatus],
) -> Vec<String> {
    let warning = |warning| match warning {
        RoomWarning::NoRoom => text!(context.locale, "desk-no-room-assigned"),
        RoomWarning::Occupied(number) => {
            text!(context.locale, "desk-room-number-still-occupied", number = number)
        }
        RoomWarning::Dirty(number) => text!(context.locale, "desk-room-number-dirty", number = number),
    };
    match reservation.status() {
        Status::Confirmed => reservation.room_warnings(rooms).into_iter().map(warning).collect(),
        Status::CheckedIn => due(context, reservation)
            .map(|due| text!(context.locale, "desk-due-still-to-pay", due = &due))
            .into_iter()
            .collect(),
        Status::Held | Status::CheckedOut | Status::Expired | Status::Cancelled | Status::NoShow => {
            Vec::new()
        }
    }
}

/// The guest's outstanding balance, if any.
pub(super) fn due(context: &PageContext, reservation: &Reservation) -> Option<String> {
    let owed = reservation.due_from_guest();
    (owed > 0).then(|| amount(context.locale, owed, reservation.currency))
}

/// The amount that is owed to the guest, if any.
pub(super) fn owed(context: &PageContext, reservation: &Reservation) -> Option<String> {
    let owed = reservation.owed_to_guest();
    (owed > 0).then(|| amount(context.locale, owed, reservation.currency))
}

/// `3 nights not on the folio`, for guests who are still checked in after their departure.
pub(super) fn overstay(locale: Locale, reservation: &Reservation, today: Date) -> Option<String> {
    let nights = reservation.nights_overstayed(today);
    (nights > 0).then(|| text!(locale, "desk-overstay", nights = text!(locale, "nights", nights = nights)))
}

/// Why a service refuses a request from staff, and what to do.
pub(super) fn refusal(context: &PageContext, refusal: &Refusal) -> String {
    let day = |date| format::day(context.locale, date);
    let time = |at: LocalTime| {
        text!(context.locale, "desk-time-on-date", time = at.time.to_string(), date = day(at.date))
    };
    match refusal {
        Refusal::Changed => {
            text!(context.locale, "desk-someone-else-changed")
        }
        Refusal::WrongStatus { status: Status::Held } => text!(context.locale, "desk-booking-not-paid-yet"),
        Refusal::WrongStatus { status: found } => {
            text!(
                context.locale,
                "desk-booking-status-status-which",
                status = status(context.locale, *found).0
            )
        }
        Refusal::WrongDay { .. } => text!(context.locale, "desk-can-only-undone"),
        Refusal::OutsideHours { from, until: Some(until) } => {
            text!(context.locale, "desk-possible-from-time-until", time = time(*from), until = time(*until))
        }
        Refusal::OutsideHours { from, until: None } => {
            text!(context.locale, "desk-possible-from-time", time = time(*from))
        }
        Refusal::SoldOut { night } => {
            text!(context.locale, "desk-rooms-sold-to-others", date = day(*night))
        }
        Refusal::StopSell { night } => {
            text!(context.locale, "desk-night-of-date-closed", date = day(*night))
        }
        Refusal::InventoryBelowTaken { night, taken, rooms, .. } => text!(
            context.locale,
            "desk-rooms-booked-for-night",
            rooms = text!(context.locale, "rooms", rooms = *taken),
            date = day(*night),
            other_rooms = *rooms
        ),
        Refusal::OfferExpired => {
            text!(context.locale, "desk-price-more-than-half")
        }
        Refusal::TooLateToCancel { .. } => {
            text!(context.locale, "desk-stay-over-so-booking")
        }
        Refusal::NotPayable(NotPayable::PaymentOpen) => {
            text!(context.locale, "desk-another-payment-in-progress")
        }
        Refusal::NotPayable(NotPayable::BeyondBankLimits { amount }) => text!(
            context.locale,
            "desk-card-cannot-charged-amount",
            amount = format::money(context.locale, *amount)
        ),
        Refusal::RoomTaken { night } => {
            text!(context.locale, "desk-room-taken-or-out", date = day(*night))
        }
        Refusal::NothingToInvoice => {
            text!(context.locale, "desk-charges-add-up")
        }
        Refusal::NoTaxNumber => {
            text!(context.locale, "desk-invoice-needs-hotel-vat")
        }
        Refusal::InHouse { check_in, earliest } => {
            text!(context.locale, "desk-stay-has-begun", arrival = day(*check_in), departure = day(*earliest))
        }
        Refusal::Overstayed { .. } => text!(context.locale, "desk-overstayed-not-checked-out"),
        Refusal::NoSuchRoom => text!(context.locale, "desk-this-room-has-been-removed"),
        Refusal::Invalid(InvalidField::Amount { .. }) => {
            text!(context.locale, "desk-amount-not-possible-discount")
        }
        Refusal::Invalid(why) => sentence(&why.to_string()),
        Refusal::NoSuchStay => text!(context.locale, "desk-room-no-longer-part"),
        Refusal::ChargesPaused => text!(context.locale, "desk-charges-paused"),
        Refusal::NoSavedCard => text!(context.locale, "desk-no-card-saved"),
        Refusal::NotAgreed { chargeable } => {
            let most = format::amount(context.locale, chargeable.amount, chargeable.currency);
            text!(context.locale, "desk-charge-not-agreed", amount = most)
        }
        Refusal::TooManyUnpaidRooms | Refusal::UnpaidLimitReached => {
            text!(context.locale, "desk-no-more-unpaid-rooms")
        }
        Refusal::NotPayable(NotPayable::WrongAmount { due, .. }) => {
            text!(
                context.locale,
                "desk-amount-not-possible-amount",
                amount = format::money(context.locale, *due)
            )
        }
        Refusal::NotPayable(_) => text!(context.locale, "desk-there-nothing-to-pay"),
        Refusal::ChangedLater { .. } => {
            text!(context.locale, "desk-later-change-concerns-same")
        }
        Refusal::LinkJustSent { wait_secs } => {
            text!(
                context.locale,
                "desk-email-sent-less-than",
                seconds = text!(context.locale, "desk-count-seconds", seconds = *wait_secs)
            )
        }
        Refusal::NoSuchReservation
        | Refusal::NoSuchHotel
        | Refusal::NoSuchRoomType
        | Refusal::NoSuchRatePlan
        | Refusal::Inactive
        | Refusal::InThePast { .. }
        | Refusal::BeyondHorizon { .. }
        | Refusal::TooManyHolds { .. }
        | Refusal::TooManyRooms { .. }
        | Refusal::NoSuchLine
        | Refusal::NotReversible
        | Refusal::NoSuchInvoice
        | Refusal::NoSuchFeed
        | Refusal::IsCreditNote
        | Refusal::InvalidItem { .. }
        | Refusal::NotYourHotel
        | Refusal::ReferenceTaken
        | Refusal::Restricted { .. }
        | Refusal::NotAdmitted
        | Refusal::CurrencyInUse { .. }
        | Refusal::LinkReplaced
        | Refusal::NotTheGuest
        | Refusal::NoSuchTestClock
        | Refusal::TestClockExists
        | Refusal::TestClockIsLater { .. }
        | Refusal::TooLateToChange { .. }
        | Refusal::DatesAreFixed
        | Refusal::UnpaidGrowsTooMuch
        | Refusal::NothingChanges
        | Refusal::TooManyChanges { .. }
        | Refusal::StayNotOver { .. }
        | Refusal::AlreadyReviewed
        | Refusal::GuestErased
        | Refusal::InvalidReview(_)
        | Refusal::NoSuchChange => sentence(&refusal.to_string()),
    }
}

/// The text with a capital letter and a full stop.
pub(super) fn sentence(text: &str) -> String {
    let mut letters = text.chars();
    let first = letters.next().into_iter().flat_map(char::to_uppercase);
    first.chain(letters).chain(std::iter::once('.')).collect()
}

/// Reads `4, 9`. A value that is not an age is not a child's age either.
pub(super) fn read_ages(text: &str) -> Vec<u8> {
    let parts = text.split([',', ' ']).filter(|part| !part.is_empty());
    parts.map(|part| part.parse().unwrap_or(u8::MAX)).collect()
}

/// The name of a language: in English for those who read that, and otherwise in itself.
pub(super) fn language(locale: Locale, language: Language) -> &'static str {
    if locale.language == Language::English { language.english_name() } else { language.name() }
}
