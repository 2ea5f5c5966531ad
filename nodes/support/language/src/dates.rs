//! Formatting of dates and times.

use std::sync::LazyLock;

use icu_calendar::{Date, Gregorian};
use icu_datetime::fieldsets::{MD, MDE, MDET, T, YMD, YMDE, YMDET};
use icu_datetime::input::{DateTime, Time};
use icu_datetime::options::TimePrecision;
use icu_datetime::{DateTimeFormatterPreferences, FixedCalendarDateTimeFormatter, NoCalendarFormatter};
use jiff::civil;

use crate::Locale;

/// Which parts of a date are shown.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DateStyle {
    /// `Friday, 27 November 2026`
    Long,
    /// `Fri, 27 Nov 2026`
    Full,
    /// `27 Nov 2026`
    Short,
    /// `Fri 27 Nov`
    WithoutYear,
    /// `27 Nov`
    DayAndMonth,
}

type Formatter<Fields> = FixedCalendarDateTimeFormatter<Gregorian, Fields>;

struct Formatters {
    long: Formatter<YMDE>,
    short: Formatter<YMD>,
    full: Formatter<YMDE>,
    without_year: Formatter<MDE>,
    day_and_month: Formatter<MD>,
    full_with_time: Formatter<YMDET>,
    without_year_with_time: Formatter<MDET>,
    time: NoCalendarFormatter<T>,
}

impl Formatters {
    fn new(tag: &str) -> Self {
        let locale: icu_locale_core::Locale = tag.parse().expect("a valid tag");
        let preferences = DateTimeFormatterPreferences::from(&locale);
        let minutes = TimePrecision::Minute;
        let found = "CLDR has this language";
        Self {
            long: Formatter::try_new(preferences, YMDE::long()).expect(found),
            short: Formatter::try_new(preferences, YMD::medium()).expect(found),
            full: Formatter::try_new(preferences, YMDE::medium()).expect(found),
            without_year: Formatter::try_new(preferences, MDE::medium()).expect(found),
            day_and_month: Formatter::try_new(preferences, MD::medium()).expect(found),
            full_with_time: Formatter::try_new(preferences, YMDE::medium().with_time(minutes)).expect(found),
            without_year_with_time: Formatter::try_new(preferences, MDE::medium().with_time(minutes))
                .expect(found),
            time: NoCalendarFormatter::try_new(preferences, T::medium().with_time_precision(minutes))
                .expect(found),
        }
    }
}

static FORMATTERS: LazyLock<[Formatters; Locale::TAGS.len()]> =
    LazyLock::new(|| Locale::TAGS.map(Formatters::new));

pub(crate) fn gregorian(date: civil::Date) -> Date<Gregorian> {
    Date::try_new_gregorian(date.year().into(), date.month().unsigned_abs(), date.day().unsigned_abs())
        .expect("jiff and ICU4X have the same calendar")
}

/// Formats a date.
pub fn date(locale: Locale, date: civil::Date, style: DateStyle) -> String {
    let formatters = &FORMATTERS[locale.index()];
    let date = gregorian(date);
    match style {
        DateStyle::Long => formatters.long.format(&date).to_string(),
        DateStyle::Short => formatters.short.format(&date).to_string(),
        DateStyle::Full => formatters.full.format(&date).to_string(),
        DateStyle::WithoutYear => formatters.without_year.format(&date).to_string(),
        DateStyle::DayAndMonth => formatters.day_and_month.format(&date).to_string(),
    }
}

fn clock(time: civil::Time) -> Time {
    Time::try_new(time.hour().unsigned_abs(), time.minute().unsigned_abs(), 0, 0).expect("a valid time")
}

/// Formats a time of day to the minute: `15:00`.
pub fn time(locale: Locale, time: civil::Time) -> String {
    FORMATTERS[locale.index()].time.format(&clock(time)).to_string()
}

/// Formats a date with the time to the minute: `Wed, 25 Nov 2026, 15:00`.
pub fn date_time(locale: Locale, at: civil::DateTime, with_year: bool) -> String {
    let formatters = &FORMATTERS[locale.index()];
    let at = DateTime { date: gregorian(at.date()), time: clock(at.time()) };
    if with_year {
        formatters.full_with_time.format(&at).to_string()
    } else {
        formatters.without_year_with_time.format(&at).to_string()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dates_are_formatted_in_each_language() {
        let day = civil::date(2026, 11, 27);
        let table = [
            ("en-GB", "Fri, 27 Nov 2026", "Fri 27 Nov", "27 Nov"),
            ("en-US", "Fri, Nov 27, 2026", "Fri, Nov 27", "Nov 27"),
            ("de", "Fr., 27.11.2026", "Fr., 27. Nov.", "27. Nov."),
            ("fr", "ven. 27 nov. 2026", "ven. 27 nov.", "27 nov."),
            ("es", "vie, 27 nov 2026", "vie, 27 nov", "27 nov"),
            ("pt", "sex., 27 de nov. de 2026", "sex., 27 de nov.", "27 de nov."),
            ("ja", "2026/11/27(金)", "11月27日(金)", "11月27日"),
        ];
        for (tag, full, without_year, day_and_month) in table {
            let locale = Locale::accepted(tag);
            assert_eq!(date(locale, day, DateStyle::Full), full);
            assert_eq!(date(locale, day, DateStyle::WithoutYear), without_year);
            assert_eq!(date(locale, day, DateStyle::DayAndMonth), day_and_month);
        }
        assert!(date(Locale::accepted("ar"), day, DateStyle::WithoutYear).contains("27 نوفمبر"));
    }

    #[test]
    fn times_follow_the_locale() {
        let at = civil::date(2026, 11, 23).at(13, 5, 0, 0);
        for (tag, with_year, expected) in [
            ("en-GB", true, "Mon, 23 Nov 2026, 13:05"),
            ("en-US", false, "Mon, Nov 23, 1:05\u{202f}PM"),
            ("de", false, "Mo., 23. Nov., 13:05"),
            ("ja", true, "2026/11/23(月) 13:05"),
        ] {
            assert_eq!(date_time(Locale::accepted(tag), at, with_year), expected);
        }
        assert_eq!(time(Locale::accepted("de"), at.time()), "13:05");
        assert_eq!(time(Locale::accepted("en-US"), at.time()), "1:05\u{202f}PM");
    }
}
