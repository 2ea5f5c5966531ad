//! The restrictions of one day. The calendar, the rules of a rate plan and ARI all state theirs in this form.

use serde::{Deserialize, Serialize};

use crate::{Date, Obstacle, StayDates};

/// The restrictions of a day, and of the night that begins on it. By default there are none.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DayRestrictions {
    /// No stay can contain the night.
    pub closed: bool,
    /// The fewest nights of a stay that begins on the day; 0 and 1 are no restriction.
    pub min_stay: u8,
    /// The most nights of a stay that begins on the day. `None`: [`StayDates::NIGHTS_MAX`].
    pub max_stay: Option<u8>,
    pub closed_to_arrival: bool,
    pub closed_to_departure: bool,
}

impl DayRestrictions {
    /// The stricter value of each kind.
    #[must_use]
    pub fn and(self, other: Self) -> Self {
        Self {
            closed: self.closed || other.closed,
            min_stay: self.min_stay.max(other.min_stay),
            max_stay: self.max_stay.into_iter().chain(other.max_stay).min(),
            closed_to_arrival: self.closed_to_arrival || other.closed_to_arrival,
            closed_to_departure: self.closed_to_departure || other.closed_to_departure,
        }
    }

    /// The reasons, other than closed nights, that forbid a stay whose first and last day have these restrictions.
    pub fn obstacles(stay: StayDates, arrival: Self, departure: Self) -> impl Iterator<Item = Obstacle> {
        let checks = [
            (arrival.closed_to_arrival, Obstacle::Arrival),
            (departure.closed_to_departure, Obstacle::Departure),
            (stay.length() < u32::from(arrival.min_stay), Obstacle::TooShort),
            (arrival.max_stay.is_some_and(|most| stay.length() > u32::from(most)), Obstacle::TooLong),
        ];
        checks.into_iter().filter_map(|(applies, obstacle)| applies.then_some(obstacle))
    }

    /// Whether a stay can be sold. `on` returns the restrictions of each day from check-in to check-out.
    pub fn allow(stay: StayDates, on: impl Fn(Date) -> Self) -> bool {
        stay.nights().all(|night| !on(night).closed)
            && Self::obstacles(stay, on(stay.check_in()), on(stay.check_out())).next().is_none()
    }
}
