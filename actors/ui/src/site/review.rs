//! A guest's review of a stay: the invitation on the booking's page, and the form.

use contracts::reservations::{Refusal, Reservation, ReviewStay};
use contracts::search::{GetReviewOfStay, InvalidReview, RATING_MAX, Review, ReviewStatus, ReviewText};
use domain::ReservationId;
use group::Failure;
use poem::web::Path;
use poem::{Response, handler};
use serde_json::{Value, json};

use super::lookup::{self, OpenedBooking, Visitor};
use crate::kit::{Fields, Locale, PageContext, PageError, format, text};
use crate::parts::view::{Form, HotelView};

const FIELDS: [&str; 4] = ["rating", "title", "text", "author"];

#[handler]
pub(super) async fn show(
    mut context: PageContext,
    Path(id): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    // The key is that of the link in the invitation.
    let opened = lookup::booking(&mut context, &id, fields.get("key")).await?;
    let mut form = Form::of(&FIELDS);
    let name = &opened.reservation.guest.name;
    form.values.insert("author", name.split_whitespace().next().unwrap_or_default().to_owned());
    page(&mut context, &opened, form).await
}

#[handler]
pub(super) async fn send(
    mut context: PageContext,
    Path(id): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let opened = lookup::booking(&mut context, &id, "").await?;
    let locale = context.locale;
    let content = ReviewText {
        rating: fields.get("rating").parse().unwrap_or(0),
        title: fields.get("title").trim().to_owned(),
        text: fields.get("text").to_owned(),
        author: fields.get("author").trim().to_owned(),
    };
    let booking = format!("/bookings/{}", opened.reservation.id);
    let request = ReviewStay { reservation: opened.reservation.id, content };
    match context.client().call(&opened.call, request).await {
        Ok(()) => {
            context.flash("", text!(locale, "review-pending"));
            Ok(context.redirect(&booking))
        }
        Err(Failure::Refused(Refusal::InvalidReview(why))) => {
            let mut form = Form::typed(&FIELDS, &fields);
            form.field_error(why.field(), explain(locale, why));
            page(&mut context, &opened, form).await
        }
        Err(Failure::Refused(refusal)) => {
            context.flash("heed", refused(locale, &refusal));
            Ok(context.redirect(&booking))
        }
        Err(failure) => Err(failure.into()),
    }
}

async fn page(context: &mut PageContext, opened: &OpenedBooking, form: Form) -> Result<Response, PageError> {
    let reservation = &opened.reservation;
    let hotel = lookup::hotel(context, reservation.hotel).await?;
    let booking = format!("/bookings/{}", reservation.id);
    if !can_write(context, opened, &hotel) || of_stay(context, reservation.id).await.is_some() {
        return Ok(context.redirect(&booking));
    }
    let title = text!(context.locale, "review-title", hotel = &hotel.profile.name);
    let ratings: Vec<_> = (1..=RATING_MAX)
        .rev()
        .map(|rating| json!({ "value": rating, "checked": form.values["rating"] == rating.to_string() }))
        .collect();
    let view = json!({
        "form": form, "ratings": ratings, "action": format!("{booking}/review"), "back_href": booking,
        "picture": hotel.picture(context.now, true), "heading": title,
    });
    context.form_page("site/review.html", &title, view)
}

/// The review section of the booking's page: an invitation to write one, or its status.
pub(super) async fn card(context: &PageContext, opened: &OpenedBooking, hotel: &HotelView) -> Option<Value> {
    if !can_write(context, opened, hotel) {
        return None;
    }
    let locale = context.locale;
    let Some(review) = of_stay(context, opened.reservation.id).await else {
        let href = format!("/bookings/{}/review", opened.reservation.id);
        return Some(json!({ "text": text!(locale, "review-invite-text"), "href": href }));
    };
    let text = match &review.status {
        ReviewStatus::Pending => text!(locale, "review-pending"),
        ReviewStatus::Published => text!(locale, "review-published"),
        ReviewStatus::Rejected { reason } => text!(locale, "review-rejected", reason = reason),
    };
    Some(json!({ "text": text, "href": null }))
}

/// Where a guest reviews a stay, if it has no review.
pub(super) async fn href(
    context: &PageContext,
    reservation: &Reservation,
    hotel: &HotelView,
) -> Option<String> {
    if !is_over(context, reservation, hotel) || of_stay(context, reservation.id).await.is_some() {
        return None;
    }
    Some(format!("/bookings/{}/review", reservation.id))
}

fn can_write(context: &PageContext, opened: &OpenedBooking, hotel: &HotelView) -> bool {
    opened.visitor != Visitor::Staff && is_over(context, &opened.reservation, hotel)
}

fn is_over(context: &PageContext, reservation: &Reservation, hotel: &HotelView) -> bool {
    reservation.is_stay_over(format::today_in(context.hotel_now, &hotel.profile.time_zone))
}

/// The review of a stay. `None` also while `search` is unavailable: a second one is refused.
async fn of_stay(context: &PageContext, reservation: ReservationId) -> Option<Review> {
    let call = context.as_ui().await.ok()?;
    context.client().call(&call, GetReviewOfStay { reservation }).await.ok()?
}

fn explain(locale: Locale, why: InvalidReview) -> String {
    match why {
        InvalidReview::Rating { .. } => text!(locale, "review-rating-missing"),
        InvalidReview::Author { chars_max } => text!(locale, "review-author-wrong", max = chars_max),
        InvalidReview::Title { chars_max }
        | InvalidReview::Text { chars_max }
        | InvalidReview::Answer { chars_max }
        | InvalidReview::Reason { chars_max } => text!(locale, "review-too-long", max = chars_max),
    }
}

fn refused(locale: Locale, refusal: &Refusal) -> String {
    match refusal {
        Refusal::AlreadyReviewed => text!(locale, "review-already"),
        Refusal::StayNotOver { from } => {
            text!(locale, "review-too-early", date = format::day(locale, *from))
        }
        _ => text!(locale, "refused-other"),
    }
}
