//! A stay as an iCalendar file (RFC 5545). Times are in UTC, so that the file needs no time zone definitions.

use contracts::payments::rooms_text;
use contracts::reservations::{HotelInfo, Quote, Reservation, Status};
use domain::{Date, HotelProfile, TimeOfDay};
use group::{Call, Client, Unavailable};
use guest_texts::{Locale, text};
use icalendar::{Calendar, Component as _, Event, EventLike as _, EventStatus, Property};
use protocol::Timestamp;

use crate::booking_links::BookingLinks;
use crate::{hotel_info, zone};

/// The file, in the guest's language. `call` is that of a caller who may see the reservation.
///
/// # Errors
/// When the service is unavailable.
pub async fn calendar_file(
    client: &Client,
    call: &Call,
    links: &BookingLinks,
    reservation: &Reservation,
    hotel: &HotelProfile,
) -> Result<String, Unavailable> {
    let details = guest_texts::guest_details(client, call, reservation.id).await?;
    let info = hotel_info::read(client, call, hotel.id).await?;
    Ok(calendar_text(guest_texts::locale(&details.language), links, reservation, hotel, &info))
}

/// The text of the file. It contains no secret link, because calendars are shared.
pub(crate) fn calendar_text(
    locale: Locale,
    links: &BookingLinks,
    reservation: &Reservation,
    hotel: &HotelProfile,
    info: &HotelInfo,
) -> String {
    let (quote, stay) = (&reservation.quote, reservation.stay());
    let title = match links.is_test(hotel) {
        true => text!(locale, "test-subject", subject = &hotel.name),
        false => hotel.name.clone(),
    };
    let location = [&hotel.name, &hotel.address, &hotel.city, &hotel.country];
    let location: Vec<_> = location.into_iter().filter(|part| !part.is_empty()).map(String::as_str).collect();
    let time_zone = zone::named(&hotel.time_zone);
    let start = zone::instant(&time_zone, stay.check_in(), info.check_in);
    let end = zone::instant(&time_zone, stay.check_out(), info.check_out);
    let event = Event::new()
        .uid(&format!("{}@{}", reservation.id, links.host()))
        .summary(&title)
        .description(&description(locale, quote, info))
        .location(&location.join(", "))
        .url(&links.plain_link(reservation.id))
        .append_property(Property::new("SEQUENCE", (reservation.version - 1).to_string()))
        .append_property(Property::new("DTSTAMP", utc(reservation.updated_at)))
        .append_property(Property::new("DTSTART", utc(start)))
        .append_property(Property::new("DTEND", utc(end)))
        .append_property(Property::new("GEO", format!("{:.6};{:.6}", hotel.latitude, hotel.longitude)))
        .status(match reservation.status {
            Status::Held => EventStatus::Tentative,
            Status::Confirmed | Status::CheckedIn | Status::CheckedOut => EventStatus::Confirmed,
            Status::Expired | Status::Cancelled | Status::NoShow => EventStatus::Cancelled,
        })
        .done();
    Calendar::empty()
        .append_property(Property::new("VERSION", "2.0"))
        .append_property(Property::new("PRODID", "-//Auberge//Bookings//EN"))
        .append_property(Property::new("CALSCALE", "GREGORIAN"))
        .append_property(Property::new("METHOD", "PUBLISH"))
        .push(event)
        .to_string()
}

/// Rooms, rate, and the times of arrival and departure.
fn description(locale: Locale, quote: &Quote, info: &HotelInfo) -> String {
    let day = |date: Date, time: TimeOfDay| {
        let date = language::date(locale, date.civil(), language::DateStyle::Full);
        let (hour, minute) = time.parts();
        (date, language::time(locale, jiff::civil::time(hour, minute, 0, 0)))
    };
    let (arrival, from) = day(quote.stay.check_in(), info.check_in);
    let (departure, until) = day(quote.stay.check_out(), info.check_out);
    let arrival = text!(locale, "arrival", date = arrival, time = from);
    let departure = text!(locale, "departure", date = departure, time = until);
    [
        format!("{} ({})", rooms_text(quote.rooms, &quote.room_name), quote.plan_name),
        text!(locale, "line", label = text!(locale, "check-in"), value = arrival),
        text!(locale, "line", label = text!(locale, "check-out"), value = departure),
    ]
    .join("\n")
}

fn utc(at: Timestamp) -> String {
    zone::local(&jiff::tz::TimeZone::UTC, at).strftime("%Y%m%dT%H%M%SZ").to_string()
}
