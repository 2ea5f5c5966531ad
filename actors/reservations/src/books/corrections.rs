//! Corrections of the statistics of closed nights, such as a no-show that is recorded a day late.
//!
//! A closed day cannot change, so a [`Measure::Correction`] is stored twice in [`PAST_DAYS`]: for its night, whose reports add it, and
//! for the open day, whose hash will cover it.

use contracts::reservations::{Figures, Measure, Statistic};
use domain::Date;

use super::Books;
use super::state::PAST_DAYS;
use crate::Turn;

/// Enters the difference in a reservation's figures for a closed night.
pub(super) fn enter(turn: &mut Turn<'_>, books: &Books, night: Date, difference: &Figures) {
    // A stay has one number of guests and one country. When they change, its earlier nights stay as they were.
    let has_other_rooms = difference.0.keys().any(|measure| matches!(measure, Measure::RoomsSold { .. }));
    let mut corrections = Figures::default();
    for (measure, amount) in &difference.0 {
        let (statistic, group) = match measure {
            Measure::RoomsSold { group } => (Statistic::RoomsSold, group),
            Measure::RoomsWithoutPrice { group } => (Statistic::RoomsWithoutPrice, group),
            Measure::Guests { group } if has_other_rooms => (Statistic::Guests, group),
            Measure::Arrivals { group } if has_other_rooms => (Statistic::Arrivals, group),
            Measure::RoomRevenue { group } => (Statistic::RoomRevenue, group),
            _ => continue,
        };
        corrections.add(Measure::Correction { night, statistic, group: group.clone() }, *amount);
    }
    if corrections.is_empty() {
        return;
    }
    for key in [night, books.open_day].map(|date| books.day_key(date)) {
        let mut day = turn.get(&PAST_DAYS, &key).unwrap_or_default();
        day.add_all(corrections.clone());
        turn.put(&PAST_DAYS, &key, &day);
    }
}

/// The corrections among the figures of a day that were made on it.
pub(crate) fn made_on(date: Date, mut figures: Figures) -> Figures {
    figures.0.retain(|measure, _| matches!(measure, Measure::Correction { night, .. } if *night != date));
    figures
}
