//! Front desk wording: statuses, and explanations of refusals.

use contracts::reservations::{Nights, Refusal, Reservation, RoomStatus, RoomWarning, Status, Stay};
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
        text!(context.locale, "desk-date-range", from = day(from), to = day(to))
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
            text!(context.locale, "desk-room-occupied", number = number)
        }
        RoomWarning::Dirty(number) => text!(context.locale, "desk-room-dirty", number = number),
    };
    match reservation.status() {
        Status::Confirmed => reservation.room_warnings(rooms).into_iter().map(warning).collect(),
        Status::CheckedIn => due(context, reservation)
            .map(|due| text!(context.locale, "desk-still-to-pay", due = &due))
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
    wording::for_staff(context.locale, refusal)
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
