//! The bookings of a surge, which staff cancel or keep with one button.

use contracts::reservations::{GetNightAudit, Reservation, ReviewSurge, SURGE_REVIEW_MAX, SurgeReview};
use contracts::scope;
use domain::Money;
use poem::{Response, handler};
use serde::Serialize;

use super::frame::{Desk, Section};
use super::guests::rows::BookingRow;
use super::{named_bookings, words};
use crate::kit::{Fields, Form, PageContext, PageError, template, text};

#[derive(Serialize)]
struct SurgePage {
    rows: Vec<SurgeRow>,
    has_more: bool,
}

template!(SurgePage, "desk/surge.html");

#[derive(Serialize)]
struct SurgeRow {
    id: String,
    booking: BookingRow,
    /// Masked, which leaves the domain.
    email: String,
    amount: Money,
}

#[handler]
pub(super) async fn show(mut context: PageContext) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::DESK_WRITE).await?;
    let mut ids = context.find(&desk.call, GetNightAudit { hotel: desk.hotel.id }).await?.surge;
    let has_more = ids.len() > SURGE_REVIEW_MAX;
    ids.truncate(SURGE_REVIEW_MAX);
    let bookings = named_bookings::read(&context, &desk, &ids).await;
    let row = |one: &Reservation| SurgeRow {
        id: one.id.to_string(),
        booking: BookingRow::new(&context, &desk, one),
        email: words::email(one).to_owned(),
        amount: Money::new(one.booked_total(), one.currency),
    };
    let page = SurgePage { rows: ids.iter().filter_map(|id| bookings.get(id)).map(row).collect(), has_more };
    let title = text!(context.locale, "desk-surge");
    desk.show(&mut context, Section::Other, &title, &page)
}

/// The form names all its rows as kept, so a booking that came after the page was shown stays in the surge.
#[handler]
pub(super) async fn decide(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let mut review = Form::<SurgeReview>::of_button(&context, &fields)?;
    if fields.has("keep_all") {
        review.cancelled.clear();
    }
    let desk = Desk::of(&mut context, scope::DESK_WRITE).await?;
    let done = if review.cancelled.is_empty() { "desk-saved" } else { "desk-surge-cancelled" };
    desk.act(&mut context, ReviewSurge { hotel: desk.hotel.id, review }, done, &desk.href("")).await
}
