//! The published reviews on a hotel's page.

use contracts::search::{ListReviews, Review, ReviewPosition};
use domain::HotelId;
use serde_json::{Value, json};

use super::search::SearchForm;
use crate::kit::{Fields, Locale, PageContext, format, text};
use crate::parts::prose::paragraphs;

/// Reviews on a page.
const PAGE: u8 = 5;

/// The reviews from the position in the URL on. `None` if there are none, or they cannot be read.
pub(super) async fn of_hotel(
    context: &PageContext,
    hotel: HotelId,
    fields: &Fields,
    search: &SearchForm,
) -> Option<Value> {
    let sessions = &context.site.dependencies.sessions;
    let after: Option<ReviewPosition> = sessions.open(fields.get("reviews"), context.now).ok();
    let request = ListReviews { hotel, after, limit: PAGE };
    let page = context.client().call(&context.anonymous(), request).await.ok()?;
    let locale = context.locale;
    let href = format!("/hotels/{hotel}?{}", search.query());
    (page.count > 0).then(|| {
        json!({
            "count": text!(locale, "reviews-count", count = page.count),
            "items": page.reviews.iter().map(|review| item(locale, review)).collect::<Vec<_>>(),
            "next_href": page.next.map(|next| format!("{href}&reviews={}#reviews", sessions.seal(&next, None))),
            "first_href": after.map(|_| format!("{href}#reviews")),
        })
    })
}

fn item(locale: Locale, review: &Review) -> Value {
    let content = &review.content;
    let month = language::month(locale, review.stayed_until.civil());
    json!({
        "rating": language::number(locale, content.rating.into(), 0),
        "title": content.title, "paragraphs": paragraphs(&content.text), "author": content.author,
        "stayed": text!(locale, "reviews-stayed", month = month),
        "answer": review.answer.as_ref().map(|answer| json!({
            "by": text!(locale, "reviews-answer", hotel = &review.hotel_name),
            "paragraphs": paragraphs(&answer.text),
            "at": format::day(locale, format::today_in(answer.at, "UTC")),
        })),
    })
}
