//! A stay as an iCalendar file (RFC 5545). Times are in UTC, so that the file needs no time zone definitions.

use contracts::reservations::{Quote, Reservation, Status};
use domain::{Date, Hotel, HotelTimes, TimeOfDay};
use guest_texts::{Locale, text};
use icalendar::{Calendar, Component as _, Event, EventLike as _, EventStatus, Property};
use protocol::Timestamp;

use super::booking_links::BookingLinks;
use super::rooms;
use super::rooms::{Reader, Room};
use crate::frame::zone;

/// The file, in the guest's language. It contains no secret link, because calendars are shared.
pub fn calendar_file(links: &BookingLinks, reservation: &Reservation, hotel: &Hotel) -> String {
    let reader = Reader::guest(reservation, hotel);
    let locale = reader.locale;
    let quote = &reservation.standing_quote();
    let stay = quote.stay;
    let title = match links.is_test(hotel, reservation) {
        true => text!(locale, "test-subject", subject = &hotel.name),
        false => hotel.name.clone(),
    };
    let town = hotel.with_postcode(&hotel.city);
    let location = [&hotel.name, &hotel.address, &town, &hotel.country];
    let location: Vec<_> = location.into_iter().filter(|part| !part.is_empty()).map(String::as_str).collect();
    let time_zone = zone::named(&hotel.time_zone);
    let start = hotel.times.check_in.on(stay.check_in(), &time_zone);
    let end = hotel.times.check_out.on(stay.check_out(), &time_zone);
    let rooms = rooms::list(reader, reservation);
    let translated = quote.translated(hotel, locale.language.code());
    let mut event = Event::new()
        .uid(&format!("{}@{}", reservation.id, links.host()))
        .summary(&title)
        .description(&description(locale, &translated, rooms, hotel.times))
        .location(&location.join(", "))
        .url(&links.plain_link(reservation.id))
        .append_property(Property::new("SEQUENCE", (reservation.version - 1).to_string()))
        .append_property(Property::new("DTSTAMP", utc(reservation.updated_at)))
        .append_property(Property::new("DTSTART", utc(start)))
        .append_property(Property::new("DTEND", utc(end)))
        .status(match reservation.status() {
            Status::Held => EventStatus::Tentative,
            Status::Confirmed | Status::CheckedIn | Status::CheckedOut => EventStatus::Confirmed,
            Status::Expired | Status::Cancelled | Status::NoShow => EventStatus::Cancelled,
        })
        .done();
    if let Some((latitude, longitude)) = hotel.exact_position() {
        event.append_property(Property::new("GEO", format!("{latitude:.6};{longitude:.6}")));
    }
    calendar().push(event).to_string()
}

/// A calendar without events.
pub(crate) fn calendar() -> Calendar {
    Calendar::empty()
        .append_property(Property::new("VERSION", "2.0"))
        .append_property(Property::new("PRODID", "-//Auberge//Bookings//EN"))
        .append_property(Property::new("CALSCALE", "GREGORIAN"))
        .append_property(Property::new("METHOD", "PUBLISH"))
        .done()
}

/// Rooms, rate, and the times of arrival and departure.
fn description(locale: Locale, quote: &Quote, rooms: Vec<Room>, times: HotelTimes) -> String {
    let day = |date: Date, time: TimeOfDay| {
        let date = language::date(locale, date.civil(), language::DateStyle::Full);
        let (hour, minute) = time.parts();
        (date, language::time(locale, jiff::civil::time(hour, minute, 0, 0)))
    };
    let (arrival, from) = day(quote.stay.check_in(), times.check_in);
    let (departure, until) = day(quote.stay.check_out(), times.check_out);
    let arrival = text!(locale, "arrival", date = arrival, time = from);
    let departure = text!(locale, "departure", date = departure, time = until);
    let line = |room: Room| {
        let mut parts = vec![format!("{} ({})", room.room_type, room.rate_plan)];
        parts.extend(
            room.details.into_iter().chain([room.guest_name, room.price]).filter(|part| !part.is_empty()),
        );
        text!(locale, "line", label = room.label, value = parts.join(" · "))
    };
    let rooms: Vec<_> = rooms.into_iter().map(line).collect();
    [
        if rooms.is_empty() {
            format!("{} ({})", quote.rooms_text(), quote.plan_name)
        } else {
            rooms.join("\n")
        },
        text!(locale, "line", label = text!(locale, "check-in"), value = arrival),
        text!(locale, "line", label = text!(locale, "check-out"), value = departure),
    ]
    .join("\n")
}

pub(crate) fn utc(at: Timestamp) -> String {
    zone::local(&jiff::tz::TimeZone::UTC, at).strftime("%Y%m%dT%H%M%SZ").to_string()
}
