//! Reviews in requests and responses: guests write them with `reservations`, and `search` lists them.

use contracts::search::{self, ReviewStatus as Status};
use domain::{HotelId, ReviewId};
use poem_openapi::{Enum, Object};

use crate::Id;

/// The review of a stay.
#[derive(Debug, Clone, PartialEq, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
pub struct Review {
    /// The id.
    pub id: Id<ReviewId>,
    /// The hotel.
    pub hotel_id: Id<HotelId>,
    /// The name of the hotel.
    pub hotel_name: String,
    /// How the guest rates the stay, from 1 to 10.
    pub score: u8,
    /// The title. Omitted if there is none.
    pub title: Option<String>,
    /// The text. Omitted if the guest only rated the stay.
    pub text: Option<String>,
    /// The name under which the guest writes.
    pub author: String,
    /// The check-out date.
    pub stayed_until: edge::Date,
    /// When it was written.
    pub written_at: edge::Instant,
    /// Whether it is published.
    pub status: ReviewStatus,
    /// Why it is not published. Only for rejected reviews.
    pub rejected_because: Option<String>,
    /// The hotel's answer. Omitted if there is no answer.
    pub answer: Option<ReviewAnswer>,
}

/// Whether a review is published.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "snake_case")]
pub enum ReviewStatus {
    /// It waits for an operator's decision.
    Pending,
    Published,
    Rejected,
}

/// A hotel's answer to a review.
#[derive(Debug, Clone, PartialEq, Object, edge::WriteJson)]
pub struct ReviewAnswer {
    /// The text.
    pub text: String,
    /// When it was written.
    pub at: edge::Instant,
}

impl From<search::Review> for Review {
    fn from(review: search::Review) -> Self {
        let (status, rejected_because) = match review.status {
            Status::Pending => (ReviewStatus::Pending, None),
            Status::Published => (ReviewStatus::Published, None),
            Status::Rejected { reason } => (ReviewStatus::Rejected, Some(reason)),
        };
        let given = |text: String| Some(text).filter(|text| !text.is_empty());
        Self {
            id: Id(review.id),
            hotel_id: Id(review.hotel),
            hotel_name: review.hotel_name,
            score: review.content.rating,
            title: given(review.content.title),
            text: given(review.content.text),
            author: review.content.author,
            stayed_until: crate::date(review.stayed_until),
            written_at: review.written_at.into(),
            status,
            rejected_because,
            answer: review.answer.map(|answer| ReviewAnswer { text: answer.text, at: answer.at.into() }),
        }
    }
}
