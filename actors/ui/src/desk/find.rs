//! Finding a booking by the guest's details: a name, a phone number, an email address or a number.

use contracts::reservations::{FindReservations, GetReservation, Position, Reservation, Status};
use contracts::scope;
use domain::ReservationId;
use poem::{Response, handler};
use serde::Serialize;

use super::frame::{Desk, Section};
use super::words;
use crate::kit::{Fields, PageContext, PageError, format, template, text};

/// The most bookings on the page.
const FOUND_MAX: u32 = 60;
/// The longest text, in characters.
const TEXT_MAX: usize = 120;

#[derive(Serialize)]
struct FindPage {
    q: String,
    /// Where the search goes on.
    more: Option<String>,
    now: Vec<Found>,
    past: Vec<Found>,
}

template!(FindPage, "desk/find.html");

/// A booking in a list.
#[derive(Serialize)]
struct Found {
    id: String,
    name: String,
    contact: String,
    room: String,
    from: String,
    nights: u32,
    due: Option<String>,
    word: String,
    pill: &'static str,
}

#[handler]
pub(super) async fn find(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::DESK_WRITE).await?;
    let text: String = fields.get("q").chars().take(TEXT_MAX).collect();
    let client = context.client().clone();
    // A number opens the booking, also one that was never confirmed.
    if let Ok(reservation) = text.to_lowercase().parse::<ReservationId>()
        && let Ok(found) = client.call(&desk.call, GetReservation { reservation }).await
        && found.hotel == desk.hotel.id
    {
        return Ok(context.redirect(&desk.href(&format!("/bookings/{reservation}"))));
    }
    let after = fields
        .get("after")
        .split_once('-')
        .and_then(|(rank, id)| Some(Position { rank: rank.parse().ok()?, reservation: id.parse().ok()? }));
    let request = FindReservations { hotel: desk.hotel.id, text: text.clone(), limit: FOUND_MAX, after };
    let page = client.call(&desk.call, request).await?;
    let more = page.scanned_to.map(|last| format!("{}-{}", last.rank, last.reservation));
    let found = page.items.into_iter().map(|(_, one)| one);
    // Guests who are here or expected come first.
    let (mut now, past): (Vec<_>, Vec<_>) = found.partition(|one| {
        matches!(one.status(), Status::CheckedIn | Status::Confirmed | Status::Held)
            && one.departure() >= desk.today
    });
    now.reverse();
    let rows = |list: Vec<_>| list.into_iter().map(|one| row(&context, one)).collect();
    let page = FindPage { q: text, more, now: rows(now), past: rows(past) };
    let title = text!(context.locale, "desk-search");
    desk.show(&mut context, Section::Other, &title, &page)
}

fn row(context: &PageContext, one: Reservation) -> Found {
    let (word, pill) = words::status(context.locale, one.status());
    Found {
        id: one.id.to_string(),
        room: words::rooms(&one),
        from: format::day(context.locale, one.dates().check_in()),
        nights: one.dates().length(),
        due: words::due(context, &one),
        name: one.guest.name,
        contact: one.guest.phone.unwrap_or(one.guest.email),
        word,
        pill,
    }
}
