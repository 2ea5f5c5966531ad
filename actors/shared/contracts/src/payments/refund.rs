//! Refunds of payments.

use domain::{Money, PaymentId, RefundId, ReservationId};
use protocol::{Personal, Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

use super::{DisputeSums, FROM_RESERVATIONS, HotelMethod, REFUNDERS};

/// Why a payment is refunded. The names are its codes in the API and in the bank's metadata.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Personal, strum::IntoStaticStr)]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum RefundReason {
    /// The reservation was cancelled, and its policy grants a refund.
    Cancelled,
    /// The payment succeeded after the hold had ended.
    TooLate,
    /// Requested by hotel staff or an administrator, with this reason.
    Requested(String),
    /// The captured amount, currency or mode does not match the request.
    BankMismatch,
    /// The bank charged the payment, but its reservation no longer exists.
    BookingLost,
    /// The stay was changed, and costs less.
    Changed,
    /// Made in the bank's dashboard.
    AtBank,
}

/// The status of a refund.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum RefundStatus {
    Pending,
    Succeeded,
    /// The bank could not refund the money. This can happen days after the refund succeeded. Staff either
    /// retry it with [`RetryRefund`], or pay the guest in another way and record that with [`SettleRefund`].
    Failed,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Refund {
    /// Not the bank's id.
    pub id: RefundId,
    pub amount: Money,
    pub reason: RefundReason,
    pub status: RefundStatus,
    pub created_at: Timestamp,
    /// When it succeeded or failed.
    pub settled_at: Option<Timestamp>,
    /// The refund that replaces this one after it failed.
    pub retried_as: Option<RefundId>,
    /// How staff paid the guest, if the bank could not.
    pub settled_otherwise: Option<String>,
    /// See [`SettleRefund::method`].
    pub settled_with: Option<HotelMethod>,
    /// Whether it failed and is not owed any more (see [`WithdrawRefunds`]), or was moved credit that is taken back.
    pub is_withdrawn: bool,
}

impl Refund {
    /// Whether it failed, and staff still has to retry or settle it.
    pub fn is_unresolved(&self) -> bool {
        self.status == RefundStatus::Failed && self.retried_as.is_none() && !self.is_withdrawn
    }
}

/// The refunds and disputes of a payment. Amounts are in minor units.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RefundSums {
    /// The refunds that have succeeded.
    pub refunded: i64,
    pub pending: i64,
    /// Failed refunds that staff have to resolve.
    pub failed: i64,
    pub disputes: DisputeSums,
}

/// The refunds of a payment that staff has paid out by one method other than the payment's own. They are part of
/// [`RefundSums::refunded`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct PaidOut {
    pub method: HotelMethod,
    /// In minor units.
    pub amount: i64,
}

impl PaidOut {
    /// The sum of the amounts.
    pub fn total(all: &[Self]) -> i64 {
        all.iter().map(|one| one.amount).fold(0, i64::saturating_add)
    }

    /// The moved credit that was taken back between two reports.
    pub fn taken_back(before: &[Self], now: &[Self]) -> i64 {
        let moved = |all: &[Self]| {
            all.iter().find(|one| one.method == HotelMethod::MovedCredit).map_or(0, |one| one.amount.max(0))
        };
        (moved(before) - moved(now)).max(0)
    }

    /// Whether each amount is positive, and their total is at most `refunded`.
    pub fn are_within(all: &[Self], refunded: i64) -> bool {
        all.iter().all(|one| one.amount > 0) && Self::total(all) <= refunded
    }
}

impl RefundSums {
    /// The sum of succeeded and pending refunds.
    pub const fn sent(self) -> i64 {
        self.refunded.saturating_add(self.pending)
    }

    /// The sum of all refunds, including unresolved failed ones, and lost disputes.
    pub const fn returned(self) -> i64 {
        self.sent().saturating_add(self.failed).saturating_add(self.disputes.lost)
    }
}

