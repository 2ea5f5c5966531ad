//! Refunds beyond a payer's credit. A refund only moves money, so staff says what else has happened.

use domain::{PaymentId, ReservationId};
use protocol::{Personal, Request, Route};
use serde::{Deserialize, Serialize};

use super::Reservation;

/// The meaning of the part of a refund that exceeds the payer's credit.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, input::Input)]
pub enum BeyondCredit {
    /// Goodwill: a discount lowers the charges by that part, so the balance stays settled.
    Discount,
    /// The payer owes that part again. It is never collected automatically.
    DueAgain,
}

/// The first step of a refund by staff: checks it against the payer's credit, posts any discount, and returns the amount for
/// [`RequestRefund`](crate::payments::RequestRefund), in minor units.
///
/// A repeat with the same idempotency key gets the stored reply. If the second step never follows, the discount stays, and any credit
/// that it has made is a task. Only a discount is sensitive here: the refund itself is checked and logged by `payments`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request, Personal)]
#[request(
    reply = PreparedRefund,
    route = Route::Slot(self.reservation.slot()),
    access = crate::any_of!(REFUNDS_WRITE, CLUSTER_MANAGE),
)]
pub struct PrepareRefund {
    pub reservation: ReservationId,
    pub payment: PaymentId,
    /// In minor units. `None`: the rest of `lines` after discounts; without lines, `left`.
    pub amount: Option<i64>,
    /// The part of the payment that can still be refunded according to `payments`, whose latest refunds may not have arrived here.
    pub left: i64,
    /// See [`Refundable::others`](crate::payments::Refundable::others).
    #[impersonal]
    pub others: Vec<(PaymentId, i64)>,
    /// See [`RequestRefund::method`](crate::payments::RequestRefund::method). Cash can exceed the credit by its rounding.
    #[impersonal]
    pub method: Option<domain::HotelMethod>,
    /// Required if the amount exceeds the credit, unless there are `lines`.
    #[impersonal]
    pub beyond_credit: Option<BeyondCredit>,
    /// The charges that the discount lowers, at most [`NAMED_LINES_MAX`](super::NAMED_LINES_MAX). Without any, it lowers the payer's nights, and
    /// then their other charges.
    pub lines: Vec<u32>,
    /// The reason of the discount.
    pub reason: Option<String>,
    /// Staff has confirmed a payout of more cash than the cash book has.
    pub allows_overdraft: bool,
}

/// The reply to [`PrepareRefund`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct PreparedRefund {
    /// In minor units.
    pub amount: i64,
    /// The line of the discount that was posted for it. It is reversed if the refund is refused.
    pub discount: Option<u32>,
}

/// Makes the choice for the [unexplained](super::ReceivedPayment::unexplained) refunds of a payment. Repeating it changes nothing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request, Personal)]
#[request(reply = Reservation, on = self.reservation, access = crate::any_of!(REFUNDS_WRITE))]
pub struct ExplainRefund {
    pub reservation: ReservationId,
    pub payment: PaymentId,
    #[impersonal]
    pub beyond_credit: BeyondCredit,
    /// The reason of the discount.
    pub reason: Option<String>,
    /// The version that the reservation must have.
    pub expect: Option<u32>,
}
