//! A surge: unusually many bookings by visitors in one day, with neither a payment nor a card.

use domain::{HotelId, ReservationId};
use input::{Input, List};
use protocol::Request;
use serde::{Deserialize, Serialize};

/// The most bookings that one [`SurgeReview`] cancels, and the most that it keeps.
pub const SURGE_REVIEW_MAX: usize = 100;

/// Decides about bookings of a surge. Those that are no longer part of it, for example because they were paid, stay as they are.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), at = self.hotel, access = crate::any_of!(DESK_WRITE))]
pub struct ReviewSurge {
    pub hotel: HotelId,
    pub review: SurgeReview,
}

/// The decisions about the reservations of a surge.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Input)]
pub struct SurgeReview {
    /// The reservations to cancel without a fee.
    #[input(List<ReservationId, 0, SURGE_REVIEW_MAX>, name = "cancelled_reservation_ids", default)]
    pub cancelled: Vec<ReservationId>,
    /// The reservations to keep, unless they are also in `cancelled_reservation_ids`. They no longer count against their network.
    #[input(List<ReservationId, 0, SURGE_REVIEW_MAX>, name = "kept_reservation_ids", default)]
    pub kept: Vec<ReservationId>,
}
