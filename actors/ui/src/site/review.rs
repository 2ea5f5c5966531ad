//! A guest's review of a stay: the invitation on the booking's page, and the form.

use contracts::reservations::{Refusal, Reservation, ReviewStay};
use contracts::search::{GetReviewOfStay, Review, ReviewStatus, ReviewText};
use domain::ReservationId;
use poem::{Response, handler};
use serde::Serialize;

use super::lookup::{self, OpenedBooking, Visitor};
use crate::kit::{Fields, Form, FormView, Locale, PageContext, PageError, format, template, text};
use crate::parts::view::HotelView;

#[derive(Serialize)]
struct ReviewPage {
    href: String,
    form: FormView,
}
template!(ReviewPage, "site/review.html");

/// The section on the booking's page: an invitation to write a review, or its status.
#[derive(Serialize)]
pub(super) struct ReviewCard {
    pub status: Option<String>,
}

#[handler]
pub(super) async fn page(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let mut form = Form::<ReviewText>::new(&context);
    let posted = form.submitted(&context, &fields)?;
    // The key is that of the link in the invitation.
    let opened = lookup::booking(&mut context, &fields).await?;
    let booking = &opened.reservation;
    let href = opened.href();
    let locale = context.locale;
    if let Some(content) = posted {
        let request = ReviewStay { reservation: booking.id, content, expect: None };
        match context.attempt(&opened.call, request).await? {
            Ok(()) => context.flash("", text!(locale, "review-pending")),
            Err(refusal @ Refusal::InvalidReview(_)) => form.refuse(&refusal),
            Err(refusal) => context.flash("heed", refused(locale, &refusal)),
        }
        if form.is_valid() {
            return Ok(context.redirect(&href));
        }
    }
    let hotel = lookup::hotel(&mut context, booking.hotel).await?;
    if !can_write(&context, &opened, &hotel) || of_stay(&context, booking.id).await.is_some() {
        return Ok(context.redirect(&href));
    }
    if !context.is_posted() {
        form.fill("/author", booking.booker.guest.name.split_whitespace().next().unwrap_or_default());
    }
    let title = text!(locale, "review-title", hotel = &hotel.profile.name);
    context.show_form(&title, &ReviewPage { href, form: form.view() })
}

pub(super) async fn card(
    context: &PageContext,
    opened: &OpenedBooking,
    hotel: &HotelView,
) -> Option<ReviewCard> {
    if !can_write(context, opened, hotel) {
        return None;
    }
    let status = of_stay(context, opened.reservation.id).await.map(|review| match &review.status {
        ReviewStatus::Pending => text!(context.locale, "review-pending"),
        ReviewStatus::Published => text!(context.locale, "review-published"),
        ReviewStatus::Rejected { reason } => text!(context.locale, "review-rejected", reason = reason),
    });
    Some(ReviewCard { status })
}

/// Whether a stay is over and has no review.
pub(super) async fn is_missing(context: &PageContext, reservation: &Reservation, hotel: &HotelView) -> bool {
    is_over(context, reservation, hotel) && of_stay(context, reservation.id).await.is_none()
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

fn refused(locale: Locale, refusal: &Refusal) -> String {
    match refusal {
        Refusal::AlreadyReviewed => text!(locale, "review-already"),
        Refusal::StayNotOver { from } => {
            text!(locale, "review-too-early", date = format::day(locale, *from))
        }
        _ => text!(locale, "refused-other"),
    }
}
