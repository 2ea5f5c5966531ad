//! The amount due at the hotel because the hotel raised the price of the stay.

use domain::{Money, ReservationId};
use protocol::{Access, Request, Route};
use serde::{Deserialize, Serialize};

use crate::scope;

/// Reads the amount due at the hotel for changes of a stay that was paid before. `None` if nothing is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = Option<ChangeDue>,
    route = Route::Slot(self.reservation.slot()),
    access = Access::scopes(&[scope::HOTEL_MANAGE]),
)]
pub struct GetChangeDue {
    pub reservation: ReservationId,
}

/// The reply to [`GetChangeDue`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeDue {
    pub amount: Money,
    /// The id under which it is paid next, see [`ReservationId::for_change`].
    pub paid_as: ReservationId,
}
