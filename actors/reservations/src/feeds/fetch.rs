//! Downloads a portal's feed, and reads its bookings.

use std::time::Duration;

use contracts::reservations::{FeedError, FeedEvent};
use domain::Date;
use icalendar::parser::{Property, unfold};
use outbound::{AddressRule, ResolveError};

use crate::state::short_hash;

const TIMEOUT: Duration = Duration::from_secs(20);
const REDIRECTS_MAX: usize = 3;
const BYTES_MAX: usize = 2 << 20;
/// With past ones.
const EVENTS_MAX: usize = 5_000;
/// Calendars have three levels of components.
const DEPTH_MAX: usize = 8;

/// The summaries of dates that a host has blocked at Airbnb or Vrbo. They repeat our own feed, and are no bookings. Booking.com calls
/// its bookings `CLOSED - Not available`.
const BLOCKS: [&str; 3] = ["Airbnb (Not available)", "Not available", "Blocked"];

#[derive(Debug)]
pub(crate) struct Fetcher {
    http: outbound::Client,
    rule: AddressRule,
}

impl Fetcher {
    pub fn new(rule: AddressRule) -> Result<Self, String> {
        let http = outbound::client(rule, "Auberge-Calendars/1", TIMEOUT, REDIRECTS_MAX);
        Ok(Self { http: http.map_err(|error| format!("the client of calendar feeds: {error}"))?, rule })
    }

    pub async fn fetch(&self, url: &str) -> Result<Vec<FeedEvent>, FeedError> {
        // Once more: the setting may have changed since the feed was added.
        let url = outbound::check_url(url, self.rule).map_err(|_| FeedError::ForbiddenAddress)?;
        let mut response =
            self.http.get(url).send().await.map_err(|error| match outbound::resolve_error(&error) {
                Some(ResolveError::Private) => FeedError::ForbiddenAddress,
                Some(ResolveError::Unknown) | None => FeedError::Unreachable,
            })?;
        if !response.status().is_success() {
            return Err(FeedError::Status(response.status().as_u16()));
        }
        let mut body = Vec::new();
        while let Some(chunk) = response.chunk().await.map_err(|_| FeedError::Unreachable)? {
            body.extend_from_slice(&chunk);
            if body.len() > BYTES_MAX {
                return Err(FeedError::TooLarge);
            }
        }
        let reading = tokio::task::spawn_blocking(move || events(&String::from_utf8_lossy(&body)));
        reading.await.unwrap_or(Err(FeedError::Malformed))
    }
}

/// The bookings of a file. One that is cut off, or has an event without dates, is refused: its missing bookings would be cancelled.
///
/// The library's parser of components recurses without a limit, so it gets single lines only.
fn events(text: &str) -> Result<Vec<FeedEvent>, FeedError> {
    let text = unfold(text.trim_start_matches('\u{feff}'));
    let (mut open, mut properties, mut events) = (Vec::new(), Vec::new(), Vec::new());
    let mut has_calendar = false;
    for line in text.lines().map(str::trim).filter(|line| !line.is_empty()) {
        let (key, name) = line.split_once(':').unwrap_or((line, ""));
        let is_in_event = open == ["VCALENDAR", "VEVENT"];
        if key.eq_ignore_ascii_case("BEGIN") && open.len() < DEPTH_MAX {
            open.push(name.to_ascii_uppercase());
            has_calendar |= open == ["VCALENDAR"];
        } else if key.eq_ignore_ascii_case("END") {
            open.pop().filter(|begun| begun.eq_ignore_ascii_case(name)).ok_or(FeedError::Malformed)?;
            if is_in_event {
                let properties = std::mem::take(&mut properties);
                if is_booking(&properties) {
                    events.push(event(&properties).ok_or(FeedError::Malformed)?);
                }
            }
        } else if key.eq_ignore_ascii_case("BEGIN") || open.is_empty() {
            return Err(FeedError::Malformed);
        } else if is_in_event {
            properties.push(Property::try_from(line).map_err(|_| FeedError::Malformed)?);
        }
        if events.len() > EVENTS_MAX {
            return Err(FeedError::TooLarge);
        }
    }
    if has_calendar && open.is_empty() { Ok(events) } else { Err(FeedError::Malformed) }
}

