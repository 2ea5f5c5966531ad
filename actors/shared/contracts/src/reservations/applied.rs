//! Whether a reservation shows a payment yet.

use domain::{PaymentId, ReservationId};
use protocol::{Request, Route};
use serde::{Deserialize, Serialize};

/// Long-polls until this payment's success or failure has been applied to the reservation. Replies `false` if
/// that has not happened shortly before the call's deadline.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = bool,
    route = Route::Slot(self.reservation.slot()),
    access = crate::any_of!(PAYMENTS_WRITE, BILLING_WRITE, REFUNDS_WRITE).or_services(&["ui", "payments"]),
)]
pub struct AwaitPaymentApplied {
    pub reservation: ReservationId,
    pub payment: PaymentId,
    /// Also waits for a refund or a void, after which at most this many minor units of the payment are left.
    pub left: Option<i64>,
}
