//! The time of arrival that a guest announces.

use domain::TimeOfDay;

use crate::kit::form::Choice;
use crate::kit::{Locale, format, text};

/// The latest arrival that can be selected, in hours after midnight of the next day.
const NIGHT_HOUR_LAST: i8 = 3;

/// The hours of arrival to select, from the hotel's check-in time on.
pub(super) fn arrival_choices(locale: Locale, check_in: TimeOfDay) -> impl Iterator<Item = Choice> {
    let hours =
        (check_in.parts().0..24).chain(0..=NIGHT_HOUR_LAST).filter_map(|hour| u8::try_from(hour).ok());
    let times = hours.map(move |hour| {
        let begin = TimeOfDay::hour(hour);
        let end = TimeOfDay::hour((hour + 1) % 24);
        Choice::new(begin, format!("{} – {}", format::time(locale, begin), format::time(locale, end)))
    });
    std::iter::once(Choice::new("", text!(locale, "details-arrival-open"))).chain(times)
}
