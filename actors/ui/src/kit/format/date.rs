//! Dates and instants, in the hotel's time zone.

use domain::{Date, TimeOfDay};
use jiff::civil;
use jiff::tz::TimeZone;
use language::{DateStyle, Locale};
use protocol::Timestamp;

/// Formats a date with its year: `Fri, 27 Nov 2026`.
pub(crate) fn day(locale: Locale, date: Date) -> String {
    language::date(locale, date.civil(), DateStyle::Full)
}

/// The short name of the month at the front desk: `Nov`.
pub(crate) fn month(locale: Locale, date: Date) -> String {
    crate::kit::text::text!(locale, &format!("desk-month-{}", date.civil().month()))
}

/// The short name of the weekday: `Fri`.
pub(crate) fn weekday(locale: Locale, date: Date) -> String {
    language::weekday(locale, date.civil())
}

/// Formats a date without its weekday and year: `27 Nov`.
pub(crate) fn day_month(locale: Locale, date: Date) -> String {
    language::date(locale, date.civil(), DateStyle::DayAndMonth)
}

/// Formats a date with its weekday: `Fri 27 Nov`, with the year only if the date is more than [`NEAR_DAYS`] days from now.
pub(crate) fn near_day(locale: Locale, date: Date, now: Timestamp) -> String {
    let is_near = i64::from((date.0 - today_in(now, "UTC").0).abs()) <= NEAR_DAYS;
    language::date(locale, date.civil(), if is_near { DateStyle::WithoutYear } else { DateStyle::Full })
}

/// Formats a time of day: `15:00`.
pub(crate) fn time(locale: Locale, time: TimeOfDay) -> String {
    let (hour, minute) = time.parts();
    language::time(locale, civil::time(hour, minute, 0, 0))
}

fn zoned(at: Timestamp, zone: &str) -> civil::DateTime {
    let zone = TimeZone::get(zone).unwrap_or(TimeZone::UTC);
    let instant = jiff::Timestamp::from_millisecond(at.millis()).unwrap_or_default();
    zone.to_datetime(instant)
}

/// Formats an instant in a time zone: `Wed, 25 Nov 2026, 15:00`.
pub(crate) fn instant(locale: Locale, at: Timestamp, zone: &str) -> String {
    language::date_time(locale, zoned(at, zone), true)
}

/// Formats a deadline: `Wed 25 Nov, 15:00`, with the year only if the deadline is more than [`NEAR_DAYS`] days from now.
pub(crate) fn deadline(locale: Locale, at: Timestamp, zone: &str, now: Timestamp) -> String {
    let distance_days = (at.seconds() - now.seconds()).abs() / 86_400;
    language::date_time(locale, zoned(at, zone), distance_days > NEAR_DAYS)
}

/// The greatest distance of a date from now that is unambiguous without its year, in days.
const NEAR_DAYS: i64 = 270;

/// The local hour and minute in a time zone, as [`TimeOfDay::parts`].
pub(crate) fn local_time(at: Timestamp, zone: &str) -> (i8, i8) {
    let local = zoned(at, zone);
    (local.hour(), local.minute())
}

/// The local date in a time zone.
pub(crate) fn today_in(at: Timestamp, zone: &str) -> Date {
    Date::from(zoned(at, zone).date())
}

/// The business date of a hotel.
pub(crate) fn business_date(hotel: &domain::Hotel, at: Timestamp) -> Date {
    hotel.times.business_date(&TimeZone::get(&hotel.time_zone).unwrap_or(TimeZone::UTC), at)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_year_is_shown_where_it_is_needed() {
        let now = Timestamp(1_795_435_200_000); // 2026-11-23
        assert_eq!(near_day(Locale::DEFAULT, "2026-11-27".parse().unwrap(), now), "Fri 27 Nov");
        assert_eq!(near_day(Locale::DEFAULT, "2027-11-27".parse().unwrap(), now), "Sat, 27 Nov 2027");
    }

    #[test]
    fn instants_are_formatted_in_the_time_zone_of_the_hotel() {
        let at = Timestamp(1_795_435_200_000);
        for (zone, expected, hour, today) in [
            ("Europe/Paris", "Mon, 23 Nov 2026, 13:00", 13, "2026-11-23"),
            ("Asia/Tokyo", "Mon, 23 Nov 2026, 21:00", 21, "2026-11-23"),
            ("Pacific/Kiritimati", "Tue, 24 Nov 2026, 02:00", 2, "2026-11-24"),
            ("Nowhere/At_All", "Mon, 23 Nov 2026, 12:00", 12, "2026-11-23"),
        ] {
            assert_eq!(instant(Locale::DEFAULT, at, zone), expected);
            assert_eq!(local_time(at, zone), (hour, 0));
            assert_eq!(today_in(at, zone).to_string(), today);
        }
    }
}
