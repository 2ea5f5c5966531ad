//! Finding a booking by the guest's details: a name, a phone number, an email address or a number.

use contracts::HotelTask;
use contracts::reservations::{FindReservations, GetReservation, Position, Reservation, Status};
use domain::ReservationId;
use poem::web::Path;
use poem::{Response, handler};
use serde_json::{Value, json};

use super::frame::{Desk, Section};
use super::words;
use crate::kit::{Fields, PageContext, PageError, format, text};

/// The most bookings on the page.
const FOUND_MAX: u32 = 60;
/// The longest text, in characters.
const TEXT_MAX: usize = 120;

#[handler]
pub(super) async fn find(
    mut context: PageContext,
    Path(hotel): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    let desk = Desk::open(&mut context, &hotel, HotelTask::Bookings).await?;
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
    let rows = |list: &[Reservation]| list.iter().map(|one| row(&context, &desk, one)).collect::<Vec<_>>();
    let view = json!({
        "q": text, "more": more,
        "lists": [{ "title": text!(context.locale, "desk-in-house-and-expected"), "rows": rows(&now) }, { "title": text!(context.locale, "desk-earlier-and-cancelled"), "rows": rows(&past) }],
    });
    desk.page(&mut context, "desk/find.html", Section::Other, "desk-search", view)
}

fn row(context: &PageContext, desk: &Desk, one: &Reservation) -> Value {
    let (word, pill) = words::status(context.locale, one.status());
    let stay = one.dates();
    json!({
        "href": desk.href(&format!("/bookings/{}", one.id)), "name": one.guest.name, "room": words::rooms(one),
        "contact": one.guest.phone.as_ref().unwrap_or(&one.guest.email),
        "from": format::day(context.locale, stay.check_in()), "nights": text!(context.locale, "nights", nights = stay.length()),
        "word": word, "pill": pill, "due": words::due(context, one),
    })
}
