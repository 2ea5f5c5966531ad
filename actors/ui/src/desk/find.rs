//! The one search for guests and their bookings. Without a text it is the list of all guests.

use contracts::reservations::{BookingNumber, GetReservation, GuestPosition, ListGuests};
use contracts::scope;
use domain::ReservationId;
use input::{Input, Text};
use poem::{Response, handler};
use serde::Serialize;

use super::frame::{Desk, Section};
use super::guests::rows::{BookingRow, GuestRow};
use crate::kit::{Fields, Form, PageContext, PageError, escape, template, text};

/// The guests on a page.
const FOUND_MAX: u32 = 30;

#[derive(Clone, Input)]
struct Search {
    #[input(Text<0, 254>, default)]
    q: String,
    #[input(Text<0, 1_000>, default)]
    after: String,
}

#[derive(Serialize)]
struct FindPage {
    q: String,
    bookings: Vec<BookingRow>,
    guests: Vec<GuestRow>,
    /// The query of the next page.
    next: Option<String>,
    /// Whether the search has stopped before the page was full.
    has_stopped: bool,
}

template!(FindPage, "desk/find.html");

#[handler]
pub(super) async fn find(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::DESK_WRITE).await?;
    let Search { q, after } = Form::<Search>::new(&context).read(&fields).ok_or(PageError::BadRequest)?;
    let hotel = desk.hotel.id;
    let locale = context.locale;
    // An id opens the booking, also one that was never confirmed.
    if let Ok(reservation) = q.to_lowercase().parse::<ReservationId>()
        && let Ok(found) = context.attempt(&desk.call, GetReservation { reservation }).await?
        && found.hotel == hotel
    {
        return Ok(context.redirect(&desk.href(&format!("/bookings/{reservation}"))));
    }
    let after = position(&after);
    let with_reservations = !q.is_empty();
    let request = ListGuests { hotel, text: q.clone(), after, limit: FOUND_MAX, with_reservations };
    let found = context.find(&desk.call, request).await?;
    let number = q.parse::<BookingNumber>().ok();
    let numbered: Vec<_> = found
        .reservations
        .iter()
        .map(|one| one.id)
        .filter(|id| number == Some(BookingNumber::from(*id)))
        .collect();
    if let [reservation] = numbered.as_slice() {
        return Ok(context.redirect(&desk.href(&format!("/bookings/{reservation}"))));
    }
    let next = |GuestPosition { word, kind, term, guest }: GuestPosition| {
        format!("?q={}&after={word}.{kind}.{guest}.{}", escape(&q), escape(&term))
    };
    let title = if q.is_empty() {
        text!(locale, "desk-guests")
    } else {
        text!(locale, "desk-results-for-query", query = &q)
    };
    let page = FindPage {
        bookings: found.reservations.iter().map(|one| BookingRow::new(&context, &desk, one)).collect(),
        guests: found.items.iter().map(|record| GuestRow::new(locale, &desk, record)).collect(),
        has_stopped: found.next.is_some() && found.items.len() < FOUND_MAX as usize,
        next: found.next.map(next),
        q,
    };
    desk.show(&mut context, Section::Guests, &title, &page)
}

fn position(text: &str) -> Option<GuestPosition> {
    let mut parts = text.splitn(4, '.');
    Some(GuestPosition {
        word: parts.next()?.parse().ok()?,
        kind: parts.next()?.parse().ok()?,
        guest: parts.next()?.parse().ok()?,
        term: parts.next()?.to_owned(),
    })
}
