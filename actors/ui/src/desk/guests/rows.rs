//! Guests and bookings as entries of lists, such as those of `desk/guests/rows.html`.

use contracts::reservations::{BookingNumber, ContactDetails, GuestRecord, Position, Reservation};
use domain::{Money, StayDates};
use serde::Serialize;

use crate::desk::frame::Desk;
use crate::desk::words;
use crate::kit::{Locale, PageContext};

#[derive(Serialize)]
pub(in crate::desk) struct GuestRow {
    id: String,
    href: String,
    name: String,
    phone: String,
    email: String,
    address: String,
}

#[derive(Serialize)]
pub(in crate::desk) struct BookingRow {
    href: String,
    number: String,
    pub name: String,
    room: String,
    dates: StayDates,
    nights: i32,
    source: String,
    total: Money,
    due: Option<String>,
    /// The word and the class of its pill.
    status: (String, &'static str),
}

impl GuestRow {
    pub fn new(locale: Locale, desk: &Desk, record: &GuestRecord) -> Self {
        let details = &record.details;
        Self {
            id: record.id.to_string(),
            href: super::href(desk, record.id),
            name: details.name.clone(),
            phone: details.phone.clone().unwrap_or_default(),
            email: details.email.clone().unwrap_or_default(),
            address: address(locale, details),
        }
    }
}

impl BookingRow {
    pub fn new(context: &PageContext, desk: &Desk, reservation: &Reservation) -> Self {
        let locale = context.locale;
        let dates = reservation.dates();
        Self {
            href: desk.href(&format!("/bookings/{}", reservation.id)),
            number: BookingNumber::from(reservation.id).to_string(),
            name: guest_texts::guest_name(locale, &reservation.booker.guest.name),
            room: words::rooms(reservation),
            dates,
            nights: reservation.last_day().0 - dates.check_in().0,
            source: words::source(locale, &reservation.origin.source),
            total: reservation.total(),
            due: words::due(context, reservation),
            status: words::status_of(locale, reservation),
        }
    }
}

/// The postal address in one line, without a masked street.
pub(in crate::desk) fn address(locale: Locale, details: &ContactDetails) -> String {
    let town: Vec<_> = [&details.postcode, &details.city].into_iter().filter_map(Option::as_deref).collect();
    let country = details.country.as_deref().map(|code| language::country(locale, code).unwrap_or(code));
    let town = town.join(" ");
    let street = details.address.as_deref().filter(|street| !protocol::disclosure::is_masked(street));
    let parts = [street, Some(town.as_str()), country];
    parts.into_iter().flatten().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(", ")
}

/// Where a list of bookings goes on: the parameter `after` of the page's address.
pub(in crate::desk) fn start(context: &PageContext) -> Option<Position> {
    let after = context.query().one::<input::Text<1, 64>, _>("after")?;
    let (rank, id) = after.split_once('-')?;
    Some(Position { rank: rank.parse().ok()?, reservation: id.parse().ok()? })
}

/// The parameter that [`start`] reads.
pub(in crate::desk) fn after(last: Position) -> String {
    format!("after={}-{}", last.rank, last.reservation)
}
