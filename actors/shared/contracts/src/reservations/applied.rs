//! Whether a reservation shows a payment yet.

use domain::{PaymentId, ReservationId};
use protocol::{Access, Request, Route};
use serde::{Deserialize, Serialize};

/// Waits until [`PaymentSucceeded`](super::PaymentSucceeded) of this payment is applied: a long poll. The reply is `false` if it
/// is not by shortly before the call's deadline.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = bool, route = Route::Slot(self.reservation.slot()), access = Access::services(&["payments"]))]
pub struct AwaitPaymentApplied {
    pub reservation: ReservationId,
    pub payment: PaymentId,
}
