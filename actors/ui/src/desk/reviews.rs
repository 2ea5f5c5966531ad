//! Reviews at the front desk: the answers of a hotel, and moderation by group-wide staff.

use contracts::HotelTask;
use contracts::search::{
    AnswerReview, ListPendingReviews, ListReviews, ModerateReview, Review, ReviewPage, ReviewPosition, Search,
};
use domain::{HotelId, ReviewId};
use group::{Call, Failure};
use poem::web::Path;
use poem::{Response, handler};
use protocol::Variant;
use serde_json::{Value, json};

use super::frame::{Desk, Section, staff};
use super::words;
use crate::kit::{Fields, Locale, PageContext, PageError, format, text};
use crate::parts::prose::paragraphs;

/// Reviews on a page.
const PAGE: u8 = 20;

/// The reviews of a hotel, with its answers.
#[handler]
pub(super) async fn show(
    mut context: PageContext,
    Path(hotel): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    let desk = Desk::open(&mut context, &hotel, HotelTask::Hotel).await?;
    let after = position(&context, &fields);
    let request = ListReviews { hotel: desk.hotel.id, after, limit: PAGE };
    let page = context.client().call(&desk.call, request).await?;
    let view = json!({
        "reviews": items(&context, &page), "count": page.count,
        "next_href": next_href(&context, &desk.href("/reviews"), &page),
    });
    desk.page(&mut context, "desk/reviews.html", Section::Reviews, "desk-reviews", view)
}

/// Writes, changes or removes an answer.
#[handler]
pub(super) async fn answer(
    mut context: PageContext,
    Path(hotel): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let desk = Desk::open(&mut context, &hotel, HotelTask::Hotel).await?;
    let review = id(&fields)?;
    let text = Some(fields.get("text").to_owned()).filter(|text| !text.is_empty());
    let done = if text.is_some() { "desk-reply-on-hotel-page" } else { "desk-reply-removed" };
    send(&mut context, &desk.call, AnswerReview { review, text }, done).await?;
    Ok(context.redirect(&desk.href("/reviews")))
}

/// The reviews of all hotels that wait for a decision.
#[handler]
pub(super) async fn pending(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let call = staff(&mut context).await?;
    let request = ListPendingReviews { after: position(&context, &fields), limit: PAGE };
    let page = match context.client().call(&call, request).await {
        Ok(page) => page,
        Err(Failure::Refused(_) | Failure::Forbidden(_)) => return Err(PageError::NotFound),
        Err(failure) => return Err(failure.into()),
    };
    let view = json!({
        "desk": null, "reviews": items(&context, &page), "count": page.count,
        "next_href": next_href(&context, "/desk/reviews", &page),
    });
    context.form_page("desk/pending-reviews.html", &text!(context.locale, "desk-reviews-to-check"), view)
}

/// Publishes or rejects a review.
#[handler]
pub(super) async fn decide(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let call = staff(&mut context).await?;
    let review = id(&fields)?;
    let (rejected_because, done) = match fields.get("do") {
        "publish" => (None, "desk-review-published"),
        _ => (Some(fields.get("reason").trim().to_owned()), "desk-review-rejected-guest-sees"),
    };
    send(&mut context, &call, ModerateReview { review, rejected_because }, done).await?;
    Ok(context.redirect("/desk/reviews"))
}

/// How many reviews wait for a decision of this user. `None` for users who do not moderate.
pub(super) async fn waiting(context: &PageContext, call: &Call) -> Option<String> {
    let request = ListPendingReviews { after: None, limit: 1 };
    let page = context.client().call(call, request).await.ok()?;
    Some(text!(context.locale, "desk-count-reviews", reviews = page.count))
}

async fn send<M>(context: &mut PageContext, call: &Call, request: M, done: &str) -> Result<(), PageError>
where
    M: Variant<Contract = Search, Reply = Review>,
{
    match context.client().call(call, request).await {
        Ok(_) => context.flash("", text!(context.locale, done)),
        Err(Failure::Refused(refusal)) => {
            context.flash("failed", wording::Worded::words(&refusal, context.locale))
        }
        Err(failure) => return Err(failure.into()),
    }
    Ok(())
}

fn id(fields: &Fields) -> Result<ReviewId, PageError> {
    fields.get("review").parse().map_err(|_| PageError::BadRequest)
}

fn position(context: &PageContext, fields: &Fields) -> Option<ReviewPosition> {
    context.site.dependencies.sessions.open(fields.get("cursor"), context.now).ok()
}

fn next_href(context: &PageContext, path: &str, page: &ReviewPage) -> Option<String> {
    let next = page.next?;
    Some(format!("{path}?cursor={}", context.site.dependencies.sessions.seal(&next, None)))
}

fn items(context: &PageContext, page: &ReviewPage) -> Vec<Value> {
    let href = |hotel: HotelId| format!("/hotels/{hotel}#reviews");
    let item = |review: &Review| {
        let content = &review.content;
        json!({
            "id": review.id.to_string(), "hotel": review.hotel_name, "hotel_href": href(review.hotel),
            "rating": content.rating, "title": content.title, "paragraphs": paragraphs(&content.text),
            "author": content.author, "stayed": format::day(context.locale, review.stayed_until),
            "answer": review.answer.as_ref().map(|given| &given.text),
        })
    };
    page.reviews.iter().map(item).collect()
}
