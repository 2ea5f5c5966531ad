//! Reviews: a new one waits until an operator publishes or rejects it, and the hotel can answer it.

use contracts::search::{
    AddReview, AnswerReview, InvalidReview, ModerateReview, REVIEW_ANSWER_CHARS_MAX, Refusal, Review,
    ReviewAnswer, ReviewStatus,
};
use contracts::{may_at_all_hotels, scope, staff_may};
use domain::ReviewId;
use domain::text::is_blank;
use group::Turn;

use super::update_hotel::note_hotel;
use crate::Search;
use crate::reviews::{PENDING, PUBLISHED, RATINGS, REVIEWS, StoredReview};
use crate::state::HOTELS;

pub(super) fn add_review(turn: &mut Turn<'_, Search>, request: AddReview) {
    let AddReview { reservation, hotel, stayed_until, content, at } = request;
    let id = ReviewId::of_stay(reservation);
    if turn.has(&REVIEWS, &id) {
        return;
    }
    let review = StoredReview {
        reservation,
        hotel,
        content,
        stayed_until,
        written_at: at,
        status: ReviewStatus::Pending,
        answer: None,
    };
    turn.put(&REVIEWS, &id, &review.into());
    turn.put(&PENDING, &(at, id), &());
}

pub(super) fn erase_review(turn: &mut Turn<'_, Search>, id: ReviewId) {
    let Ok(review) = find(turn, id) else { return };
    turn.remove(&REVIEWS, &id);
    turn.remove(&PENDING, &(review.written_at, id));
    if review.status == ReviewStatus::Published {
        count(turn, id, &review, false);
    }
    turn.request_vacuum();
}

pub(super) fn moderate_review(
    turn: &mut Turn<'_, Search>,
    request: ModerateReview,
) -> Result<Review, Refusal> {
    let ModerateReview { review: id, rejected_because } = request;
    if !may_at_all_hotels(turn.caller(), scope::HOTEL_WRITE) {
        return Err(Refusal::NotYourHotel);
    }
    let mut review = find(turn, id)?;
    let status = match rejected_because {
        None => ReviewStatus::Published,
        Some(reason) if is_text(&reason) => ReviewStatus::Rejected { reason },
        Some(_) => {
            let chars_max = REVIEW_ANSWER_CHARS_MAX as u32;
            return Err(Refusal::InvalidReview(InvalidReview::Reason { chars_max }));
        }
    };
    // No writes above this line, no refusals below it.
    let was_published = review.status == ReviewStatus::Published;
    let is_published = status == ReviewStatus::Published;
    review.status = status;
    turn.put(&REVIEWS, &id, &review.clone().into());
    turn.remove(&PENDING, &(review.written_at, id));
    if was_published != is_published {
        count(turn, id, &review, is_published);
    }
    Ok(shown(turn, id, review))
}

/// Adds a review to those of its hotel, or takes it back, and updates the rating.
fn count(turn: &mut Turn<'_, Search>, id: ReviewId, review: &StoredReview, is_published: bool) {
    let key = (review.hotel, review.written_at, id);
    let mut ratings = turn.get(&RATINGS, &review.hotel).unwrap_or_default();
    let rating = u64::from(review.content.rating);
    if is_published {
        turn.put(&PUBLISHED, &key, &());
        (ratings.count, ratings.sum) = (ratings.count + 1, ratings.sum + rating);
    } else {
        turn.remove(&PUBLISHED, &key);
        (ratings.count, ratings.sum) = (ratings.count - 1, ratings.sum - rating);
    }
    ratings.changed_at = turn.now();
    turn.put(&RATINGS, &review.hotel, &ratings);
    if let Some(stored) = turn.get(&HOTELS, &review.hotel) {
        note_hotel(turn, stored.profile);
    }
}

pub(super) fn answer_review(turn: &mut Turn<'_, Search>, request: AnswerReview) -> Result<Review, Refusal> {
    let AnswerReview { review: id, text } = request;
    let mut review = find(turn, id)?;
    if !staff_may(turn.caller(), review.hotel, scope::HOTEL_WRITE) {
        return Err(Refusal::NotYourHotel);
    }
    if review.status != ReviewStatus::Published {
        return Err(Refusal::NoSuchReview);
    }
    if text.as_ref().is_some_and(|text| !is_text(text)) {
        let chars_max = REVIEW_ANSWER_CHARS_MAX as u32;
        return Err(Refusal::InvalidReview(InvalidReview::Answer { chars_max }));
    }
    // No writes above this line, no refusals below it.
    let same = review.answer.as_ref().map(|answer| &answer.text) == text.as_ref();
    if !same {
        review.answer = text.map(|text| ReviewAnswer { text, at: turn.now() });
        turn.put(&REVIEWS, &id, &review.clone().into());
    }
    Ok(shown(turn, id, review))
}

fn find(turn: &Turn<'_, Search>, id: ReviewId) -> Result<StoredReview, Refusal> {
    turn.get(&REVIEWS, &id).map(StoredReview::from).ok_or(Refusal::NoSuchReview)
}

fn shown(turn: &Turn<'_, Search>, id: ReviewId, review: StoredReview) -> Review {
    let name = turn.get(&HOTELS, &review.hotel).map(|stored| stored.profile.name);
    review.shown(id, name.unwrap_or_default())
}

fn is_text(text: &str) -> bool {
    !is_blank(text) && text.chars().count() <= REVIEW_ANSWER_CHARS_MAX
}
