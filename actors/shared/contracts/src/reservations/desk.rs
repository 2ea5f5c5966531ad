//! The front desk: check-in, check-out, no-show, and undoing them.

use domain::ReservationId;
use protocol::{Access, Request, Route};
use serde::{Deserialize, Serialize};

use super::Reservation;
use crate::scope;

/// Front desk: the guest arrived.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = Reservation,
    route = Route::Slot(self.reservation.slot()),
    access = Access::scopes(&[scope::HOTEL_MANAGE]),
)]
pub struct CheckIn {
    pub reservation: ReservationId,
}

/// Front desk: the guest departed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = Reservation,
    route = Route::Slot(self.reservation.slot()),
    access = Access::scopes(&[scope::HOTEL_MANAGE]),
)]
pub struct CheckOut {
    pub reservation: ReservationId,
}

/// Front desk: the guest did not arrive.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = Reservation,
    route = Route::Slot(self.reservation.slot()),
    access = Access::scopes(&[scope::HOTEL_MANAGE]),
)]
pub struct NoShow {
    pub reservation: ReservationId,
}

/// An action of the front desk that can be undone.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum DeskAction {
    CheckIn,
    CheckOut,
    NoShow,
}

/// Front desk: an action was a mistake. Allowed until the hotel's day ends. Nights that the action released are taken again
/// if they are still free; otherwise nothing changes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = Reservation,
    route = Route::Slot(self.reservation.slot()),
    access = Access::scopes(&[scope::HOTEL_MANAGE]),
)]
pub struct Undo {
    pub reservation: ReservationId,
    /// The version that the reservation must have.
    pub expect: Option<u32>,
    pub action: DeskAction,
}
