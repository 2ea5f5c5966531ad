//! Local dates and stays.

use jiff::civil;
use serde::{Deserialize, Serialize};

/// A local date at the hotel, in days since 1970-01-01.
#[derive(
    Clone,
    Copy,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Deserialize,
    storekey::Encode,
    storekey::Decode,
    derive_more::Debug,
    derive_more::Display,
)]
#[debug("{}", self.civil())]
#[display("{}", self.civil())]
pub struct Date(pub i32);

const EPOCH: civil::Date = civil::date(1970, 1, 1);

impl Date {
    /// The date with year, month and day.
    pub fn civil(self) -> civil::Date {
        // A duration is several times faster than a `Span`, and search does this for each night that it prices.
        let hours = i64::from(self.0.clamp(-4_371_000, 2_932_000)) * 24;
        EPOCH.checked_add(jiff::SignedDuration::from_hours(hours)).unwrap_or(civil::Date::MAX)
    }

    /// The date `days` later.
    #[must_use]
    pub const fn plus_days(self, days: i32) -> Self {
        Self(self.0.saturating_add(days))
    }

    /// The month; January is 0.
    pub fn month0(self) -> usize {
        usize::from(self.civil().month().unsigned_abs()) - 1
    }

    /// The weekday; Monday is 0.
    pub const fn weekday0(self) -> usize {
        (self.0 + 3).rem_euclid(7) as usize
    }
}

impl From<civil::Date> for Date {
    fn from(date: civil::Date) -> Self {
        Self((date.duration_since(EPOCH).as_hours() / 24) as i32)
    }
}

impl std::str::FromStr for Date {
    type Err = jiff::Error;
    fn from_str(text: &str) -> Result<Self, jiff::Error> {
        text.parse::<civil::Date>().map(Self::from)
    }
}

/// The nights from check-in to the one before check-out. At least one, at most [`StayDates::NIGHTS_MAX`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct StayDates {
    check_in: Date,
    check_out: Date,
}

/// Why two dates are no stay.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum StayError {
    /// Check-out is not after check-in.
    #[error("check-out must be after check-in")]
    Backwards,
    /// More nights than [`StayDates::NIGHTS_MAX`].
    #[error("a stay is at most {} nights", StayDates::NIGHTS_MAX)]
    TooLong,
}

impl StayDates {
    /// The maximum length of a stay, in nights.
    pub const NIGHTS_MAX: i32 = 60;

    /// The stay between two dates.
    ///
    /// # Errors
    /// See [`StayError`].
    pub const fn new(check_in: Date, check_out: Date) -> Result<Self, StayError> {
        if check_out.0 <= check_in.0 {
            Err(StayError::Backwards)
        } else if check_out.0.abs_diff(check_in.0) > Self::NIGHTS_MAX as u32 {
            Err(StayError::TooLong)
        } else {
            Ok(Self { check_in, check_out })
        }
    }

    /// The day of arrival.
    pub const fn check_in(&self) -> Date {
        self.check_in
    }

    /// The day of departure.
    pub const fn check_out(&self) -> Date {
        self.check_out
    }

    /// The nights, each by the date on which it begins.
    pub fn nights(&self) -> impl Iterator<Item = Date> + use<> {
        (self.check_in.0..self.check_out.0).map(Date)
    }

    /// The number of nights.
    pub const fn length(&self) -> u32 {
        self.check_out.0.abs_diff(self.check_in.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dates_convert_from_and_to_the_calendar() {
        for (text, days, weekday, month) in
            [("1970-01-01", 0, 3, 0), ("2026-11-23", 20_780, 0, 10), ("1969-12-31", -1, 2, 11)]
        {
            let date: Date = text.parse().unwrap();
            assert_eq!((date.0, date.weekday0(), date.month0()), (days, weekday, month), "{text}");
            assert_eq!(date.to_string(), text);
        }
        assert!("2026-02-30".parse::<Date>().is_err());
    }

    #[test]
    fn a_stay_has_at_least_one_night_and_at_most_the_maximum() {
        let stay = StayDates::new(Date(10), Date(12)).unwrap();
        assert_eq!(stay.nights().collect::<Vec<_>>(), [Date(10), Date(11)]);
        assert_eq!(StayDates::new(Date(10), Date(10)), Err(StayError::Backwards));
        assert_eq!(StayDates::new(Date(10), Date(71)), Err(StayError::TooLong));
    }
}
