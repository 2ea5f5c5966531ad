//! Lists of reviews.

use std::collections::BTreeMap;

use contracts::may_at_all_hotels;
use contracts::scope;
use contracts::search::{
    GetReviewOfStay, ListPendingReviews, ListReviews, Refusal, Review, ReviewPage, ReviewPosition,
};
use domain::{HotelId, ReviewId};
use group::View;
use protocol::{Principal, Timestamp};

use super::LIMIT_MAX;
use crate::reviews::{PENDING, PENDING_COUNTS, PUBLISHED, PUBLISHED_COUNTS, REVIEWS, StoredReview};
use crate::state::HOTELS;

/// The published reviews of a hotel, the latest first.
pub(super) fn of_hotel(view: &View<'_>, request: &ListReviews) -> ReviewPage {
    let hotel = request.hotel;
    let (at, id) = request.after.unwrap_or((Timestamp(i64::MAX), ReviewId(u128::MAX)));
    let prefix = (hotel,);
    let after = (hotel, at, id);
    let keys = view
        .scan_after(&PUBLISHED, &prefix, &after, true)
        .take(usize::from(request.limit.clamp(1, LIMIT_MAX)) + 1);
    let count = view.get(&PUBLISHED_COUNTS, &hotel).unwrap_or_default() as u32;
    let pending = view.get(&PENDING_COUNTS, &hotel).unwrap_or_default() as u32;
    ReviewPage { pending, ..page(view, keys.map(|((_, at, id), ())| (at, id)), request.limit, count) }
}

/// The reviews that wait for a decision, the oldest first.
pub(super) fn pending(
    view: &View<'_>,
    caller: &Principal,
    request: &ListPendingReviews,
) -> Result<ReviewPage, Refusal> {
    if !may_at_all_hotels(caller, scope::HOTEL_READ) {
        return Err(Refusal::NotYourHotel);
    }
    let after = request.after.unwrap_or((Timestamp(i64::MIN), ReviewId(0)));
    let count = view.all(&PENDING).count() as u32;
    Ok(page(view, view.all_after(&PENDING, &after).map(|(key, ())| key), request.limit, count))
}

pub(super) fn of_stay(view: &View<'_>, request: &GetReviewOfStay) -> Option<Review> {
    let id = ReviewId::of_stay(request.reservation);
    Names::default().shown(view, id)
}

fn page(
    view: &View<'_>,
    mut positions: impl Iterator<Item = ReviewPosition>,
    limit: u8,
    count: u32,
) -> ReviewPage {
    let limit = usize::from(limit.clamp(1, LIMIT_MAX));
    let listed: Vec<ReviewPosition> = positions.by_ref().take(limit).collect();
    let next = positions.next().and(listed.last().copied());
    let mut names = Names::default();
    let reviews = listed.into_iter().filter_map(|(_, id)| names.shown(view, id)).collect();
    ReviewPage { reviews, next, count, pending: 0 }
}

/// The names of hotels, each read once.
#[derive(Default)]
struct Names(BTreeMap<HotelId, String>);

impl Names {
    fn shown(&mut self, view: &View<'_>, id: ReviewId) -> Option<Review> {
        let review = StoredReview::from(view.get(&REVIEWS, &id)?);
        let name = self.0.entry(review.hotel).or_insert_with(|| {
            view.get(&HOTELS, &review.hotel).map(|stored| stored.profile.name).unwrap_or_default()
        });
        Some(review.shown(id, name.clone()))
    }
}
