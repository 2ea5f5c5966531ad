//! The published reviews on a hotel's page.

use contracts::search::{ListReviews, Review, ReviewPosition, ReviewText};
use domain::{Date, HotelId};
use serde::Serialize;

use super::search::SearchForm;
use crate::kit::{Fields, Locale, PageContext, format};
use crate::parts::prose::paragraphs;

/// Reviews on a page.
const PAGE: u8 = 5;

#[derive(Serialize)]
pub(super) struct Reviews {
    count: u32,
    items: Vec<Item>,
    next_href: Option<String>,
    first_href: Option<String>,
}

#[derive(Serialize)]
struct Item {
    rating: String,
    content: ReviewText,
    paragraphs: Vec<String>,
    month: String,
    /// The paragraphs of the hotel's answer, and its date.
    answer: Vec<String>,
    answered: Option<Date>,
}

/// The reviews from the position in the URL on. `None` if there are none, or they cannot be read.
pub(super) async fn of_hotel(
    context: &PageContext,
    hotel: HotelId,
    fields: &Fields,
    search: &SearchForm,
) -> Option<Reviews> {
    let sessions = &context.site.dependencies.sessions;
    let after: Option<ReviewPosition> = context.unseal(fields, "reviews");
    let request = ListReviews { hotel, after, limit: PAGE };
    let page = context.client().call(&context.anonymous(), request).await.ok()?;
    let locale = context.locale;
    let href = format!("/hotels/{hotel}?{}", search.query());
    (page.count > 0).then(|| Reviews {
        count: page.count,
        items: page.reviews.iter().map(|review| item(locale, review)).collect(),
        next_href: page.next.map(|next| format!("{href}&reviews={}#reviews", sessions.seal(&next, None))),
        first_href: after.map(|_| format!("{href}#reviews")),
    })
}

fn item(locale: Locale, review: &Review) -> Item {
    let content = &review.content;
    let answer = review.answer.as_ref();
    let paragraphs = |text: &str| paragraphs(text).into_iter().map(str::to_owned).collect();
    Item {
        rating: language::number(locale, content.rating.into(), 0),
        content: content.clone(),
        paragraphs: paragraphs(&content.text),
        month: language::month(locale, review.stayed_until.civil()),
        answer: paragraphs(answer.map_or("", |answer| &answer.text)),
        answered: answer.map(|answer| format::today_in(answer.at, "UTC")),
    }
}
