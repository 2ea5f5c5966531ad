//! Payments that come with a hotel from another server.

use domain::{Payer, PaymentId, ReservationId};
use protocol::{Access, Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

use super::{DisputeSums, HotelMethod, Payable, RefundReason, SettledRefunds};

/// Records a payment of an imported reservation. Its receipt, its credit notes and its intent stay with the other server, so the hotel
/// pays out its refunds itself. Repeating it records nothing.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.payment.slot()), access = Access::services(&["reservations"]))]
pub struct ImportPayment {
    pub payment: PaymentId,
    pub reservation: ReservationId,
    /// Its amount is the captured one.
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
    /// The time of the last of them.
    pub refunded_at: Timestamp,
    /// The refund that staff has to pay out, in minor units.
    pub owed: i64,
    /// The reason of both.
    pub reason: RefundReason,
    /// See [`super::RefundSums::settled`].
    pub settled: SettledRefunds,
    pub disputes: DisputeSums,
}
