//! The one search for guests and their bookings. Without a text it is the list of all guests.

use contracts::reservations::{
    BookingNumber, FindRegistered, FoundPerson, GetReservation, GuestPosition, ListGuests, RegisteredPage,
};
use contracts::scope;
use domain::ReservationId;
use input::Text;
use poem::{Response, handler};
use serde::Serialize;

use super::frame::{Desk, Section};
use super::guests::rows::{BookingRow, GuestRow};
use crate::kit::{Fields, PageContext, PageError, escape, template, text};

/// The guests on a page.
const FOUND_MAX: u32 = 30;

#[derive(Serialize)]
struct FindPage {
    q: String,
    bookings: Vec<BookingRow>,
    guests: Vec<GuestRow>,
    registered: Vec<RegisteredRow>,
    has_more_registered: bool,
    /// The query of the next page.
    next: Option<String>,
    /// Whether the search has stopped before the page was full.
    has_stopped: bool,
}

template!(FindPage, "desk/find.html");

/// A person in the guest register, with their latest stay.
#[derive(Serialize)]
struct RegisteredRow {
    id: String,
    href: String,
    number: String,
    person: FoundPerson,
}

#[handler]
pub(super) async fn find(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::DESK_WRITE).await?;
    let q = fields.one::<Option<Text<0, 254>>, Option<String>>("q");
    let q = q.ok_or(PageError::BadRequest)?.unwrap_or_default();
    let hotel = desk.hotel.id;
    let locale = context.locale;
    // An id opens the booking, also one that was never confirmed.
    if let Ok(reservation) = q.to_lowercase().parse::<ReservationId>()
        && let Ok(booking) = context.attempt(&desk.call.masked(), GetReservation { reservation }).await?
        && booking.hotel == hotel
    {
        return Ok(context.redirect(&desk.href(&format!("/bookings/{reservation}"))));
    }
    let after: Option<GuestPosition> = context.unseal(&fields, "after");
    let with_reservations = !q.is_empty();
    // Companions have no record, and the register has no email addresses.
    let registered = if after.is_none() && !q.is_empty() && !q.contains('@') {
        context
            .find(&desk.call, FindRegistered { hotel, text: q.clone(), after: None, limit: FOUND_MAX })
            .await?
    } else {
        RegisteredPage::default()
    };
    let request = ListGuests { hotel, text: q.clone(), after, limit: FOUND_MAX, with_reservations };
    let matches = context.find(&desk.call.masked(), request).await?;
    let number = q.parse::<BookingNumber>().ok();
    let ids = matches.reservations.iter().map(|one| one.id);
    let numbered: Vec<_> = ids.filter(|id| number == Some(BookingNumber::from(*id))).collect();
    if let [reservation] = numbered.as_slice() {
        return Ok(context.redirect(&desk.href(&format!("/bookings/{reservation}"))));
    }
    // Sealed, because a position contains a term of the index, such as a whole phone number.
    let next = |position: GuestPosition| {
        format!("?q={}&after={}", escape(&q), context.site.dependencies.sessions.seal(&position, None))
    };
    let title = if q.is_empty() {
        text!(locale, "desk-guests")
    } else {
        text!(locale, "desk-results-for-query", query = &q)
    };
    let person = |person: FoundPerson| RegisteredRow {
        id: person.id.to_string(),
        href: desk.href(&format!("/bookings/{}", person.reservation)),
        number: BookingNumber::from(person.reservation).to_string(),
        person,
    };
    let page = FindPage {
        has_more_registered: registered.next.is_some(),
        registered: registered.items.into_iter().map(person).collect(),
        bookings: matches.reservations.iter().map(|one| BookingRow::new(&context, &desk, one)).collect(),
        guests: matches.items.iter().map(|record| GuestRow::new(locale, &desk, record)).collect(),
        has_stopped: matches.next.is_some() && matches.items.len() < FOUND_MAX as usize,
        next: matches.next.map(next),
        q,
    };
    desk.show(&mut context, Section::Guests, &title, &page)
}
