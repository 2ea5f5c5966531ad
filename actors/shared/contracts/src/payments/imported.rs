//! Payments imported with a hotel from another server.

use domain::{Payer, PaymentId, ReservationId};
use protocol::{Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

use super::{DisputeSums, FROM_RESERVATIONS, HotelMethod, PaidOut, Payable, RefundReason};

/// Records a payment of an imported reservation. Its receipt, refund receipts and intent stay on the other
/// server, so the hotel pays out any refunds itself. A repeated request has no effect.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.payment.slot()), access = FROM_RESERVATIONS)]
pub struct ImportPayment {
    pub payment: PaymentId,
    pub reservation: ReservationId,
    /// The amount in it is the captured amount.
    pub payable: Payable,
    /// `None`: by card.
    pub method: Option<HotelMethod>,
    pub invoice: Option<domain::InvoiceId>,
    /// `None`: the booker.
    pub payer: Option<Payer>,
    pub is_test: bool,
    pub paid_at: Timestamp,
    /// The sum of the refunds that were made, in minor units.
    pub refunded: i64,
    /// The time of the latest refund.
    pub refunded_at: Timestamp,
    /// The refund that the other server's bank has not made, and that staff still have to resolve, in minor units.
    pub owed: i64,
    /// The reason for both `refunded` and `owed`.
    pub reason: RefundReason,
    pub paid_out: Vec<PaidOut>,
    pub disputes: DisputeSums,
    pub value_date: Option<domain::Date>,
    /// Present if it was voided.
    pub void_reason: Option<String>,
}
