//! The stored reviews, and the rating that results from them.

use contracts::search::{RATED_FROM, Review, ReviewAnswer, ReviewStatus, ReviewText};
use domain::{Date, Hotel, HotelId, ReservationId, ReviewId};
use group::Tree;
use protocol::Timestamp;
use serde::{Deserialize, Serialize};

pub(crate) const REVIEWS: Tree<ReviewId, ReviewRow> = Tree::new(40, "reviews");

/// The reviews that wait for an operator's decision, by the time at which they were written.
pub(crate) const PENDING: Tree<(Timestamp, ReviewId), ()> = Tree::new(41, "pending reviews");

/// The published reviews of a hotel, by the time at which they were written.
pub(crate) const PUBLISHED: Tree<(HotelId, Timestamp, ReviewId), ()> = Tree::new(42, "published reviews");

/// The sum of a hotel's published reviews. Absent until the first one is published.
pub(crate) const RATINGS: Tree<HotelId, Ratings> = Tree::new(43, "ratings");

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

/// See [`RATINGS`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub(crate) struct Ratings {
    pub count: u32,
    /// The sum of all ratings, each from 1 to 10.
    pub sum: u64,
    /// When a review was last published or taken back.
    pub changed_at: Timestamp,
}

impl Ratings {
    /// The mean in tenths, rounded half up. `None` if there are too few reviews.
    pub fn tenths(self) -> Option<u8> {
        let count = u64::from(self.count);
        (self.count >= RATED_FROM).then(|| ((self.sum * 20 + count) / (2 * count)) as u8)
    }
}

/// The profile of a hotel with the rating that is shown: that of its guests, as soon as there are enough reviews.
pub(crate) fn rated(profile: Hotel, ratings: Option<Ratings>) -> Hotel {
    let rating_tenths = ratings.and_then(Ratings::tenths).unwrap_or(profile.rating_tenths);
    Hotel { rating_tenths, ..profile }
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
            let ratings = Ratings { count, sum, ..Ratings::default() };
            assert_eq!(ratings.tenths(), expected, "{sum} of {count}");
        }
    }
}
