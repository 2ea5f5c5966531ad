//! Reports from `payments` about the payments for a reservation.

use domain::{Money, PaymentId, RefundId, ReservationId};
use protocol::{Access, Request, Route};
use serde::{Deserialize, Serialize};

use super::Payer;
use crate::payments::RefundSums;
use crate::payments::{Payable, RefundStatus};

/// The money was received.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.reservation.slot()), access = Access::services(&["payments"]))]
pub struct PaymentSucceeded {
    pub reservation: ReservationId,
    pub payment: PaymentId,
    pub amount: Money,
    /// `None`: by card, at the bank.
    pub method: Option<crate::payments::HotelMethod>,
    /// For a payment at the hotel: the user or client that has recorded it.
    pub by: Option<String>,
    /// See [`super::RecordPayment::invoice`].
    pub invoice: Option<domain::InvoiceId>,
    /// See [`GetPayable::payer`].
    pub payer: Option<Payer>,
}

/// The payment failed. Another attempt is allowed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.reservation.slot()), access = Access::services(&["payments"]))]
pub struct PaymentFailed {
    pub reservation: ReservationId,
    pub payment: PaymentId,
    /// Whether it was a charge of a saved card whose issuer wants 3-D Secure.
    pub needs_authentication: bool,
}

/// The bank accepted the card: the guest has to authenticate (3-D Secure), or the bank is processing the payment. A card that
/// is declined or unknown is never accepted.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.reservation.slot()), access = Access::services(&["payments"]))]
pub struct PaymentAccepted {
    pub reservation: ReservationId,
    pub payment: PaymentId,
}

/// A refund was started, succeeded or failed, or a dispute has changed. A refund that succeeded can fail days later, so the sums are absolute.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.reservation.slot()), access = Access::services(&["payments"]))]
pub struct RefundChanged {
    pub reservation: ReservationId,
    pub payment: PaymentId,
    pub refund: RefundId,
    /// The amount of this refund; 0 if nothing was left to refund.
    pub amount: Money,
    pub status: RefundStatus,
    /// All refunds of the payment.
    pub sums: RefundSums,
    /// See [`crate::payments::RequestRefund::lines`].
    pub lines: Vec<u32>,
    /// For a refund at the hotel: the user or client that has paid it out.
    pub by: Option<String>,
    /// Whether it was made in the bank's dashboard.
    pub is_at_bank: bool,
}

/// Reads the amount that would be due, for callers who may see the reservation.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = Payable,
    route = Route::Slot(self.reservation.slot()),
    access = crate::any_of!(PAYMENTS_WRITE, BILLING_WRITE).or_services(&["ui", "payments"]),
)]
pub struct GetPayable {
    pub reservation: ReservationId,
    /// A hold takes the amount that is due now (`None`) or its total, and a change that waits its whole amount. A folio is paid in
    /// any parts; `None` is the amount that the guest was asked for, or else all that is due.
    pub amount: Option<Money>,
    /// Whether staff takes the money. Then it is not for a change that waits, and all that is due includes the taxes that are paid
    /// at the hotel.
    pub at_hotel: bool,
    /// The booker or a guest, for whose lines alone it is. `None`: see
    /// [`Reservation::shares_of_payment`](super::Reservation::shares_of_payment).
    pub payer: Option<Payer>,
}
