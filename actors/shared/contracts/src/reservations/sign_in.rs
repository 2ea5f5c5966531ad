//! The recent sign-in that staff needs for an action that refunds money.

use domain::{Money, ReservationId};
use protocol::{Request, Route};
use serde::{Deserialize, Serialize};

use super::{CheckOut, PreviewChange};

/// Whether the caller has to sign in again before an action. The API and the pages ask before they send the command: the need depends
/// on the reservation, so no access rule can state it, and a turn cannot read the age of a sign-in.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = SignInStatus, route = Route::Slot(self.reservation.slot()), access = super::hold::OWNER_OR_STAFF)]
pub struct CheckSignIn {
    pub reservation: ReservationId,
    pub action: RefundingAction,
}

/// The actions in which the hotel decides about a refund.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub enum RefundingAction {
    Cancel { penalty: Option<Money> },
    ChangeStay(Box<PreviewChange>),
    CheckOut(CheckOut),
    CancelRoom(super::CancelRoom),
}

/// The reply to [`CheckSignIn`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum SignInStatus {
    /// Also for an action that will be refused.
    Sufficient,
    Stale,
}
