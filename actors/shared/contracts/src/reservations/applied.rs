//! Whether a reservation shows a payment yet.

use domain::{PaymentId, ReservationId};
use protocol::{Request, Route};
use serde::{Deserialize, Serialize};

/// Waits until the success or failure of this payment is applied: a long poll. The reply is `false` if it
/// is not by shortly before the call's deadline.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = bool,
    route = Route::Slot(self.reservation.slot()),
    access = crate::any_of!(PAYMENTS_WRITE, BILLING_WRITE).or_services(&["ui", "payments"]),
)]
pub struct AwaitPaymentApplied {
    pub reservation: ReservationId,
    pub payment: PaymentId,
}