fn value<'a>(component: &'a [Property<'_>], name: &str) -> Option<&'a str> {
    let property = component.iter().find(|property| property.name.as_str().eq_ignore_ascii_case(name));
    property.map(|property| property.val.as_str().trim())
}

fn is_booking(component: &[Property<'_>]) -> bool {
    value(component, "STATUS") != Some("CANCELLED")
        && !BLOCKS.iter().any(|block| {
            value(component, "SUMMARY").is_some_and(|summary| summary.eq_ignore_ascii_case(block))
        })
}

/// Of a date with a time, only the date counts. An event without an end lasts for its `DURATION` in days, or for one night.
fn event(component: &[Property<'_>]) -> Option<FeedEvent> {
    let date = |text: &str| jiff::civil::Date::strptime("%Y%m%d", text.get(..8)?).ok().map(Date::from);
    let check_in = date(value(component, "DTSTART")?)?;
    let check_out = match (value(component, "DTEND"), value(component, "DURATION")) {
        (Some(end), _) => date(end)?,
        (None, Some(duration)) => {
            let span: jiff::Span = duration.parse().ok()?;
            check_in.plus_days(span.get_days() + 7 * span.get_weeks())
        }
        (None, None) => check_in,
    };
    let uid = value(component, "UID").map_or_else(|| short_hash(&check_in.to_string()), short_hash);
    (check_out >= check_in).then(|| FeedEvent {
        uid,
        check_in,
        check_out: check_out.max(check_in.plus_days(1)),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn calendar(events: &[&str]) -> String {
        let events: String =
            events.iter().map(|event| format!("BEGIN:VEVENT\n{event}\nEND:VEVENT\n")).collect();
        format!(
            "BEGIN:VCALENDAR\nPRODID;X-RICAL-TZSOURCE=TZINFO:-//Portal//EN\nVERSION:2.0\n{events}END:VCALENDAR\n"
        )
    }

    #[test]
    fn the_bookings_of_airbnb_booking_com_and_vrbo_are_read() {
        let text = calendar(&[
            "DTEND;VALUE=DATE:20270603\nDTSTART;VALUE=DATE:20270601\nUID:1418fb94e984-1@airbnb.com\nDESCRIPTION:Reservation URL: https://www.air\n bnb.com/hosting/HM1\\nPhone Number (Last 4 Digits): 0959\nSUMMARY:Reserved",
            "DTEND;VALUE=DATE:20271231\nDTSTART;VALUE=DATE:20271001\nUID:7f66@airbnb.com\nSUMMARY:Airbnb (Not available)",
            "DTSTAMP:20270101T101010Z\nDTSTART;VALUE=DATE:20270610\nDTEND;VALUE=DATE:20270612\nUID:a1@booking.com\nSUMMARY:CLOSED - Not available",
            "UID:vrbo-1\nDTSTART:20270620T160000\nDTEND:20270627T100000\nSUMMARY:Reserved - Zoë",
            "UID:vrbo-2\nDTSTART;VALUE=DATE:20270701\nDTEND;VALUE=DATE:20270702\nSUMMARY:Blocked",
            "UID:x\nDTSTART;VALUE=DATE:20270705\nDTEND;VALUE=DATE:20270707\nSTATUS:CANCELLED",
            "DTSTART;VALUE=DATE:20270801\nDURATION:P1W",
        ]);
        for text in [text.replace('\n', "\r\n"), format!("\u{feff}{text}")] {
            let stays: Vec<_> = events(&text)
                .unwrap()
                .iter()
                .map(|one| format!("{} {}", one.check_in, one.check_out))
                .collect();
            assert_eq!(
                stays,
                [
                    "2027-06-01 2027-06-03",
                    "2027-06-10 2027-06-12",
                    "2027-06-20 2027-06-27",
                    "2027-08-01 2027-08-08"
                ]
            );
        }
        assert_eq!(events(&calendar(&[])), Ok(Vec::new()));
    }

    #[test]
    fn a_damaged_file_is_not_an_empty_calendar() {
        let whole = calendar(&["UID:1\nDTSTART;VALUE=DATE:20270601\nDTEND;VALUE=DATE:20270603"]);
        for text in [
            "",
            "<html>Please sign in</html>",
            &whole[..whole.len() - 20],
            &whole.replace("20270601", "soon"),
            &whole.replace("20270603", "20270501"),
            &whole.replace("END:VEVENT\n", ""),
            &format!("{}END:VCALENDAR", "BEGIN:VCALENDAR\n".repeat(50_000)),
        ] {
            assert_eq!(events(text), Err(FeedError::Malformed), "{}", &text[..text.len().min(200)]);
        }
    }

    #[test]
    fn components_that_begin_in_the_middle_of_a_line_are_refused() {
        let text = format!("BEGIN:VCALENDAR\n{}END:VCALENDAR", "BEGIN:A\nEND:ABEGIN:B\n".repeat(3_000));
        assert_eq!(events(&text), Err(FeedError::Malformed));
    }

    #[test]
    fn the_properties_of_an_alarm_are_not_those_of_its_event() {
        let alarm = "BEGIN:VALARM\nSUMMARY:Blocked\nDURATION:PT5M\nEND:VALARM";
        let read = events(&calendar(&[&format!("{alarm}\nDTSTART:20270601\nDURATION:P3D")])).unwrap();
        assert_eq!(read[0].check_out.to_string(), "2027-06-04");
    }

    #[test]
    fn deep_and_wide_feeds_are_read_or_refused() {
        let syntax = hostile_input::Syntax {
            frames: &[
                ("BEGIN:VCALENDAR\n", "\nEND:VCALENDAR"),
                ("BEGIN:VCALENDAR\nBEGIN:VEVENT\nDTSTART:99991231\nDURATION", "\nEND:VEVENT\nEND:VCALENDAR"),
            ],
            pieces: &[
                ("BEGIN:A\n", "\nEND:A"),
                ("BEGIN:A\nEND:ABEGIN:B\n", ""),
                ("BEGIN:VEVENT\nDTSTART:20270601\nEND:VEVENT\n", ""),
                (";A=\"ż\"", ""),
                (":P1D\nX", ""),
                ("\n ", "\\"),
            ],
            core: ":P999999W",
            bytes_max: BYTES_MAX / 8,
        };
        syntax.fuzz(|text| assert!(events(text).unwrap_or_default().len() <= EVENTS_MAX));
    }
}