/// From `reservations`: refunds a payment that succeeded. The reply is the refund, or `None` if there was nothing to refund, or if the
/// payment is not at the bank.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Option<RefundId>, route = Route::Slot(self.payment.slot()), access = FROM_RESERVATIONS)]
pub struct RefundPayment {
    pub payment: PaymentId,
    /// The reservation that the payment is for.
    pub reservation: ReservationId,
    /// The total that the guest should get back, capped at the captured amount.
    ///
    /// Earlier refunds, pending refunds and lost disputes count towards it. For example, if staff have
    /// refunded 30 of a payment of 200 and a cancellation asks for 150, the new refund is 120. It replaces
    /// all refunds that have failed.
    ///
    /// Nothing is refunded while a chargeback is open; `reservations` repeats the request once it is decided.
    pub amount: Money,
    pub reason: RefundReason,
}

/// From `reservations`: the failed refunds of a payment are not owed any more, because the payer's credit is used up.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.payment.slot()), access = FROM_RESERVATIONS)]
pub struct WithdrawRefunds {
    pub payment: PaymentId,
    pub reservation: ReservationId,
}

/// Has the refusals of the [`RequestRefund`] with these fields, and changes nothing. It comes before
/// [`PrepareRefund`](crate::reservations::PrepareRefund), so that no discount is posted for a refund that cannot be made.
///
/// It is a command because a retry under the same idempotency key needs the first reply, although the refund has been made since.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Refundable, route = Route::Slot(self.payment.slot()), access = REFUNDERS)]
pub struct CheckRefund {
    pub payment: PaymentId,
    pub amount: Option<i64>,
    pub method: Option<HotelMethod>,
    pub expect: Option<u64>,
}

/// The reply to [`CheckRefund`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Refundable {
    pub reservation: ReservationId,
    /// Whether the reservation was told of the payment. It was not if the booking is lost, or another payment has taken its place.
    pub is_booked: bool,
    /// The amount that can still be refunded, in minor units.
    pub left: i64,
    /// The version of the payment for which that holds.
    pub version: u64,
    /// The same amount for each other booked payment of the reservation, because their refunds use up the same credit.
    pub others: Vec<(PaymentId, i64)>,
}

/// Staff of the hotel or an administrator refunds a payment. That only moves money: see
/// [`PrepareRefund`](crate::reservations::PrepareRefund). A payment that the hotel has taken itself or has imported is paid out at once.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = RefundId, route = Route::Slot(self.payment.slot()), access = REFUNDERS)]
pub struct RequestRefund {
    pub payment: PaymentId,
    /// Minor units of the payment's currency; `None`: all that has not been refunded yet.
    pub amount: Option<i64>,
    /// Free text for the guest and for staff.
    pub reason: String,
    /// How staff pays out a payment that is not at the bank. `None`: in the way in which it came, or by bank transfer
    /// if it is moved credit.
    pub method: Option<HotelMethod>,
    /// The state that the refund was prepared for. Refused if the payment has changed since, or the amount left of another one.
    pub expect: Option<Refundable>,
}

/// Retries a failed refund as a new refund with the same amount and reason. Sent by hotel staff or an
/// administrator. Repeating the request returns the same new refund.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = RefundId, route = Route::Slot(self.payment.slot()), access = REFUNDERS)]
pub struct RetryRefund {
    pub payment: PaymentId,
    pub refund: RefundId,
    /// Refused if the payment has another version.
    pub expect: Option<u64>,
    /// The state in which the refund was found to be owed. Refused if another refund of the reservation has been made since.
    pub checked: Option<Refundable>,
}

/// Records that hotel staff or an administrator paid the guest in another way, such as by bank transfer,
/// because the card could not be refunded. The refund then counts as succeeded.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.payment.slot()), access = REFUNDERS)]
pub struct SettleRefund {
    pub payment: PaymentId,
    pub refund: RefundId,
    /// How the guest was paid, for staff and for the guest.
    pub note: String,
    /// The payout method, for the books. `None` means the original method for a payment at the hotel, and
    /// otherwise bank transfer.
    pub method: Option<HotelMethod>,
    /// Refused if the payment has another version.
    pub expect: Option<u64>,
    /// The state in which the refund was found to be owed. Refused if another refund of the reservation has been made since.
    pub checked: Option<Refundable>,
}
