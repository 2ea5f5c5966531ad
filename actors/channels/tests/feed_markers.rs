//! Feeds with more than stays: markers for check-ins and check-outs, and text around the calendar.

use channels::read_feed;
use contracts::channels::FeedError;
use contracts::reservations::FeedZone;

/// The nights of 5 and 6 June.
const STAY: &str = "DTSTART;VALUE=DATE:20270605\nDTEND;VALUE=DATE:20270607";

fn calendar(events: &[&str]) -> String {
    let events = events.join("\nEND:VEVENT\nBEGIN:VEVENT\n");
    format!("BEGIN:VCALENDAR\nBEGIN:VEVENT\n{events}\nEND:VEVENT\nEND:VCALENDAR")
}

/// The closed nights as days of June 2027, and the number of unreadable events.
fn read(text: &str) -> Result<(Vec<i32>, u32), FeedError> {
    let zone = FeedZone { time_zone: "Europe/Rome".into(), today: "2027-06-01".parse().unwrap() };
    let reading = read_feed(text, &zone, &|| false)?;
    Ok((reading.closed.each().map(|night| night.0 - zone.today.0 + 1).collect(), reading.unreadable))
}

#[test]
fn the_marker_of_a_check_out_leaves_its_night_on_sale() {
    for (event, nights, unreadable) in [
        ("DTSTART:20270607T080000Z\nDTEND:20270607T090000Z\nSUMMARY:Jo Roe", vec![5, 6], 0),
        ("DTSTART:20270607T150000\nDURATION:PT1H\nSUMMARY:Check out: Jo Roe", vec![5, 6], 0),
        ("DTSTART;VALUE=DATE:20270607\nDTEND;VALUE=DATE:20270608\nSUMMARY:CHECK-OUT Jo", vec![5, 6], 0),
        // These can be guests.
        ("DTSTART:20270607T150000\nDURATION:PT1H\nSUMMARY:Jo Roe", vec![5, 6, 7], 0),
        ("DTSTART:20270607T110000\nDURATION:PT1H\nSUMMARY:Check-out Jo / check-in Al", vec![5, 6, 7], 0),
        ("DTSTART:20270607T000000Z\nDTEND:20270607T000000Z", vec![5, 6, 7], 0),
        ("DTSTART:20270607T150000\nDTEND:20270608T100000\nSUMMARY:Checkout at 10", vec![5, 6, 7], 0),
        ("DTSTART;VALUE=DATE:20270607\nDTEND;VALUE=DATE:20270608\nSUMMARY:Departamento", vec![5, 6, 7], 0),
        // No stay ends on that day.
        ("DTSTART:20270612T100000\nDURATION:PT1H\nSUMMARY:Check-out", vec![5, 6], 1),
        ("DTSTART;VALUE=DATE:20270612\nDTEND;VALUE=DATE:20270613\nSUMMARY:Check-out", vec![5, 6, 12], 1),
    ] {
        assert_eq!(read(&calendar(&[event, STAY])), Ok((nights, unreadable)), "{event}");
    }
}

#[test]
fn text_around_a_calendar_is_ignored_unless_it_has_a_part_of_one() {
    let whole = calendar(&[STAY]);
    for text in [
        format!("Warning: no cache\n\n{whole}\nGenerated in 0.2 s\n"),
        format!("<b>Notice</b><br />\u{feff}{whole}<!-- cached -->"),
    ] {
        assert_eq!(read(&text), Ok((vec![5, 6], 0)), "{text}");
    }
    for text in [format!("{whole}\nBEGIN:VCALENDAR\nBEGIN:VEV"), format!("{STAY}\nEND:VEVENT\n{whole}")] {
        assert_eq!(read(&text), Err(FeedError::Malformed), "{text}");
    }
}
