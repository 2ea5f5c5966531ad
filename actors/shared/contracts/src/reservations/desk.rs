//! The front desk: check-in, check-out, no-show, and undoing them.

use domain::{Money, ReservationId};
use protocol::Request;
use serde::{Deserialize, Serialize};

use super::Reservation;

/// Front desk: the guest arrived.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Reservation, on = self.reservation, access = crate::any_of!(DESK_WRITE))]
pub struct CheckIn {
    pub reservation: ReservationId,
    /// The number of the stay. `None`: all stays for which it is possible now.
    pub stay: Option<u16>,
    /// Refused if the reservation has another version.
    pub expect: Option<u32>,
}

/// Front desk: the guest departed. Any remaining nights are released and taken off the folio, and incur a
/// fee.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Reservation, on = self.reservation, access = crate::any_of!(DESK_WRITE), preview)]
pub struct CheckOut {
    pub reservation: ReservationId,
    /// The number of the stay. `None`: all stays for which it is possible now.
    pub stay: Option<u16>,
    /// The fee for the remaining nights. `None` uses the cancellation policy.
    pub penalty: Option<Money>,
    /// Instead of `penalty`, charges the full price of the remaining nights.
    ///
    /// After the booked departure, it checks the guest out without charging for the extra nights. Without it,
    /// such a check-out is refused until the stay is extended.
    pub keep_price: bool,
    /// Refused if the reservation has another version.
    pub expect: Option<u32>,
}

/// Front desk: the guest did not arrive.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Reservation, on = self.reservation, access = crate::any_of!(DESK_WRITE), preview)]
pub struct NoShow {
    pub reservation: ReservationId,
    /// The number of the stay. `None`: all stays for which it is possible now.
    pub stay: Option<u16>,
    /// Refused if the reservation has another version.
    pub expect: Option<u32>,
}

/// An action of the front desk that can be undone.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum DeskAction {
    CheckIn,
    CheckOut,
    NoShow,
}

/// Front desk: undoes an action, until the end of the hotel's day. Nights that the action released are taken
/// again; if they are no longer free, nothing changes.
///
/// If one action on several stays changed charges of the whole booking, such as a discount, it is undone for
/// all of those stays together.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Reservation, on = self.reservation, access = crate::any_of!(DESK_WRITE), preview)]
pub struct Undo {
    pub reservation: ReservationId,
    /// The number of the stay. `None`: all stays for which it is possible now.
    pub stay: Option<u16>,
    /// The version that the reservation must have.
    pub expect: Option<u32>,
    pub action: DeskAction,
}

impl CheckIn {
    /// For all stays, without a version check.
    pub const fn all(reservation: ReservationId) -> Self {
        Self { reservation, stay: None, expect: None }
    }
}

impl CheckOut {
    /// For all stays, without a version check, and with the cancellation policy's fee.
    pub const fn all(reservation: ReservationId) -> Self {
        Self { reservation, stay: None, penalty: None, keep_price: false, expect: None }
    }
}

impl NoShow {
    /// For all stays, without a version check.
    pub const fn all(reservation: ReservationId) -> Self {
        Self { reservation, stay: None, expect: None }
    }
}
