//! The review that a guest writes after a stay.

use domain::{Date, ReservationId};
use protocol::{Personal, Request};
use serde::{Deserialize, Serialize};

use super::hold::OWNER_OR_STAFF;
use super::{Reservation, Status};
use crate::search::ReviewText;

/// Reviews a stay. Only a caller with the guest's rights can do so, and only once. `search` publishes the
/// review after an operator approves it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request, Personal)]
#[request(reply = (), on = self.reservation, access = OWNER_OR_STAFF)]
pub struct ReviewStay {
    pub reservation: ReservationId,
    pub content: ReviewText,
    /// Refused if the reservation has another version.
    pub expect: Option<u32>,
}

impl Reservation {
    /// Whether the stay is over, so that the guest can review it. Not all hotels check their guests out at the front desk: for them
    /// the stay is over on the check-out date.
    pub fn is_stay_over(&self, today: Date) -> bool {
        match self.status() {
            Status::CheckedOut => true,
            Status::Confirmed | Status::CheckedIn => today >= self.departure(),
            Status::Held | Status::Expired | Status::Cancelled | Status::NoShow => false,
        }
    }
}
