//! Splits a file into its events. The library gets one at a time, so that a damaged event spoils no other, and only its dates.

use std::collections::BTreeMap;

use contracts::channels::FeedError;
use contracts::reservations::{CALENDAR_NIGHTS_MAX, FeedReading, FeedZone, Nights};
use jiff::tz::TimeZone;

use super::event;

/// With past ones.
const EVENTS_MAX: usize = 5_000;
/// Calendars have three levels of components.
const DEPTH_MAX: usize = 8;

#[derive(Default)]
struct Event<'a> {
    uid: &'a str,
    /// The lines with its dates.
    lines: String,
    is_series: bool,
    is_cancelled: bool,
    /// The parameters and the value of its `RECURRENCE-ID`: it replaces that occurrence of a series.
    replaces: Option<&'a str>,
}

/// The nights from today on that a file closes. Every event closes its nights, whatever its title.
///
/// # Errors
/// If the file is no whole calendar: its missing nights would go on sale. Also if it is too large, or once `is_late`.
pub fn read(text: &str, zone: &FeedZone, is_late: &dyn Fn() -> bool) -> Result<FeedReading, FeedError> {
    let text =
        text.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace("\n ", "").replace("\n\t", "");
    let events = events(&text)?;
    let mut replaced = BTreeMap::<&str, String>::new();
    for (uid, occurrence) in events.iter().filter_map(|event| Some((event.uid, event.replaces?))) {
        replaced.entry(uid).or_default().extend(["EXDATE", occurrence, "\n"]);
    }
    let window = Nights { from: zone.today, to: zone.today.plus_days(CALENDAR_NIGHTS_MAX) };
    let zone = TimeZone::get(&zone.time_zone).unwrap_or(TimeZone::UTC);
    let mut reading = FeedReading::default();
    for mut one in events.into_iter().filter(|event| !event.is_cancelled) {
        if is_late() {
            return Err(FeedError::TooLarge);
        }
        if one.is_series && one.replaces.is_none() {
            one.lines.extend(replaced.remove(one.uid));
        }
        let (nights, is_whole) = event::nights(&one.lines, &zone, window).unwrap_or_default();
        let moves_series = one.replaces.is_some_and(|occurrence| occurrence.contains("THISANDFUTURE"));
        reading.closed = reading.closed.union(&nights);
        reading.unreadable += u32::from(!is_whole || moves_series);
    }
    Ok(reading)
}

/// `text` is unfolded.
fn events(text: &str) -> Result<Vec<Event<'_>>, FeedError> {
    let mut open = Vec::<String>::new();
    let mut event = Event::default();
    let mut events = Vec::new();
    let mut has_calendar = false;
    for line in text.lines().map(str::trim).filter(|line| !line.is_empty()) {
        let (name, rest) = line.split_at(line.find([':', ';']).unwrap_or(line.len()));
        let value = rest.get(1..).unwrap_or_default();
        let is_in_event = open == ["VCALENDAR", "VEVENT"];
        match name.to_ascii_uppercase().as_str() {
            // The text after a raw line break in a description, such as "End: Friday".
            "BEGIN" | "END" if is_in_event && value.starts_with(' ') => {}
            "BEGIN" if open.len() < DEPTH_MAX => {
                open.push(value.to_ascii_uppercase());
                has_calendar |= open == ["VCALENDAR"];
            }
            "END" => {
                open.pop().filter(|begun| begun.eq_ignore_ascii_case(value)).ok_or(FeedError::Malformed)?;
                events.extend(is_in_event.then(|| std::mem::take(&mut event)));
            }
            name if name == "BEGIN" || open.is_empty() => return Err(FeedError::Malformed),
            _ if !is_in_event => {}
            "UID" => event.uid = value,
            "STATUS" => event.is_cancelled |= value.eq_ignore_ascii_case("CANCELLED"),
            "RECURRENCE-ID" => event.replaces = Some(rest),
            name @ ("DTSTART" | "DTEND" | "DURATION" | "RRULE" | "RDATE" | "EXDATE") => {
                event.is_series |= name == "RRULE";
                event.lines.extend([line, "\n"]);
            }
            _ => {}
        }
        if events.len() > EVENTS_MAX {
            return Err(FeedError::TooLarge);
        }
    }
    if has_calendar && open.is_empty() { Ok(events) } else { Err(FeedError::Malformed) }
}
