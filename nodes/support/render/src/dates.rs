//! Formats dates and timestamps: in English, or as in a locale.

use jiff::{Timestamp, civil, tz::TimeZone};
use language::{Language, Locale};

/// Style of a formatted date.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum DateStyle {
    /// `23 Nov 2026`
    Short,
    /// `Mon 23 Nov 2026`
    #[default]
    Medium,
    /// `Monday, 23 November 2026`
    Long,
    /// `2026-11-23`
    Iso,
}

impl DateStyle {
    /// Looks up a style by its name in templates: `short`, `medium`, `long`, `iso`.
    pub fn of_name(name: &str) -> Option<Self> {
        match name {
            "short" => Some(Self::Short),
            "medium" => Some(Self::Medium),
            "long" => Some(Self::Long),
            "iso" => Some(Self::Iso),
            _ => None,
        }
    }

    /// `None` for the form that is the same in all languages.
    const fn localized(self) -> Option<language::DateStyle> {
        match self {
            Self::Short => Some(language::DateStyle::Short),
            Self::Medium => Some(language::DateStyle::Full),
            Self::Long => Some(language::DateStyle::Long),
            Self::Iso => None,
        }
    }

    fn format(self, locale: Option<Locale>, date: civil::Date) -> String {
        match (locale, self.localized()) {
            (Some(locale), Some(style)) => language::date(locale, date, style),
            _ => date.strftime(self.pattern()).to_string(),
        }
    }

    const fn pattern(self) -> &'static str {
        match self {
            Self::Short => "%-d %b %Y",
            Self::Medium => "%a %-d %b %Y",
            Self::Long => "%A, %-d %B %Y",
            Self::Iso => "%Y-%m-%d",
        }
    }
}

/// Formats a local date such as `2026-11-23`. `None` if it is not a date.
pub fn format_date(locale: Option<Locale>, date: &str, style: DateStyle) -> Option<String> {
    Some(style.format(locale, date.parse().ok()?))
}

/// Formats a time of day such as `15:00`. `None` if it is not one.
pub fn format_time(locale: Option<Locale>, time: &str) -> Option<String> {
    let time = civil::Time::strptime("%H:%M", time).ok()?;
    Some(locale.map_or_else(|| time.strftime("%H:%M").to_string(), |locale| language::time(locale, time)))
}

/// Formats a timestamp (RFC 3339, or milliseconds since the Unix epoch) in an IANA time zone: `Mon 23 Nov 2026, 15:00
/// CET`.
///
/// # Errors
/// Names the value that cannot be parsed, without repeating the input.
pub fn format_instant(
    locale: Option<Locale>,
    instant: &str,
    zone: &str,
    style: DateStyle,
) -> Result<String, &'static str> {
    let instant: Timestamp = match instant.parse::<i64>() {
        Ok(millis) => Timestamp::from_millisecond(millis).map_err(|_| "the timestamp is out of range")?,
        Err(_) => instant.parse().map_err(|_| "not an RFC 3339 timestamp")?,
    };
    let zone =
        if zone == "UTC" { TimeZone::UTC } else { TimeZone::get(zone).map_err(|_| "no such time zone")? };
    let local = instant.to_zoned_datetime(zone);
    let date = style.format(locale, local.date());
    let time = local.time();
    let time =
        locale.map_or_else(|| time.strftime("%H:%M").to_string(), |locale| language::time(locale, time));
    let separator = match locale.map(|locale| locale.language) {
        None => ", ",
        Some(Language::Japanese) => " ",
        Some(language) => language.separator(),
    };
    let zone = local.strftime("%Z").to_string();
    // Some time zones have no name but their difference from UTC.
    let utc = if locale.is_some() && zone.starts_with(['+', '-']) { "UTC" } else { "" };
    Ok(format!("{date}{separator}{time} {utc}{zone}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dates_are_formatted_in_each_style() {
        for (style, expect) in [
            (DateStyle::Short, "3 Nov 2026"),
            (DateStyle::Medium, "Tue 3 Nov 2026"),
            (DateStyle::Long, "Tuesday, 3 November 2026"),
            (DateStyle::Iso, "2026-11-03"),
        ] {
            assert_eq!(format_date(None, "2026-11-03", style).as_deref(), Some(expect));
        }
        assert_eq!(format_date(None, "2026-02-30", DateStyle::Short), None);
        assert_eq!(format_date(None, "tomorrow", DateStyle::Short), None);
        assert_eq!(format_time(None, "09:30").as_deref(), Some("09:30"));
        assert_eq!(format_time(None, "25:00"), None);
    }

    #[test]
    fn dates_follow_the_locale() {
        let instant =
            |tag, style| format_instant(Locale::of_tag(tag), "2026-12-11T23:30:00Z", "Asia/Tokyo", style);
        assert_eq!(instant("ja", DateStyle::Long).as_deref(), Ok("2026年12月12日土曜日 8:30 JST"));
        assert_eq!(instant("de", DateStyle::Short).as_deref(), Ok("12.12.2026, 08:30 JST"));
        let dubai =
            format_instant(Locale::of_tag("en"), "2026-12-11T23:30:00Z", "Asia/Dubai", DateStyle::Short);
        assert_eq!(dubai.as_deref(), Ok("12 Dec 2026, 03:30 UTC+04"));
        assert_eq!(
            format_date(Locale::of_tag("fr"), "2026-11-03", DateStyle::Iso).as_deref(),
            Some("2026-11-03")
        );
    }

    #[test]
    fn timestamps_are_formatted_in_the_given_time_zone() {
        for (instant, zone, expect) in [
            ("2026-07-01T21:30:00Z", "Europe/Warsaw", "1 Jul 2026, 23:30 CEST"),
            ("2026-12-01T23:30:00Z", "Europe/Warsaw", "2 Dec 2026, 00:30 CET"),
            ("0", "UTC", "1 Jan 1970, 00:00 UTC"),
        ] {
            assert_eq!(format_instant(None, instant, zone, DateStyle::Short).as_deref(), Ok(expect));
        }
        assert_eq!(
            format_instant(None, "2026-07-01", "UTC", DateStyle::Short),
            Err("not an RFC 3339 timestamp")
        );
        assert_eq!(format_instant(None, "0", "Mars/Olympus", DateStyle::Short), Err("no such time zone"));
    }
}
