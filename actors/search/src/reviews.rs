//! The stored reviews, and the rating that results from them.

use contracts::search::{RATED_FROM, Review, ReviewAnswer, ReviewStatus, ReviewText};
use domain::{Date, Hotel, HotelId, ReservationId, ReviewId};
use group::{Counter, Index, Tree};
use protocol::Timestamp;
use serde::{Deserialize, Serialize};

group::trees!(
    pub(crate) const REVIEWS: Tree<ReviewId, ReviewRow> = Tree::new(40, "reviews").finished();
    /// The reviews that wait for an operator's decision, by the time at which they were written.
    pub(crate) const PENDING: Index<(Timestamp, ReviewId)> = Index::new(
        41,
        "pending reviews",
        &REVIEWS.keys(|id, ReviewRow::V1(review)| {
            (review.status == ReviewStatus::Pending).then_some((review.written_at, *id))
        }),
    );
    /// The number of a hotel's reviews among them.
    pub(crate) const PENDING_COUNTS: Counter<HotelId> = Index::counter(
        46,
        "pending reviews, counted",
        &REVIEWS.entries(|_, ReviewRow::V1(review)| {
            (review.status == ReviewStatus::Pending).then_some((review.hotel, 1_u64))
        }),
    );
    /// The published reviews of a hotel, by the time at which they were written.
    pub(crate) const PUBLISHED: Index<(HotelId, Timestamp, ReviewId)> = Index::new(
        42,
        "published reviews",
        &REVIEWS.keys(|id, row| row.published().map(|review| (review.hotel, review.written_at, *id))),
    )
    .finished();
    /// The number of a hotel's published reviews.
    pub(crate) const PUBLISHED_COUNTS: Counter<HotelId> = Index::counter(
        44,
        "published reviews, counted",
        &REVIEWS.entries(|_, row| row.published().map(|review| (review.hotel, 1_u64))),
    );
    /// The sum of the ratings in a hotel's published reviews.
    const RATING_SUMS: Counter<HotelId> = Index::counter(
        45,
        "sums of ratings",
        &REVIEWS
            .entries(|_, row| row.published().map(|review| (review.hotel, u64::from(review.content.rating)))),
    );
    /// When a review of a hotel was last published or taken back. Not an index, because the time stays when the review is erased.
    pub(crate) const RATING_CHANGES: Tree<HotelId, Timestamp> = Tree::new(43, "changes of ratings");
);

/// A review as it is stored. A new form is a new variant at the end.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum ReviewRow {
    V1(Box<StoredReview>),
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct StoredReview {
    pub reservation: ReservationId,
    pub hotel: HotelId,
    pub content: ReviewText,
    pub stayed_until: Date,
    pub written_at: Timestamp,
    pub status: ReviewStatus,
    pub answer: Option<ReviewAnswer>,
}

impl ReviewRow {
    fn published(&self) -> Option<&StoredReview> {
        let Self::V1(review) = self;
        (review.status == ReviewStatus::Published).then_some(&**review)
    }
}

impl From<StoredReview> for ReviewRow {
    fn from(review: StoredReview) -> Self {
        Self::V1(Box::new(review))
    }
}

impl From<ReviewRow> for StoredReview {
    fn from(row: ReviewRow) -> Self {
        let ReviewRow::V1(review) = row;
        *review
    }
}

impl StoredReview {
    /// The review for readers.
    pub fn shown(self, id: ReviewId, hotel_name: String) -> Review {
        Review {
            id,
            hotel: self.hotel,
            hotel_name,
            content: self.content,
            stayed_until: self.stayed_until,
            written_at: self.written_at,
            status: self.status,
            answer: self.answer,
        }
    }
}

/// The mean of `count` ratings from 1 to 10 in tenths, rounded half up. `None` if there are too few.
fn mean_tenths(count: u64, sum: u64) -> Option<u8> {
    (count >= u64::from(RATED_FROM)).then(|| ((sum * 20 + count) / (2 * count)) as u8)
}

/// The profile of a hotel with the rating that is shown: that of its guests, as soon as there are enough reviews. `read` returns the
/// hotel's value in a counter.
pub(crate) fn rated(profile: Hotel, read: impl Fn(&Counter<HotelId>) -> Option<u64>) -> Hotel {
    let mean =
        read(&PUBLISHED_COUNTS).and_then(|count| mean_tenths(count, read(&RATING_SUMS).unwrap_or_default()));
    Hotel { rating_tenths: mean.unwrap_or(profile.rating_tenths), ..profile }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_rating_is_the_mean_of_enough_reviews() {
        for (count, sum, expected) in [
            (0, 0, None),
            (2, 20, None),
            (3, 30, Some(100)),
            (3, 25, Some(83)),
            (3, 26, Some(87)),
            (4, 33, Some(83)),
        ] {
            assert_eq!(mean_tenths(count, sum), expected, "{sum} of {count}");
        }
    }
}
