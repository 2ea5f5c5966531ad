//! The front desk: check-in, check-out, no-show, and undoing them.

use domain::{Money, ReservationId};
use protocol::{Request, Route};
use serde::{Deserialize, Serialize};

use super::Reservation;

/// Front desk: the guest arrived.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = Reservation,
    route = Route::Slot(self.reservation.slot()),
    access = crate::any_of!(DESK_WRITE),
)]
pub struct CheckIn {
    pub reservation: ReservationId,
    /// The number of the stay. `None`: all stays for which it is possible now.
    pub stay: Option<u16>,
    /// Refused if the reservation has another version.
    #[serde(default)]
    pub expect: Option<u32>,
}

/// Front desk: the guest departed. Nights that are left are released and taken off the folio, and incur a fee.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = Reservation,
    route = Route::Slot(self.reservation.slot()),
    access = crate::any_of!(DESK_WRITE),
)]
pub struct CheckOut {
    pub reservation: ReservationId,
    /// The number of the stay. `None`: all stays for which it is possible now.
    pub stay: Option<u16>,
    /// The fee for the nights that are left. `None`: that of the cancellation policy.
    pub penalty: Option<Money>,
    /// In place of `penalty`: the fee is the price of these nights. After the booked departure it charges nothing for the nights
    /// since; without it, that check-out is refused until the stay is extended.
    pub keep_price: bool,
    /// Refused if the reservation has another version.
    #[serde(default)]
    pub expect: Option<u32>,
}

/// Reads a reservation as it would be after this check-out.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = Reservation,
    route = Route::Slot(self.check_out.reservation.slot()),
    access = crate::any_of!(DESK_WRITE),
)]
pub struct PreviewCheckOut {
    pub check_out: CheckOut,
}

/// Front desk: the guest did not arrive.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = Reservation,
    route = Route::Slot(self.reservation.slot()),
    access = crate::any_of!(DESK_WRITE),
)]
pub struct NoShow {
    pub reservation: ReservationId,
    /// The number of the stay. `None`: all stays for which it is possible now.
    pub stay: Option<u16>,
    /// Refused if the reservation has another version.
    #[serde(default)]
    pub expect: Option<u32>,
}

/// An action of the front desk that can be undone.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum DeskAction {
    CheckIn,
    CheckOut,
    NoShow,
}

/// Front desk: an action was a mistake. Allowed until the hotel's day ends. Nights that the action released are taken again
/// if they are still free; otherwise nothing changes. Stays whose common action has changed charges of the whole booking, such as a
/// discount, return together.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = Reservation,
    route = Route::Slot(self.reservation.slot()),
    access = crate::any_of!(DESK_WRITE),
)]
pub struct Undo {
    pub reservation: ReservationId,
    /// The number of the stay. `None`: all stays for which it is possible now.
    pub stay: Option<u16>,
    /// The version that the reservation must have.
    pub expect: Option<u32>,
    pub action: DeskAction,
}

impl CheckIn {
    /// For all stays, in any version.
    pub const fn all(reservation: ReservationId) -> Self {
        Self { reservation, stay: None, expect: None }
    }
}

impl CheckOut {
    /// For all stays, in any version, with the fee of the cancellation policy.
    pub const fn all(reservation: ReservationId) -> Self {
        Self { reservation, stay: None, penalty: None, keep_price: false, expect: None }
    }
}

impl NoShow {
    /// For all stays, in any version.
    pub const fn all(reservation: ReservationId) -> Self {
        Self { reservation, stay: None, expect: None }
    }
}
