//! A local time of day.

use jiff::tz::TimeZone;
use protocol::Timestamp;
use serde::{Deserialize, Serialize};

use crate::Date;

/// A local time of day, to the minute. As text, `15:00`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct TimeOfDay {
    /// Minutes since midnight, below [`TimeOfDay::MINUTES`].
    minutes: u16,
}

/// The text is not a time of day.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("a time of day from 00:00 to 23:59, such as 15:00")]
pub struct TimeOfDayError;

impl TimeOfDay {
    /// The beginning of a day.
    pub const MIDNIGHT: Self = Self::hour(0);

    const MINUTES: u16 = 24 * 60;

    /// A full hour. Later hours than 23 are 23.
    pub const fn hour(hour: u8) -> Self {
        Self { minutes: if hour > 23 { 23 } else { hour as u16 } * 60 }
    }

    /// The instant of this time on a local date. If daylight saving time skips it, the time after it.
    pub fn on(self, date: Date, zone: &TimeZone) -> Timestamp {
        let (hour, minute) = self.parts();
        let local = date.civil().at(hour, minute, 0, 0).to_zoned_datetime(zone.clone());
        Timestamp(local.map_or(i64::from(date.0) * 86_400_000, |local| local.timestamp().as_millisecond()))
    }

    /// The hour and the minute.
    pub const fn parts(self) -> (i8, i8) {
        let minutes = self.minutes % Self::MINUTES;
        ((minutes / 60) as i8, (minutes % 60) as i8)
    }
}

impl std::fmt::Display for TimeOfDay {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let (hour, minute) = self.parts();
        write!(f, "{hour:02}:{minute:02}")
    }
}

impl std::str::FromStr for TimeOfDay {
    type Err = TimeOfDayError;

    fn from_str(text: &str) -> Result<Self, TimeOfDayError> {
        let (hour, minute) = text.split_once(':').ok_or(TimeOfDayError)?;
        let number = |digits: &str, below: u16| {
            let plain = digits.len() == 2 && digits.bytes().all(|byte| byte.is_ascii_digit());
            digits.parse::<u16>().ok().filter(|number| plain && *number < below).ok_or(TimeOfDayError)
        };
        Ok(Self { minutes: number(hour, 24)? * 60 + number(minute, 60)? })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_parsed_and_other_texts_are_refused() {
        for text in ["00:00", "09:05", "15:00", "23:59"] {
            assert_eq!(text.parse::<TimeOfDay>().map(|time| time.to_string()), Ok(text.to_owned()));
        }
        assert_eq!("15:00".parse(), Ok(TimeOfDay::hour(15)));
        for text in ["", "15", "24:00", "12:60", "3:00", "15:00:00", "+1:00", "15.00", "１５:００"] {
            assert_eq!(text.parse::<TimeOfDay>(), Err(TimeOfDayError), "{text}");
        }
    }
}
